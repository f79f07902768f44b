/** The side panel with a channel's files, newest first: images in a grid, others in a list. */
import { useCallback, useEffect, useState } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { isPicture } from "../../model/files/voice.ts";
import { SpaceContext, useSpace, useAppNavigation } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { Button } from "../../ui/button.tsx";
import { useMayWrite } from "../common/may-write.ts";
import { useJumpToMessage } from "./use-jump-to-message.ts";
import { useNow, useObservable } from "../../ui/observable.ts";
import { formatDay } from "../../ui/time-text.ts";
import { FileCard, Picture } from "./message-files.tsx";
import { useSpaceFiles } from "./use-space-files.ts";
import type { SpaceFiles, FilePage, ListedFile } from "../../runtime/files/api.ts";
import { PanelHead } from "../common/panel-head.tsx";
import { useParts } from "../common/use-parts.ts";
import { useBlocked } from "../common/moderating.tsx";
import "./files-panel.css";

export function FilesPanel({ channel }: { readonly channel: DocumentId }) {
  const space = useSpace();
  const parts = useParts(channel);
  const mayWrite = useMayWrite();
  const blocked = useBlocked(space);
  const hasBlocked = space.people.authors().some(({ id }) => blocked.has(id));
  const { show } = useAppNavigation();
  const [isEmpty, setEmpty] = useState<Readonly<Record<DocumentId, boolean>>>({});
  const onListed = useCallback(
    (id: DocumentId, count: number) => setEmpty((before) => ({ ...before, [id]: count === 0 })),
    [],
  );
  const name =
    useObservable(space.chat.channels).find(({ id }) => id === channel)?.name ?? t("channel");
  return (
    <>
      <PanelHead title={t("Files")}>
        {t("Files in {channel}", { channel: space.within === undefined ? `#${name}` : name })}
      </PanelHead>
      <div className="panel-body">
        {parts.every(({ id }) => isEmpty[id]) && (
          <p className="panel-quiet">
            {t("No files yet.")}
            {mayWrite && ` ${t("Paste or drop one into the channel, or press the paper clip.")}`}
          </p>
        )}
        {hasBlocked && (
          <p className="panel-quiet">{t("Files from members you blocked are not listed.")}</p>
        )}
        {parts.map((part) => (
          <SpaceContext key={part.id} value={part.space}>
            <FileLists channel={part.id} onListed={onListed} />
          </SpaceContext>
        ))}
        <section className="panel-section">
          <Button size="small" onPress={() => show({ kind: "relay storage", space: space.tag })}>
            {t("Storage on the relay")}
          </Button>
        </section>
      </div>
    </>
  );
}

interface FileListsProps {
  readonly channel: DocumentId;
  readonly onListed: (channel: DocumentId, count: number) => void;
}

function FileLists({ channel, onListed }: FileListsProps): React.ReactNode {
  const files = useSpaceFiles(useSpace());
  const { listed, hasMore, more } = useFiles(files, channel);
  useEffect(() => listed && onListed(channel, listed.length), [channel, listed, onListed]);
  const pictures = listed?.filter(({ file }) => isPicture(file)) ?? [];
  const others = listed?.filter(({ file }) => !isPicture(file)) ?? [];
  return (
    <>
      {pictures.length > 0 && (
        <section className="panel-section" aria-label={t("Images")}>
          <h3 className="panel-heading">{t("Images")}</h3>
          <ul className="gallery">
            {pictures.map((each) => (
              <li key={each.file.object.chunks[0]}>
                {each.file.preview && (
                  <Picture
                    files={files}
                    file={each.file}
                    preview={each.file.preview}
                    isStop
                    isTile
                    channel={channel}
                  />
                )}
              </li>
            ))}
          </ul>
        </section>
      )}
      {others.length > 0 && (
        <section className="panel-section" aria-label={t("Other files")}>
          <h3 className="panel-heading">{t("Other files")}</h3>
          <ul className="file-list">
            {others.map((each) => (
              <li key={each.file.object.chunks[0]}>
                <FileCard files={files} file={each.file} channel={each.channel} isStop />
                <Origin listed={each} />
              </li>
            ))}
          </ul>
        </section>
      )}
      {hasMore && (
        <Button size="small" onPress={more}>
          {t("Older files")}
        </Button>
      )}
    </>
  );
}

function Origin({ listed }: { readonly listed: ListedFile }) {
  const { tag } = useSpace();
  const nowMs = useNow(60_000);
  const jumpToMessage = useJumpToMessage();
  return (
    <BareButton className="file-origin" onPress={() => jumpToMessage(tag, listed)}>
      {formatDay(listed.atMs, nowMs)}, <bdi>{listed.authorName}</bdi>
      <span className="visually-hidden">. {t("Show the message")}</span>
    </BareButton>
  );
}

/** Loads the requested number of pages, and reloads them when files are added or removed. */
function useFiles(files: SpaceFiles, channel: DocumentId) {
  const changes = useObservable(files.changes);
  const [pages, setPages] = useState(1);
  const [read, setRead] = useState<FilePage>();
  useEffect(() => {
    let isCancelled = false;
    const reading = readPages(files, channel, pages).then((page) => {
      if (!isCancelled) setRead(page);
    });
    attempt(reading, t("The file list could not be loaded."));
    return () => {
      isCancelled = true;
    };
  }, [files, channel, pages, changes]);
  const more = useCallback(() => setPages((count) => count + 1), []);
  return { listed: read?.files, hasMore: read?.before !== undefined, more };
}

async function readPages(files: SpaceFiles, channel: DocumentId, count: number): Promise<FilePage> {
  let page = await files.list(channel);
  for (let at = 1; at < count && page.before !== undefined; at++) {
    const next = await files.list(channel, page.before);
    page = { files: [...page.files, ...next.files], before: next.before };
  }
  return page;
}
