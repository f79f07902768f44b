/** The common form that Slack, Telegram and WhatsApp exports are read into, and shared helpers. */
import { t } from "../../../language/t.ts";
import type { ChatSource } from "../../chat/imported.ts";
import { textBytesMax } from "../file-head.ts";
import type { SavedMessage } from "../../export/space-file.ts";
import { decodeText } from "../../text/decode-text.ts";
import { encodingRemark, fileRemark } from "../file-remarks.ts";
import type { VaultFile } from "../vault-file.ts";

export type DateOrder = "day first" | "month first" | "year first";

export interface ImportedChat {
  readonly source: ChatSource;
  /** The same in every export of this chat, if the source has ids. */
  readonly id?: string;
  readonly name: string;
  readonly topic?: string;
  readonly isPrivate: boolean;
  readonly isArchived?: boolean;
  /** An example date, set if no date in the export shows whether days or months come first. */
  readonly ambiguousDate?: string;
  /** A date that is read day first unless the user objects, though it could start with its year. */
  readonly assumedDate?: string;
  /** The possible orders for `ambiguousDate` or `assumedDate`. */
  readonly dateOrders?: readonly DateOrder[];
  /** The messages, oldest first, with paths of imported files. `order` needs `dateOrders`. */
  readonly messages: (order: DateOrder) => readonly SavedMessage[];
}

export interface ChatContext {
  readonly signal: AbortSignal;
  /** Tells the user what is skipped or guessed. */
  readonly warn: (message: string) => void;
  /** Call it for each file that is read or attached. All others are reported as left out. */
  readonly use?: (file: VaultFile) => void;
}

/**
 * Reads a file as text. If that fails, it warns and returns an empty string.
 * @param repair Corrects the bytes before they are decoded.
 */
export async function chatText(
  file: VaultFile,
  { signal, warn, use: markUsed }: ChatContext,
  repair = (bytes: Uint8Array): Uint8Array => bytes,
): Promise<string> {
  const { path, size, open } = file;
  markUsed?.(file);
  const blob = size > textBytesMax ? undefined : await open(signal).catch(() => undefined);
  signal.throwIfAborted();
  const read = blob && (await decodeText(repair(new Uint8Array(await blob.arrayBuffer()))));
  if (read === undefined)
    warn(
      size > textBytesMax
        ? t("{path} is over 200 MB and is skipped.", { path })
        : t("{path} is damaged and is skipped.", { path }),
    );
  else if (read.text === "") warn(t("{path} is empty.", { path }));
  else if (read.guessed !== undefined) warn(`${fileRemark(path, encodingRemark(read.guessed))}.`);
  return read?.text ?? "";
}

const sliceItems = 5_000;

/** Like `map`, but the page can paint and the user can stop in between. */
export async function mapInSlices<In, Out>(
  items: readonly In[],
  convert: (item: In) => Out,
  signal: AbortSignal,
): Promise<Out[]> {
  const converted: Out[] = [];
  for (const item of items) {
    if (converted.push(convert(item)) % sliceItems !== 0) continue;
    await new Promise((resolve) => setTimeout(resolve));
    signal.throwIfAborted();
  }
  return converted;
}
