/** The reactions below a message. Pressing one adds or removes the user's own reaction. */
import { t } from "../../language/t.ts";
import type { Message, MessageChannel, Reaction } from "../../runtime/chat/api.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { formatNames } from "../../language/formatting.ts";
import { useMayWrite } from "../common/may-write.ts";
import "./message-reactions.css";

export interface MessageReactionsProps {
  readonly channel: MessageChannel;
  readonly message: Message;
  readonly isStop: boolean;
}

/** The maximum number of reactions shown here. The message info panel shows more. */
const reactionsMax = 24;

export function MessageReactions({ channel, message, isStop }: MessageReactionsProps) {
  const { setSide } = useAppNavigation();
  const mayWrite = useMayWrite();
  const info = () => setSide({ kind: "message", message: message.key });
  const others = message.reactions.length - reactionsMax;
  return (
    <ul className="reactions" aria-label={t("Reactions")}>
      {message.reactions.slice(0, reactionsMax).map((reaction) => (
        <li key={reaction.emoji}>
          <BareButton
            className={`reaction${reaction.isMine ? " reaction-mine" : ""}`}
            {...(mayWrite && { "aria-pressed": reaction.isMine })}
            excludeFromTabOrder={!isStop}
            tip={{ words: reactorNames(reaction) }}
            onPress={() => {
              if (!mayWrite) return info();
              attempt(
                channel.react(message.key, reaction.emoji, !reaction.isMine),
                t("The reaction could not be saved."),
              );
            }}
          >
            <span className="reaction-emoji">{reaction.emoji}</span>
            {reaction.names.length}
            <span className="visually-hidden">, {reactorNames(reaction)}</span>
          </BareButton>
        </li>
      ))}
      {others > 0 && (
        <li>
          <BareButton className="reaction" excludeFromTabOrder={!isStop} onPress={info}>
            {t("{count, plural, one {# more} other {# more}}", { count: others })}
          </BareButton>
        </li>
      )}
    </ul>
  );
}

/** Lists up to 12 names. The message info panel lists all of them. */
const reactorNames = ({ names }: Reaction): string => formatNames(names, 12);
