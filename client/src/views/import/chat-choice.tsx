/**
 * The confirmation step of a chat import. It asks where the chats go, says who will see them, and
 * asks for the date order if that is ambiguous.
 */
import { useState } from "react";
import { formatList } from "../../language/format.ts";
import { t } from "../../language/t.ts";
import type { DateOrder } from "../../model/import/chats/chat-export.ts";
import { Button } from "../../ui/button.tsx";
import type { ChosenDestinations, Destination } from "./chat-destinations.ts";
import { DestinationFields } from "./destination-fields.tsx";
import type { FoundChats } from "./import-chats.ts";

interface ChatChoiceProps {
  readonly found: FoundChats;
  readonly offered: readonly Destination[];
  readonly suggested: ChosenDestinations;
  readonly onImport: (order: DateOrder, into: ChosenDestinations) => void;
  readonly onNotes: () => void;
  readonly onBack?: () => void;
}

const orderNames: Readonly<Record<DateOrder, string>> = {
  "day first": t("Day first"),
  "month first": t("Month first"),
  "year first": t("Year first"),
};

export function ChatChoice({
  found,
  offered,
  suggested,
  onImport,
  onNotes,
  onBack,
}: ChatChoiceProps) {
  const { chats, warnings } = found;
  const [into, setInto] = useState(suggested);
  const apart = chats.filter((chat) => !into.has(chat));
  const hidden = apart.filter(({ isPrivate }) => isPrivate).length;
  const unclear = chats.filter(({ ambiguousDate }) => ambiguousDate);
  const assumed = chats.find(({ assumedDate }) => assumedDate)?.assumedDate;
  const orders = new Set(
    chats
      .filter(({ ambiguousDate, assumedDate }) => unclear[0] && (ambiguousDate ?? assumedDate))
      .flatMap(
        ({ dateOrders }): readonly DateOrder[] => dateOrders ?? ["day first", "month first"],
      ),
  );
  return (
    <>
      {chats.length === 0 ? (
        <p role="alert">{t("No messages can be imported.")}</p>
      ) : (
        <>
          <p>
            {t("This is a {apps} export.", {
              apps: formatList([...new Set(chats.map(({ source }) => source))]),
            })}
            {hidden < apart.length &&
              ` ${t("It adds {count, plural, one {# channel} other {# channels}} that everyone in this space can read.", { count: apart.length - hidden })}`}
            {hidden > 0 &&
              ` ${t("It adds {count, plural, one {# private channel} other {# private channels}} that only you can read until you add people.", { count: hidden })}`}
          </p>
          {apart.length > 0 && (
            <p>
              {t(
                "If you imported a chat before, its new messages go to the same channel, where everyone in that channel can read them.",
              )}
            </p>
          )}
          <DestinationFields chats={chats} offered={offered} chosen={into} onChange={setInto} />
        </>
      )}
      <Warnings warnings={warnings} />
      <OtherFiles found={found} onNotes={onNotes} />
      {unclear[0] && (
        <p>{t("What comes first in the date {date}?", { date: unclear[0].ambiguousDate ?? "" })}</p>
      )}
      {assumed && orders.size === 0 && (
        <>
          <p>{t("Skein assumes that the date {date} ends with the year.", { date: assumed })}</p>
          <Button onPress={() => onImport("year first", into)}>
            {t("Import with the year first")}
          </Button>
        </>
      )}
      <div className="dialog-actions">
        {onBack && orders.size === 0 && <Button onPress={onBack}>{t("Back")}</Button>}
        {chats.length > 0 && orders.size === 0 && (
          <Button look="primary" onPress={() => onImport("day first", into)}>
            {t("Import messages")}
          </Button>
        )}
        {Array.from(orders, (order) => (
          <Button key={order} look="primary" onPress={() => onImport(order, into)}>
            {orderNames[order]}
          </Button>
        ))}
      </div>
    </>
  );
}

export function OtherFiles({ found, onNotes }: Pick<ChatChoiceProps, "found" | "onNotes">) {
  const count = found.notes?.files.length ?? 0;
  return (
    count > 0 && (
      <Button onPress={onNotes}>
        {t(
          "Import {count, plural, one {# other file} other {# other files}} as notes for everyone",
          { count },
        )}
      </Button>
    )
  );
}

export function Warnings({ warnings }: { readonly warnings: readonly string[] }) {
  return (
    warnings.length > 0 && (
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it.
      <ul className="import-remarks" aria-label={t("Files to check")} tabIndex={0}>
        {[...new Set(warnings)].map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
    )
  );
}
