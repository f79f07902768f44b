/**
 * Indicators for disappearing messages: a line where the setting changed, a mark on each expiring
 * message, and a hint by the composer.
 */
import { Timer } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { ChannelStays } from "@skein/shared/space/catalog-view.ts";
import { useSpace, useWays } from "../common/app-context.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { counted } from "../../model/text/list-words.ts";
import { useMayPost } from "../common/moderating.tsx";
import { useObservable, useShown } from "../../ui/observable.ts";
import { setWords } from "../common/stays-words.ts";
import "./channel-stays.css";

export function useStays(channel: DocumentId): ChannelStays | undefined {
  return useShown(useSpace().channels, (all) => all.find(({ id }) => id === channel)?.stays);
}

/**
 * The placeholder for a missing parent message. An expired message leaves no trace, so it looks the
 * same as one that has not synced.
 */
export function NotHere({ channel }: { readonly channel: DocumentId }) {
  return useStays(channel) === undefined
    ? "A message that is not on this device"
    : "A message that has disappeared, or is not on this device";
}

export function StaysLine({ stays: { days, setBy } }: { readonly stays: ChannelStays }) {
  const by = useObservable(useSpace().members).find(({ id }) => id === setBy);
  return (
    <p className="log-stays">
      <Timer aria-hidden />
      <bdi>{setWords(by?.isMe === true ? "You" : by?.name || "Somebody", days)}</bdi>
    </p>
  );
}

/**
 * Marks an expiring message. A message keeps the expiry that it was sent with, whatever the
 * channel's current setting.
 */
export function Disappears() {
  return (
    <span className="message-time stays-sign">
      <Timer aria-hidden />
      disappears
    </span>
  );
}

/** Shows the retention period by the composer. Renders nothing if messages do not expire. */
export function StaysHint({ channel }: { readonly channel: DocumentId }) {
  const { show } = useWays();
  const space = useSpace();
  const days = useStays(channel)?.days ?? 0;
  const mayChange = useMayPost(channel);
  if (days === 0) return null;
  const words = (
    <>
      <Timer aria-hidden />
      Disappears after {counted(days, "day")}
    </>
  );
  if (!mayChange) return <span className="stays-sign">{words}</span>;
  return (
    <BareButton
      className="stays-sign stays-hint"
      onPress={() => show({ kind: "stays", channel, space: space.tag })}
    >
      {words}
    </BareButton>
  );
}
