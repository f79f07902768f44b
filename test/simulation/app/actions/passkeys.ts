/** Adding and ending passkeys, and recovering with one. The relay must never hold a seed. */
import { isLive } from "@skein/client/engine/api/passkeys.ts";
import type { NewPasskey } from "@skein/client/platform/webauthn.ts";
import { parseCarried } from "@skein/shared/space/linking-secret.ts";
import { decryptSeed, vaultOf } from "@skein/shared/space/passkey-vault.ts";
import { asText, textIn } from "../../../support/recoverable.ts";
import { Violation } from "../simulation.ts";
import { type Feature, skipUnless, type Turn } from "../turn.ts";
import { managers, replaceDevice } from "./devices.ts";

/** The secret equals the credential, so that any of the person's devices can use a listed passkey. */
function newPasskey({ sim }: Turn): NewPasskey {
  const secret = new TextEncoder().encode(sim.token("passkey").padEnd(32));
  return { secret, credential: secret, host: "relay.test", isSynced: true };
}

/** Whether the passkey decrypts a seed at the relay. Fails if that needs no passkey. */
async function opensAtRelay({ sim, app, person }: Turn, secret: Uint8Array): Promise<boolean> {
  const { suite } = app.device;
  const vault = await vaultOf(suite, secret);
  const registers = await sim.relay.store.registers(vault.tag);
  const words = parseCarried(person.recoveryWords);
  if (words.kind !== "recovery" || textIn(registers).includes(asText(words.seed)))
    throw new Violation(`the relay holds a seed\n    of ${person.name}`);
  const seeds = await Promise.all(registers.map(({ bytes }) => decryptSeed(suite, vault, bytes)));
  return seeds.some((seed) => seed !== undefined);
}

/** Returns the passkey if the relay has confirmed it. */
async function addPasskey(turn: Turn): Promise<NewPasskey | undefined> {
  const passkey = newPasskey(turn);
  const own = await turn.app.devices.passkeys();
  const isStored = await turn.attempt(own.add(passkey, turn.person.recoveryWords), "yes");
  turn.log(isStored ? "adds a passkey" : "adds a passkey that waits for the relay");
  if (!(await opensAtRelay(turn, passkey.secret)) && isStored)
    throw new Violation(`a confirmed passkey opens nothing\n    of ${turn.person.name}`);
  return isStored ? passkey : undefined;
}

export const passkeys: Feature = {
  addPasskey: { weight: 1, by: managers, run: async (turn) => void (await addPasskey(turn)) },
  endPasskey: {
    weight: 1,
    by: managers,
    async run(turn) {
      const own = await turn.app.devices.passkeys();
      if (!own.means.get().passkeys.some(isLive)) await addPasskey(turn);
      const { id, credential } = turn.pick(own.means.get().passkeys.filter(isLive));
      const isEnded = await turn.attempt(own.end(id, turn.person.recoveryWords), "yes");
      turn.log("ends a passkey");
      if ((await opensAtRelay(turn, credential)) && isEnded)
        throw new Violation(`an ended passkey still works\n    of ${turn.person.name}`);
    },
  },
  recoverWithPasskey: {
    weight: 1,
    by: managers,
    async run(turn) {
      const passkey = await addPasskey(turn);
      skipUnless(passkey !== undefined);
      await replaceDevice(turn, async ({ tab }) => {
        const outcome = await tab.app.devices.recoverWithPasskey(passkey.secret);
        if (outcome !== "restored")
          throw new Violation(`a passkey does not recover\n    ${outcome}`);
      });
    },
  },
};
