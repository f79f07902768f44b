/** That messages of a channel disappear: where somebody has set it, at those that do, and where the next one is written. */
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

/** In place of the words of a message that is answered. Of one that has disappeared nothing is left that would tell. */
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

/** What is set now does not tell: a message keeps the time that it was written with. */
export function Disappears() {
  return (
    <span className="message-time stays-sign">
      <Timer aria-hidden />
      disappears
    </span>
  );
}

/** Below the messages; nothing where messages stay. */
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
