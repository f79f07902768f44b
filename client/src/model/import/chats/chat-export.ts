/** The intermediate form of a chat import. */
import type { SavedMessage } from "../../export/space-file.ts";
import { textOfBytes } from "../text-of-file.ts";
import type { VaultFile } from "../vault-file.ts";

export type DateOrder = "day first" | "month first";

export interface ImportedChat {
  readonly source: "Slack" | "WhatsApp";
  readonly name: string;
  readonly topic?: string;
  readonly isPrivate: boolean;
  /** A date from the export, if none of them tells days from months. */
  readonly ambiguousDate?: string;
  /** Oldest first. A file's path is in the vault. The order counts only with `ambiguousDate`. */
  readonly messages: (order: DateOrder) => readonly SavedMessage[];
}

export interface ChatContext {
  readonly signal: AbortSignal;
  /** Tells the user what is skipped or guessed. */
  readonly warn: (message: string) => void;
}

const bytesMax = 200_000_000;

/** Empty, with a warning, if it cannot be read. */
export async function chatText(
  { path, size, open }: VaultFile,
  { signal, warn }: ChatContext,
): Promise<string> {
  const blob = size > bytesMax ? undefined : await open(signal).catch(() => undefined);
  signal.throwIfAborted();
  const read = blob && textOfBytes(new Uint8Array(await blob.arrayBuffer()));
  if (read === undefined)
    warn(`${path} is ${size > bytesMax ? "over 200 MB" : "damaged"} and is skipped.`);
  else if (read.guessed !== undefined) warn(`${path} was read as ${read.guessed}.`);
  return read?.text ?? "";
}
