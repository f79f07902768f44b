/**
 * The banner of an archived or left channel. Posting stays allowed, because other members may not
 * know of the archiving yet and their messages must not be lost.
 */
import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import type { ChannelRow } from "../../runtime/chat/api.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { useApp, useSpace } from "../common/app-context.ts";
import { useMayPost } from "../common/moderating.tsx";
import { restoreChannel } from "../common/restore-channel.ts";

export function ArchivedBanner({ channel }: { readonly channel: ChannelRow }): ReactNode {
  const app = useApp();
  const space = useSpace();
  const mayWrite = useMayPost(channel.id);
  const isLeft = !channel.archived;
  return (
    <div className="channel-archived">
      <p>
        {isLeft
          ? t("You left this channel. It is hidden from your list and does not notify you.")
          : space.within === undefined
            ? t("This channel is archived for everyone.")
            : t("This conversation is archived for you only.")}
        {mayWrite && ` ${t("You can still write here.")}`}
      </p>
      {(mayWrite || isLeft) && (
        <Button
          size="small"
          onPress={() =>
            attempt(
              restoreChannel(app, space, channel.id),
              t("The channel could not be restored. Try again."),
            )
          }
        >
          {isLeft ? t("Rejoin") : t("Restore")}
        </Button>
      )}
    </div>
  );
}
