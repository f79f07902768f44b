/** A chat channel for the lab (the sync simulator), read from a device's database in pages. */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { draftPost } from "@skein/shared/chat/post.ts";
import type { MessageRecord } from "@skein/shared/read-models/message-rows.ts";
import { ReadModels } from "@skein/shared/read-models/read-models.ts";
import { documentId } from "@skein/shared/id/id.ts";
import { between, randomWords } from "./edit-input.ts";
import type { DocumentPorts, LabDocument, TextLine } from "./lab-document.ts";

const channel = documentId(new Uint8Array(8).fill(0xc4));
const shownMax = 24;

export class LabChannel implements LabDocument {
  readonly #ports: DocumentPorts;
  readonly #models: ReadModels;
  #messages: readonly MessageRecord[] = [];
  #count = 0;

  constructor(ports: DocumentPorts) {
    this.#ports = ports;
    this.#models = new ReadModels(ports.kv);
  }

  get lines(): readonly TextLine[] {
    return this.#messages.map((message) => {
      const key = keyOf(message);
      return { key, by: message.id.replica, units: [{ key, text: message.text }] };
    });
  }

  get digest(): string {
    const shown = this.#messages.map((message) => `${keyOf(message)} ${message.text}`).join("\n");
    const bytes = new TextEncoder().encode(`${this.#count}\n${shown}`);
    return toHex(this.#ports.suite.hash("lab/channel", bytes));
  }

  async pull(): Promise<void> {
    const { tag } = this.#ports.space;
    const [page, counts] = await Promise.all([
      this.#models.messagesBefore(tag, channel, undefined, shownMax),
      this.#models.channel(tag, channel),
    ]);
    this.#messages = page.messages;
    this.#count = counts?.count ?? 0;
  }

  reopen(): Promise<void> {
    return this.pull();
  }

  write(text: string | undefined): void {
    const { dice, env, tab, onBug } = this.#ports;
    const draft = draftPost(text ?? randomWords(dice, between(dice, 1, 3)), env.clock.now());
    if (draft.kind !== "ready") return;
    tab.writer.append(channel, () => [draft.operation]).catch(onBug);
  }

  close(): void {}
}

const keyOf = ({ id }: MessageRecord): string => `${id.replica} ${id.seq} ${id.index}`;
