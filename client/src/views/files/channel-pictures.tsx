/** The viewer for all of a channel's pictures. It closes if the current picture is removed. */
import { type ReactNode, useEffect, useEffectEvent, useState } from "react";
import type { BlobId, DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { attempt } from "../../ui/attempt.ts";
import { showNotice } from "../../ui/notices.tsx";
import { useParts } from "../common/use-parts.ts";
import { type ListedPicture, listPictures } from "./list-pictures.ts";
import { PictureViewer } from "./picture-dialog.tsx";
import { useJumpToMessage } from "./use-jump-to-message.ts";

interface ChannelPicturesProps {
  readonly channel: DocumentId;
  /** The picture to show first. */
  readonly picture: BlobId;
  readonly onClose: () => void;
}

export function ChannelPictures({ channel, picture, onClose }: ChannelPicturesProps): ReactNode {
  const parts = useParts(channel);
  const jumpToMessage = useJumpToMessage();
  const [pictures, setPictures] = useState<readonly ListedPicture[]>([]);
  const [current, setCurrent] = useState<ListedPicture>();
  const [oldest, setOldest] = useState(picture);
  const isCurrent = ({ id, message }: ListedPicture): boolean =>
    current === undefined ? id === picture : id === current.id && message === current.message;
  const onListed = useEffectEvent((listed: readonly ListedPicture[]) => {
    if (listed.some(isCurrent)) return setPictures(listed);
    // A message that has just arrived is displayed before it is listed.
    if (current === undefined) return;
    showNotice(t("That picture is no longer available."));
    onClose();
  });
  useEffect(() => {
    let turn = 0;
    const read = (): void => {
      const mine = ++turn;
      const reading = listPictures(parts, oldest).then((all) => mine === turn && onListed(all));
      attempt(reading, t("The pictures could not be loaded."));
    };
    const watching = parts.map(async ({ space }) => (await space.files()).changes.subscribe(read));
    read();
    return () => {
      turn++;
      for (const each of watching) void each.then((stop) => stop());
    };
  }, [parts, oldest]);
  return (
    <PictureViewer
      pictures={pictures}
      index={Math.max(0, pictures.findIndex(isCurrent))}
      onView={(index) => {
        const viewed = pictures[index];
        setCurrent(viewed);
        if (viewed && index === 0) setOldest(viewed.id);
      }}
      onMessage={() => current && jumpToMessage(current.space, current)}
      onClose={onClose}
    />
  );
}
