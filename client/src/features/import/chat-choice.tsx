/** Says who will see the chats, and asks for the date order if the export leaves it open. */
import type { DateOrder } from "../../model/import/chats/chat-export.ts";
import { counted } from "../../model/text/list-words.ts";
import { Button } from "../../ui/button.tsx";
import type { FoundChats } from "./import-chats.ts";

interface ChatChoiceProps {
  readonly found: FoundChats;
  readonly onImport: (order: DateOrder) => void;
  readonly onNotes: () => void;
}

export function ChatChoice({ found: { chats, warnings }, onImport, onNotes }: ChatChoiceProps) {
  const hidden = chats.filter(({ isPrivate }) => isPrivate).length;
  const date = chats.find(({ ambiguousDate }) => ambiguousDate)?.ambiguousDate;
  return (
    <>
      <p>
        This is a {chats[0]?.source} export.
        {hidden < chats.length &&
          ` It adds ${counted(chats.length - hidden, "channel")} that everyone in this space can read.`}
        {hidden > 0 &&
          ` It adds ${counted(hidden, "private channel")} that only you can read until you add people.`}
      </p>
      <Warnings warnings={warnings} />
      {date !== undefined && <p>Does the day or the month come first in {date}?</p>}
      <div className="dialog-actions">
        <Button look="primary" onPress={() => onImport("day first")}>
          {date === undefined ? "Import messages" : "Day first"}
        </Button>
        {date !== undefined && (
          <Button look="primary" onPress={() => onImport("month first")}>
            Month first
          </Button>
        )}
      </div>
      {chats[0]?.source === "WhatsApp" && (
        <Button onPress={onNotes}>Import as notes for everyone</Button>
      )}
    </>
  );
}

export function Warnings({ warnings }: { readonly warnings: readonly string[] }) {
  return (
    warnings.length > 0 && (
      <ul className="import-remarks">
        {[...new Set(warnings)].map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
    )
  );
}
