/** Holds the composer's attachments, and posts a message once its attachments are ready. */
import { useEffect } from "react";
import { draftPost } from "@skein/shared/chat/post.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { OpenChannel, PostResult } from "../../runtime/chat/api.ts";
import { Cell } from "../../platform/observable.ts";
import { useApp, useSpace } from "../common/app-context.ts";
import { useLate, useMaybeObservable, useObservable } from "../../ui/observable.ts";
import type { ChosenFiles } from "../files/chosen-files.ts";
import {
  beginSending,
  followChosen,
  choose as chooseFiles,
  chosenIn,
  beginRecording,
} from "./choosing.ts";
import type { Drafting } from "./thread-draft.ts";
import type { Work } from "../../engine/api/work.ts";

/** Channels where a message waits for its attachments. The wait can outlast the composer. */
export const waitingForFiles = new Cell<ReadonlySet<DocumentId>>(new Set());

function setWaiting(channel: DocumentId, isWaiting: boolean): void {
  const others = [...waitingForFiles.get()].filter((other) => other !== channel);
  waitingForFiles.set(new Set(isWaiting ? [...others, channel] : others));
}

/** A channel has one list of attachments. It is in the composer that last added to it. */
export const attachingThread = new Cell<Drafting | undefined>(undefined);

interface Attachments {
  /** True if this composer shows the attachments, and a message is waiting for them. */
  readonly showsWaiting: boolean;
  readonly chosenFiles: ChosenFiles | undefined;
  /** The chosen files, unless a message is being edited. */
  readonly attached: ChosenFiles | undefined;
  readonly hasFiles: boolean;
  readonly attachFiles: (files: Iterable<File>) => void;
  /** Call it when a recording starts, and end the result after attaching its file. */
  readonly onRecording: () => Work;
  readonly post: (content: string, parent: string | undefined) => Promise<PostResult | undefined>;
}

export function useAttachments(
  channel: OpenChannel,
  thread: Drafting | undefined,
  isEditing: boolean,
): Attachments {
  const app = useApp();
  const space = useSpace();
  const isWaiting = useObservable(waitingForFiles).has(channel.id);
  const ownsFiles = useObservable(attachingThread) === thread;
  const chosenFiles = ownsFiles ? chosenIn(space, channel.id) : undefined;
  useEffect(() => thread && (() => attachingThread.set(undefined)), [thread]);
  // An edit can change the text but not the attachments.
  const attached = isEditing ? undefined : chosenFiles;
  const hasFiles = (useMaybeObservable(attached?.all)?.length ?? 0) > 0;
  const attachFiles = (files: Iterable<File>) => {
    attachingThread.set(thread);
    chooseFiles(app, space, channel.id, files);
  };
  const onRecording = (): Work => {
    attachingThread.set(thread);
    return beginRecording(app, space, channel.id);
  };

  useEffect(() => followChosen(app, space, channel.id), [app, space, channel]);

  const post = async (content: string, parentMessage: string | undefined) => {
    // Validate the text first, because the next step starts uploading the files.
    const drafted = content.trim() === "" ? undefined : draftPost(content, 0);
    if (drafted?.kind === "refused") return drafted;
    setWaiting(channel.id, true);
    const end = beginSending(app, space, channel.id);
    let result: PostResult | undefined;
    try {
      const files = await attached?.say().finally(() => setWaiting(channel.id, false));
      // A file could not be stored. The attachment list shows the error.
      if (files === undefined) return undefined;
      result = await attached?.post(files, content, (caption, album) =>
        channel.post(caption, parentMessage, album),
      );
      return result;
    } finally {
      end(result?.kind === "posted");
    }
  };

  const showsWaiting = isWaiting && ownsFiles;
  return { showsWaiting, chosenFiles, attached, hasFiles, attachFiles, onRecording, post };
}

/** The notice is delayed, because files are usually ready and it would only flash. */
export function WaitingForFiles(): React.ReactNode {
  return (
    <output className="composer-about">
      {useLate() && t("This message will be sent when its files are ready.")}
    </output>
  );
}
