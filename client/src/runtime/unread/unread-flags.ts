/**
 * Stores "Mark unread" flags: the message from which on a channel is unread again. A flag is
 * private, so it is a personal setting. Read marks cannot hold it, because authors see them and
 * they never move backwards.
 */
import type { OrderKey } from "@skein/shared/crdt/order-key.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { App } from "../api/app.ts";
import type { Observable } from "../../platform/observable.ts";

export type Settings = Pick<App, "setting" | "setSetting">;

/** The value is the format version, 1, and the message's key (docs/protocol.md section 4.5). */
const flagPattern = /^1 ([0-9a-f]{62})$/;

const flagOf = (value: string | undefined): OrderKey | undefined =>
  flagPattern.exec(value ?? "")?.[1] as OrderKey | undefined;

export class UnreadFlags {
  readonly #settings: Settings;
  readonly #space: SpaceTag;
  readonly #onChange: (channel: DocumentId) => void;
  readonly #flags = new Map<DocumentId, Observable<string | undefined>>();
  readonly #undo: (() => void)[] = [];

  constructor(settings: Settings, space: SpaceTag, onChange: (channel: DocumentId) => void) {
    this.#settings = settings;
    this.#space = space;
    this.#onChange = onChange;
  }

  of(channel: DocumentId): OrderKey | undefined {
    let flag = this.#flags.get(channel);
    if (flag === undefined) {
      flag = this.#settings.setting(this.#keyOf(channel));
      this.#flags.set(channel, flag);
      let before = flag.get();
      this.#undo.push(
        flag.subscribe(() => {
          const now = this.#flags.get(channel)?.get();
          if (now === before) return;
          before = now;
          this.#onChange(channel);
        }),
      );
    }
    return flagOf(flag.get());
  }

  /** Undefined clears the flag. */
  set(channel: DocumentId, from: OrderKey | undefined): Promise<void> {
    return this.#settings.setSetting(this.#keyOf(channel), from === undefined ? "" : `1 ${from}`);
  }

  close(): void {
    for (const undo of this.#undo) undo();
  }

  #keyOf(channel: DocumentId): string {
    return `unread/${this.#space}/${channel}`;
  }
}
