/**
 * Stores the exceptions to a channel's read mark, as personal settings: the "Mark unread" flag, from
 * which on it is unread again, and the replies that were read in a thread ahead of the mark. Read
 * marks cannot hold these, because authors see them, they never move backwards and they have no gaps.
 */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import type { OrderKey } from "@skein/shared/crdt/order-key.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Observable } from "../../platform/observable.ts";

export type Settings = Pick<Engine, "setting" | "setSetting">;

type Kind = "unread" | "read-ahead";

/** This many names fit in a setting. */
const readAheadMax = 200;

/** The value is the format version, 1, and the message's key (docs/protocol.md section 4.5). */
const flagPattern = /^1 ([0-9a-f]{62})$/;

const flagOf = (value: string | undefined): OrderKey | undefined =>
  flagPattern.exec(value ?? "")?.[1] as OrderKey | undefined;

export class UnreadFlags {
  readonly #settings: Settings;
  readonly #space: SpaceTag;
  readonly #onChange: (channel: DocumentId) => void;
  readonly #values = new Map<string, Observable<string | undefined>>();
  readonly #undo: (() => void)[] = [];

  constructor(settings: Settings, space: SpaceTag, onChange: (channel: DocumentId) => void) {
    this.#settings = settings;
    this.#space = space;
    this.#onChange = onChange;
  }

  of(channel: DocumentId): OrderKey | undefined {
    return flagOf(this.#valueOf("unread", channel));
  }

  /** Undefined clears the flag. */
  set(channel: DocumentId, from: OrderKey | undefined): Promise<void> {
    const value = from === undefined ? "" : `1 ${from}`;
    return this.#settings.setSetting(this.#keyOf("unread", channel), value);
  }

  /** The names of the messages that are read although the mark does not cover them. */
  readAhead(channel: DocumentId): readonly string[] {
    const [version, ...names] = (this.#valueOf("read-ahead", channel) ?? "").split(" ");
    return version === "1" ? names : [];
  }

  /** @param names oldest first. Beyond the limit, the oldest count as unread again. */
  setReadAhead(channel: DocumentId, names: readonly string[]): Promise<void> {
    const value = names.length === 0 ? "" : ["1", ...names.slice(-readAheadMax)].join(" ");
    return this.#settings.setSetting(this.#keyOf("read-ahead", channel), value);
  }

  close(): void {
    for (const undo of this.#undo) undo();
  }

  #valueOf(kind: Kind, channel: DocumentId): string | undefined {
    const key = this.#keyOf(kind, channel);
    return getOrInsert(this.#values, key, () => {
      const value = this.#settings.setting(key);
      let before = value.get();
      this.#undo.push(
        value.subscribe(() => {
          if (value.get() === before) return;
          before = value.get();
          this.#onChange(channel);
        }),
      );
      return value;
    }).get();
  }

  #keyOf(kind: Kind, channel: DocumentId): string {
    return `${kind}/${this.#space}/${channel}`;
  }
}
