/** A channel held in memory. Tests compare the stored segments with it. */
import {
  compareStamps,
  type Delivered,
  type OpBased,
  type RawOperation,
  type Understood,
} from "../crdt.ts";
import type { Amendment } from "./amendment.ts";
import { type ChannelOperation, type Message, messageOf } from "./channel.ts";

export class Channel implements OpBased<Understood<ChannelOperation>, readonly Message[]> {
  readonly #messages: Message[] = [];
  readonly #amendments: Delivered<Amendment>[] = [];
  readonly #deferred: Delivered<RawOperation>[] = [];

  /** Sorted by stamp. */
  get value(): readonly Message[] {
    return this.#messages;
  }

  /** The amendments of all messages in arrival order, for `AmendedMessage` and `pinnedIn`. */
  get amendments(): readonly Delivered<Amendment>[] {
    return this.#amendments;
  }

  /** Operations of unknown kinds, in arrival order. They are applied after an app upgrade. */
  get deferred(): readonly Delivered<RawOperation>[] {
    return this.#deferred;
  }

  apply({ id, lamport, op }: Delivered<Understood<ChannelOperation>>): void {
    switch (op.kind) {
      case "known":
        if (op.op.kind === "post") {
          insertByStamp(this.#messages, messageOf({ id, lamport, op: op.op }));
        } else this.#amendments.push({ id, lamport, op: op.op });
        return;
      case "deferred":
        // Copy the payload, because it is a view into a short-lived entry.
        this.#deferred.push({ id, lamport, op: { ...op.raw, payload: op.raw.payload.slice() } });
        return;
      case "void":
        return;
    }
  }
}

/** Searches from the end, because a new message is usually the newest. */
function insertByStamp(messages: Message[], message: Message): void {
  let at = messages.length;
  for (; at > 0; at--) {
    const before = messages[at - 1];
    if (before === undefined || compareStamps(before, message) < 0) break;
  }
  messages.splice(at, 0, message);
}
