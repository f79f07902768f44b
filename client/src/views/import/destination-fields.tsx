/** Asks which channel each chat goes to, and says when others will be able to read a private one. */
import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import type { ImportedChat } from "../../model/import/chats/chat-export.ts";
import { Choice } from "../../ui/field.tsx";
import { addressOf, type ChosenDestinations, type Destination } from "./chat-destinations.ts";

interface DestinationFieldsProps {
  readonly chats: readonly ImportedChat[];
  readonly offered: readonly Destination[];
  readonly chosen: ChosenDestinations;
  readonly onChange: (chosen: ChosenDestinations) => void;
}

export function DestinationFields({
  chats,
  offered,
  chosen,
  onChange,
}: DestinationFieldsProps): ReactNode {
  const options = offered.map((each) => ({
    value: addressOf(each),
    label: each.isPrivate ? t("{channel} (private)", { channel: each.name }) : `#${each.name}`,
  }));
  const choose = (chat: ImportedChat, address: string): void => {
    const next = new Map(chosen);
    const destination = offered.find((each) => addressOf(each) === address);
    if (destination === undefined) next.delete(chat);
    else next.set(chat, destination);
    onChange(next);
  };
  return (
    <>
      <div className="import-destinations">
        {chats.map((chat, at) => {
          const destination = chosen.get(chat);
          const own = chat.isPrivate ? t("Its own private channel") : t("Its own channel");
          return (
            <Choice
              key={at}
              label={t("Import “{chat}” into", { chat: chat.name || chat.source })}
              value={destination ? addressOf(destination) : ""}
              options={[{ value: "", label: own }, ...options]}
              onChange={(address) => choose(chat, address)}
            />
          );
        })}
      </div>
      <div aria-live="polite" className="import-widened">
        {chats.map((chat, at) => {
          const destination = chosen.get(chat);
          return chat.isPrivate && destination && <p key={at}>{readersText(chat, destination)}</p>;
        })}
      </div>
    </>
  );
}

function readersText({ name, source }: ImportedChat, destination: Destination): string {
  const chat = name || source;
  return destination.isPrivate
    ? t("“{chat}” was private. Everyone in {channel} will be able to read it.", {
        chat,
        channel: destination.name,
      })
    : t("“{chat}” was private. Everyone in this space will be able to read it.", { chat });
}
