/**
 * Idempotency keys of sent messages. A key and its message cannot be stored in one transaction, so an intent
 * is stored first. After a crash, the next `send` checks whether the intended message was written.
 */
import { createHash } from "node:crypto";
import { Records } from "@skein/shared/device/records.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../engine/space.ts";
import { nameOfStamp } from "../runtime/messages/message-views.ts";
import { messagesAfter, readArrival } from "./cursor.ts";
import { messageById } from "./stored-messages.ts";
import type { Message } from "./types.ts";

interface Intent {
  readonly key: string;
  /** The length of this device's log before the message. */
  readonly head: number;
  /** Tells the message from those that another copy of the folder has added since. */
  readonly textHash: string;
}

interface Sent {
  readonly id: string;
  readonly atMs: number;
}

const hashOf = (text: string): string => createHash("sha256").update(text).digest("hex");

export class SendKeys {
  readonly #home: Space;
  readonly #channel: DocumentId;
  readonly #row: string;
  readonly #intents: Records<string, Intent>;
  readonly #sent: Records<string, Sent>;

  constructor(home: Space, channel: DocumentId) {
    this.#home = home;
    this.#channel = channel;
    this.#row = `sent/${home.tag}/${channel}`;
    this.#intents = new Records(home.core.device.kv, "meta");
    this.#sent = new Records(home.core.device.kv, "meta");
  }

  /** The message sent with this key, without content if it is gone. Call it before every send. */
  async find(key: string | undefined): Promise<Message | undefined> {
    const intent = await this.#intents.get(this.#row);
    if (intent !== undefined) await this.finish(intent.key, await this.#written(intent));
    const sent = key === undefined ? undefined : await this.#sent.get(`${this.#row}/${key}`);
    if (sent === undefined) return undefined;
    const { core } = this.#home;
    await core.untilApplied(core.head.get());
    return (
      (await messageById(this.#home, this.#channel, sent.id)) ?? {
        id: sent.id,
        channel: this.#channel,
        author: { id: core.me, name: core.nameOf(core.me) },
        isMine: true,
        text: "",
        sentAt: new Date(sent.atMs),
        replyTo: undefined,
        files: [],
      }
    );
  }

  /** @param text as it will be stored. */
  async begin(key: string, text: string): Promise<void> {
    const head = this.#home.core.head.get();
    await this.#intents.update(this.#row, () => ({ key, head, textHash: hashOf(text) }));
  }

  finish(key: string, sent: Sent | undefined): Promise<void> {
    return this.#home.core.device.kv.write([stores.meta], "strict", async (tx) => {
      if (sent !== undefined) this.#sent.put(tx, `${this.#row}/${key}`, sent);
      tx.delete(stores.meta, this.#row);
    });
  }

  async #written({ head, textHash }: Intent): Promise<Sent | undefined> {
    const { core } = this.#home;
    await core.untilApplied(core.head.get());
    const later = await core.device.kv.read(
      [stores.channels, stores.messages, stores.pending],
      (tx) =>
        messagesAfter(tx, core.tag, this.#channel, (log) =>
          core.signerOf(log) === core.replica ? head : Infinity,
        ),
    );
    for (const arrival of later) {
      const stored = await readArrival(core, this.#channel, arrival);
      if (stored === undefined || hashOf(stored.text) !== textHash) continue;
      const id = nameOfStamp({ ...stored, id: { ...stored.id, replica: core.replica } });
      return { id, atMs: stored.timeMs };
    }
    return undefined;
  }
}
