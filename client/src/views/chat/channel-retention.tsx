/** Indicators for disappearing messages: in the list, on each message and by the composer. */
import { Timer } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { ChannelStays } from "@skein/shared/catalog/catalog-view.ts";
import { t } from "../../language/t.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { useMayPost } from "../common/moderating.tsx";
import { useObservable, useShown } from "../../ui/observable.ts";
import { retentionChangeText } from "../common/retention-text.ts";
import "./channel-stays.css";

export function useChannelRetention(channel: DocumentId): ChannelStays | undefined {
  return useShown(useSpace().chat.channels, (all) => all.find(({ id }) => id === channel)?.stays);
}

/** Stands in for a missing parent message, which may have expired or not have synced yet. */
export function MissingMessageText({
  channel,
  isGone,
}: {
  readonly channel: DocumentId;
  readonly isGone?: boolean;
}) {
  const isKept = useChannelRetention(channel) === undefined;
  if (isGone) return isKept ? t("Message deleted") : t("A message that has disappeared");
  return isKept
    ? t("A message that has not arrived yet")
    : t("A message that has disappeared, or has not arrived yet");
}

export function RetentionLine({ stays: { days, setBy } }: { readonly stays: ChannelStays }) {
  const by = useObservable(useSpace().members).find(({ id }) => id === setBy);
  return (
    <p className="log-stays">
      <Timer aria-hidden />
      <bdi>{retentionChangeText(by?.name || t("Somebody"), days, by?.isMe)}</bdi>
    </p>
  );
}

/** Marks an expiring message. It keeps its expiry when the channel's setting changes. */
export function Disappears() {
  return (
    <span className="message-time stays-sign">
      <Timer aria-hidden />
      {t("disappears")}
    </span>
  );
}

/** Shows the retention period by the composer. Renders nothing if messages do not expire. */
export function RetentionHint({ channel }: { readonly channel: DocumentId }) {
  const { show } = useAppNavigation();
  const space = useSpace();
  const days = useChannelRetention(channel)?.days ?? 0;
  const mayChange = useMayPost(channel);
  if (days === 0) return null;
  const label = (
    <>
      <Timer aria-hidden />
      {t("Disappears after {count, plural, one {# day} other {# days}}", { count: days })}
    </>
  );
  if (!mayChange) return <span className="stays-sign">{label}</span>;
  return (
    <BareButton
      className="stays-sign stays-hint"
      onPress={() => show({ kind: "stays", channel, space: space.tag })}
    >
      {label}
    </BareButton>
  );
}
