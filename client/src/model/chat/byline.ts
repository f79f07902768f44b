/** Names the author of a message where one line must do, such as in a quote or a search result. */
import { t } from "../../language/t.ts";
import { importedText } from "./imported.ts";

interface Authored {
  readonly authorName: string;
  readonly text: string;
  readonly mentions?: unknown;
}

/** Moves an imported message's author from its text to its name, which also names the importer. */
export function withByline<Message extends Authored>(message: Message): Message {
  const imported = importedText(message.text);
  if (imported === undefined) return message;
  const authorName = t("{author} (imported by {name})", {
    author: imported.author,
    name: message.authorName,
  });
  // The ranges of bound mentions count the header. Without them, `@Name` matches by name.
  return { ...message, authorName, text: imported.body, mentions: undefined };
}
