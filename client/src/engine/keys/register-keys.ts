/**
 * Derives the combined keys of registers that were written while their author was catching up.
 * A reader's join is such a register, and no log entry would show that its key is missing.
 */
import { epochIdOf } from "@skein/shared/crypto/keyring.ts";
import type { Epochs } from "@skein/shared/space/epochs.ts";
import { allJoinedKeys, pairedKeys } from "@skein/shared/space/writing-key.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { withKeysToRead } from "../core/key-record.ts";

export class RegisterKeys {
  readonly #core: SpaceCore;
  /** The inputs of the last attempt, which costs about 1,000 hashes. */
  #tried = "";

  constructor(core: SpaceCore) {
    this.#core = core;
  }

  async derive(epochs: Epochs): Promise<void> {
    const core = this.#core;
    const { missingKeys } = core.board;
    for (const epoch of missingKeys) if (core.keyring.has(epoch)) missingKeys.delete(epoch);
    if (missingKeys.size === 0) return;
    const { all } = epochs;
    const { contentKeys } = core.record.get();
    const inputs = [missingKeys.size, all.length, contentKeys.length].join();
    if (inputs === this.#tried) return;
    const { suite } = core.device;
    const needed = [
      ...allJoinedKeys(suite, all, contentKeys),
      ...pairedKeys(suite, all, contentKeys, 0),
    ].filter((key) => missingKeys.has(epochIdOf(suite, key)));
    if (needed.length > 0) await core.changeRecord((record) => withKeysToRead(record, needed));
    this.#tried = inputs;
  }
}
