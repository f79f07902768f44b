/**
 * In-process data channels with only the features that the transport uses. Two endpoints connect
 * once each has the other's description. Messages take one event loop iteration.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed, type Malformed } from "@skein/shared/bytes/malformed.ts";
import { layouts } from "@skein/shared/protocol/frames.ts";
import type { Description } from "@skein/shared/protocol/signal.ts";
import { FrameJoiner } from "@skein/shared/protocol/stream.ts";
import type { NewPeerSocket, PeerSocketEvents } from "@skein/client/transport/peer-socket.ts";

interface End {
  readonly events: PeerSocketEvents;
  readonly fingerprint: Uint8Array;
  theirs: string | undefined;
  hasAnswered: boolean;
  open: boolean;
  over: boolean;
}

export class PeerHub {
  readonly #ends = new Map<string, End>();
  /** Selects messages to drop, as if their sender had crashed while sending. */
  loses: (message: Uint8Array) => boolean = () => false;
  /** The bytes of all sent frames, and of those that carry entries. */
  sentBytes = 0;
  entryBytes = 0;
  /** Deliveries that are queued until the network partition ends. */
  #held: (() => void)[] | undefined;
  /** While false, no new connection succeeds. */
  isUp = true;

  get openChannels(): number {
    return [...this.#ends.values()].filter(({ open }) => open).length / 2;
  }

  readonly newSocket: NewPeerSocket = (_options, events) => {
    const fingerprint = crypto.getRandomValues(new Uint8Array(32));
    const joiner = new FrameJoiner();
    const end: End = {
      ...{ events, fingerprint, theirs: undefined },
      ...{ hasAnswered: false, open: false, over: false },
    };
    this.#ends.set(toHex(fingerprint), end);
    this.made++;
    const description: Description = {
      user: "user",
      password: "a-password-of-22-letters".replaceAll("-", "+"),
      fingerprint,
      candidates: [{ type: "host", priority: 1, port: 9, address: "10.0.0.1" }],
    };
    const meet = (theirs: Description): void => {
      this.addresses += theirs.candidates.length;
      end.theirs = toHex(theirs.fingerprint);
      this.#join(end);
    };
    return {
      offer: async () => description,
      answer: async (offer) => {
        end.hasAnswered = true;
        meet(offer);
        return description;
      },
      accept: async (answer) => meet(answer),
      add: (candidates) => {
        this.addresses += candidates.length;
      },
      knock: () => {
        if (this.#held === undefined) end.events.onWay("found");
      },
      waitingBytes: 0,
      send: (message) => {
        this.#count(joiner.push(message));
        const arrive = (): void => {
          const other = this.#otherOf(end);
          if (end.open && other?.open === true && !this.loses(message)) {
            other.events.onMessage(message);
          }
        };
        if (this.#held === undefined) setImmediate(arrive);
        else this.#held.push(arrive);
      },
      close: () => {
        // Close after the pending messages are delivered.
        setImmediate(() => setImmediate(() => this.#close(end)));
      },
    };
  };

  /** The total number of endpoints created. */
  made = 0;
  /** The total number of candidate addresses given to endpoints. */
  addresses = 0;

  /** Starts or ends a network partition. */
  hold(isCut: boolean): void {
    const held = this.#held ?? [];
    this.#held = isCut ? held : undefined;
    if (!isCut) for (const arrive of held) setImmediate(arrive);
  }

  /** Reports lost connectivity to every open endpoint. */
  loseWays(): void {
    for (const { open, events } of [...this.#ends.values()]) if (open) events.onWay("lost");
  }

  /** Breaks all channels. */
  cut(): void {
    while (this.cutOne());
  }

  /** Breaks the oldest channel at both ends. Returns false if none is open. */
  cutOne(): boolean {
    const end = [...this.#ends.values()].find(({ open }) => open);
    const other = end && this.#otherOf(end);
    for (const each of [end, other]) if (each !== undefined) this.#break(each);
    return end !== undefined;
  }

  /** Breaks the answering end of every channel without notifying the other end. */
  cutAnswerers(): void {
    for (const end of [...this.#ends.values()]) if (end.open && end.hasAnswered) this.#break(end);
  }

  /** Puts a message into every open channel, as if the other end had sent it. */
  inject(message: Uint8Array): void {
    for (const { open, events } of [...this.#ends.values()]) {
      if (open) events.onMessage(message.slice());
    }
  }

  #break(end: End): void {
    if (end.over) return;
    this.#ends.delete(toHex(end.fingerprint));
    end.open = false;
    end.over = true;
    end.events.onClosed("cut");
  }

  #count(frames: readonly Uint8Array[] | Malformed): void {
    if (isMalformed(frames)) throw frames;
    for (const frame of frames) {
      this.sentBytes += frame.length;
      const hasEntries = frame[0] === layouts.entry.number || frame[0] === layouts.entries.number;
      if (hasEntries) this.entryBytes += frame.length;
    }
  }

  #otherOf({ theirs }: End): End | undefined {
    return theirs === undefined ? undefined : this.#ends.get(theirs);
  }

  #join(end: End): void {
    const other = this.#otherOf(end);
    if (!this.isUp || end.open || other?.theirs !== toHex(end.fingerprint)) return;
    for (const each of [end, other]) {
      each.open = true;
      setImmediate(() => {
        each.events.onWay("found");
        if (!each.over) each.events.onOpen();
      });
    }
  }

  #close(end: End): void {
    if (end.over) return;
    end.over = true;
    end.open = false;
    const other = this.#otherOf(end);
    this.#ends.delete(toHex(end.fingerprint));
    if (other === undefined || other.over || !other.open) return;
    other.open = false;
    other.over = true;
    other.events.onClosed("closed there");
  }
}
