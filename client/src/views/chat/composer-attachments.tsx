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
import type { QueuedMessage } from "./composer-queue.ts";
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
  readonly chosenFiles: ChosenFiles | undefined;
  /** The chosen files, unless a message is being edited. */
  readonly attached: ChosenFiles | undefined;
  readonly hasFiles: boolean;
  readonly attachFiles: (files: Iterable<File>) => void;
  /** Call it when a recording starts, and end the result after attaching its file. */
  readonly onRecording: () => Work;
  /** The files of a message that is sent now, without those of the messages queued before it. */
  readonly filesAfter: (earlier: readonly QueuedMessage[]) => QueuedMessage["files"];
  /** Resolves with undefined if the message was cancelled, or if one of its files failed. */
  readonly post: (message: MessageWithFiles) => Promise<PostResult | undefined>;
}

interface MessageWithFiles {
  readonly content: string;
  readonly parentMessage: string | undefined;
  readonly listed: QueuedMessage["files"];
  readonly isWanted: () => boolean;
}

export function useAttachments(
  channel: OpenChannel,
  thread: Drafting | undefined,
  isEditing: boolean,
): Attachments {
  const app = useApp();
  const space = useSpace();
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

  const filesAfter = (earlier: readonly QueuedMessage[]): QueuedMessage["files"] => {
    if (!attached || earlier.some(({ files }) => files === undefined)) return [];
    return attached.listed?.filter((id) => !earlier.some(({ files }) => files?.includes(id)));
  };

  const post = async ({ content, parentMessage, listed, isWanted }: MessageWithFiles) => {
    // Validate the text first, because the next step starts uploading the files.
    const drafted = content.trim() === "" ? undefined : draftPost(content, 0);
    if (drafted?.kind === "refused") return drafted;
    setWaiting(channel.id, true);
    const end = beginSending(app, space, channel.id);
    let result: PostResult | undefined;
    try {
      const files = await attached?.say(listed).finally(() => setWaiting(channel.id, false));
      // If a file could not be stored, the attachment list shows the error.
      if (files === undefined || !isWanted()) return undefined;
      result = await attached?.post(files, content, (caption, album) =>
        channel.post(caption, parentMessage, album),
      );
      return result;
    } finally {
      end(result?.kind === "posted");
    }
  };

  return { filesAfter, chosenFiles, attached, hasFiles, attachFiles, onRecording, post };
}

interface WaitingForFilesProps {
  readonly messages: readonly QueuedMessage[];
}

/** The notice is delayed, because files are usually ready and it would only flash. */
export function WaitingForFiles({ messages }: WaitingForFilesProps): React.ReactNode {
  const isLate = useLate();
  return (
    <>
      <output className="composer-about">
        {isLate && t("This message will be sent when its files are ready.")}
      </output>
      {isLate &&
        messages.map(({ text }, index) => (
          <p key={index} className="composer-queued truncated" dir="auto">
            {text}
          </p>
        ))}
    </>
  );
}
