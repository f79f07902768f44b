/**
 * A chat channel as an operation-based CRDT: grow-only sets (Shapiro et al., INRIA RR-7506, 2011)
 * of messages and of their amendments (amendment.ts). Each post adds one message with a unique id,
 * so posts commute. Messages are sorted by stamp, which gives every device the same order without
 * coordination. That order extends causal order, so a reply always follows its parent.
 *
 * This class holds a channel in memory. Devices store messages in segments instead
 * (`chat/segment.ts`), so that a million open as fast as fifty. A test checks that the two agree.
 */
import {
  compareStamps,
  type Delivered,
  type OpBased,
  type RawOperation,
  type Stamp,
  type Understood,
} from "../crdt.ts";
import type { Amendment } from "./amendment.ts";

export type ChannelOperation = Post | Amendment;

export interface Post {
  readonly kind: "post";
  /** The author's wall clock, ms since 1970: for display, never for order. */
  readonly timeMs: number;
  readonly text: string;
}

/** Plain data, safe for structured cloning. The author is `id.replica`. */
export interface Message extends Stamp {
  readonly timeMs: number;
  readonly text: string;
}

export const messageOf = ({ id, lamport, op }: Delivered<Post>): Message => ({
  id,
  lamport,
  timeMs: op.timeMs,
  text: op.text,
});

export class Channel implements OpBased<Understood<ChannelOperation>, readonly Message[]> {
  readonly #messages: Message[] = [];
  readonly #amendments: Delivered<Amendment>[] = [];
  readonly #parked: Delivered<RawOperation>[] = [];

  /** Sorted by stamp. */
  get value(): readonly Message[] {
    return this.#messages;
  }

  /** The amendments of all messages in arrival order, for `AmendedMessage` and `pinnedIn`. */
  get amendments(): readonly Delivered<Amendment>[] {
    return this.#amendments;
  }

  /** Operations of unknown kinds, in arrival order. They are applied after an app upgrade. */
  get parked(): readonly Delivered<RawOperation>[] {
    return this.#parked;
  }

  apply({ id, lamport, op }: Delivered<Understood<ChannelOperation>>): void {
    switch (op.kind) {
      case "known":
        if (op.op.kind === "post") {
          insertByStamp(this.#messages, messageOf({ id, lamport, op: op.op }));
        } else this.#amendments.push({ id, lamport, op: op.op });
        return;
      case "parked":
        // Copy the payload, because it is a view into a short-lived entry.
        this.#parked.push({ id, lamport, op: { ...op.raw, payload: op.raw.payload.slice() } });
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
