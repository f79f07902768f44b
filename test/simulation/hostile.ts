/**
 * An attacker that connects to a relay and violates the protocol once. The relay must disconnect it
 * with the specified code. books.ts checks that no other connection ends and that none of its data
 * is stored. Half of the attacks need no key, and half use a member's keys.
 */
import type { SigningPair } from "@skein/shared/crypto/suite.ts";
import { frameOfBatch } from "@skein/shared/protocol/codec.ts";
import { type Code, codes } from "@skein/shared/protocol/codes.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import type { Frame, HeadRow, Mode } from "@skein/shared/protocol/messages.ts";
import { encodeEphemeral, ephemeralBodyHash } from "@skein/shared/protocol/ephemeral.ts";
import type { Ending } from "@skein/shared/sync/connection.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { Ground } from "./ground.ts";
import type { SimDevice } from "./sim-device.ts";
import type { SimRelay } from "./sim-relay.ts";
import { Stranger } from "./stranger.ts";

export const attackNames = [
  "silence",
  "no proof",
  "replayed proof",
  "truncated frame",
  "oversized frame",
  "unknown frame",
  "many attempts",
  "forged entry",
  "forged entry of another",
  "another's log under its own key",
  "unannounced log",
  "truncated entry",
  "forged register of another",
  "ephemeral message in another's name",
  "false acknowledgement",
  "reader that writes",
] as const;
type AttackName = (typeof attackNames)[number];

interface Attack {
  /** The access that it proves. With `nothing`, it is never admitted. */
  readonly key: Mode | "nothing";
  /** The acceptable close codes. */
  readonly codes: readonly Code[];
  /** The relay may ignore the attack if other traffic has made it irrelevant. */
  readonly ignorable?: boolean;
  readonly begin: (party: HostileParty) => void | Promise<void>;
}

const outsider = [codes.unproven, codes.deadline] as const;

const attacks: Readonly<Record<AttackName, Attack>> = {
  silence: { key: "nothing", codes: [codes.deadline], begin: () => {} },
  "no proof": {
    key: "nothing",
    codes: outsider,
    begin: (party) => party.hello("write", party.bytes(64)),
  },
  "replayed proof": {
    key: "nothing",
    codes: outsider,
    begin: (party) => {
      if (party.relay.lastHello === undefined) return party.begin("no proof");
      return party.send(party.relay.lastHello);
    },
  },
  "truncated frame": {
    key: "nothing",
    codes: [codes.malformed],
    begin: (party) => party.send(truncated(party)),
  },
  "oversized frame": {
    key: "nothing",
    codes: [codes.tooLarge],
    begin: (party) => party.send(new Uint8Array(limits.frameBytesMax + 1).fill(0x06)),
  },
  "unknown frame": {
    key: "nothing",
    codes: [codes.malformed],
    begin: (party) => party.send(Uint8Array.of(0x7f, 1, 2, 3)),
  },
  "many attempts": {
    key: "nothing",
    // Failed proofs are not counted while the store is unavailable.
    codes: [codes.unproven, codes.deadline],
    begin: (party) => {
      for (let sent = 0; sent < 6; sent++) party.hello("write", party.bytes(64));
    },
  },
  "forged entry": {
    key: "write",
    codes: [codes.entryRefused],
    begin: (party) => {
      party.announce(0, party.replica, party.pair.publicKey);
      party.send(frameOfBatch(0, party.epoch, party.batch(party.replica, 1)));
    },
  },
  "forged entry of another": {
    key: "write",
    codes: [codes.entryRefused, codes.deadline],
    ignorable: true,
    begin: (party) => {
      const head = party.heads.find(({ to }) => to > 0);
      if (head === undefined) return party.begin("forged entry");
      party.say({ type: "heads", space: 0, since: new Uint8Array(16), heads: party.heads });
      party.announce(0, head.replica, party.keyOf(head.replica));
      party.send(frameOfBatch(0, party.epoch, party.batch(head.replica, head.to + 1)));
    },
  },
  "another's log under its own key": {
    key: "write",
    codes: [codes.entryRefused],
    begin: (party) => party.announce(0, party.victim.replica, party.pair.publicKey),
  },
  "unannounced log": {
    key: "write",
    codes: [codes.outOfTurn],
    begin: (party) => party.send(frameOfBatch(7, party.epoch, party.batch(party.replica, 1))),
  },
  "truncated entry": {
    key: "write",
    codes: [codes.malformed],
    begin: (party) => {
      party.announce(0, party.replica, party.pair.publicKey);
      const frame = frameOfBatch(0, party.epoch, party.batch(party.replica, 1));
      party.send(frame.subarray(0, party.dice.between(2, frame.length - 1)));
    },
  },
  "forged register of another": {
    key: "write",
    codes: [codes.entryRefused],
    begin: async (party) => {
      const { disk } = party.relay.store;
      const [register] = await disk.registers(party.space.tag);
      if (register === undefined) return party.begin("forged entry");
      // Raise the version number, and keep the signature.
      const forged = register.bytes.slice();
      new DataView(forged.buffer).setBigUint64(50, BigInt(register.number + 1_000));
      party.say({ type: "register", space: 0, publicKey: register.publicKey, register: forged });
    },
  },
  "ephemeral message in another's name": {
    key: "write",
    codes: [codes.forbidden],
    begin: (party) => {
      const ephemeral = party.sendEphemeral(party.victim.replica);
      party.say({ type: "ephemeral", space: 0, publicKey: party.victim.pair.publicKey, ephemeral });
    },
  },
  "false acknowledgement": {
    key: "write",
    codes: [codes.outOfTurn],
    begin: (party) => party.say({ type: "stored", logs: [{ yourLog: 40_000, seq: 1 }] }),
  },
  "reader that writes": {
    key: "read",
    codes: [codes.forbidden],
    begin: (party) => {
      party.announce(0, party.replica, party.pair.publicKey);
      party.send(frameOfBatch(0, party.epoch, party.batch(party.replica, 1)));
    },
  },
};

/** The time limit for disconnecting an attacker: the proof deadline plus delays. */
const endsWithinMs = 20_000;

class HostileParty extends Stranger {
  readonly victim: SimDevice;
  /** The log heads that the relay has listed. */
  heads: readonly HeadRow[] = [];
  name: AttackName;
  #over = false;

  constructor(
    ground: Ground,
    relay: SimRelay,
    victim: SimDevice,
    pair: SigningPair,
    name: AttackName,
  ) {
    super(ground, relay, pair);
    this.victim = victim;
    this.name = name;
    ground.schedule.after(endsWithinMs, () => {
      const { ignorable } = attacks[this.name];
      if (this.#over || this.isRelayDead || ignorable === true) return;
      ground.violated(`${this.name}: nobody ended it`);
    });
  }

  /** Starts an attack. One whose target the relay lacks switches to another. */
  begin(name: AttackName): void {
    this.name = name;
    void attacks[name].begin(this);
  }

  /** A batch of one entry without a valid signature. */
  batch(replica: ReplicaId, first: number): Parameters<typeof frameOfBatch>[2] {
    return {
      replica,
      first,
      entries: [
        {
          epoch: this.epoch,
          writer: { kind: "opens", nonce: this.bytes(16) },
          body: { kind: "encrypted", encrypted: this.bytes(80) },
        },
      ],
      signature: this.bytes(64),
    };
  }

  sendEphemeral(from: ReplicaId): Uint8Array {
    const { suite } = this.ground;
    const body = this.bytes(40);
    return encodeEphemeral({
      suite: suite.id,
      space: this.space.tag,
      from,
      to: undefined,
      epoch: this.epoch,
      nonce: this.bytes(16),
      counter: 1,
      bodyHash: ephemeralBodyHash(suite, body),
      signature: this.bytes(64),
      body,
    });
  }

  keyOf(replica: ReplicaId): Uint8Array {
    const owner = this.victim.devices.find((device) => device.replica === replica);
    return (owner ?? this.victim).pair.publicKey;
  }

  protected override hear(frame: Frame): void {
    const attack = attacks[this.name];
    switch (frame.type) {
      case "greet":
        if (attack.key === "nothing") this.begin(this.name);
        else this.enter(attack.key);
        return;
      case "welcome":
        if (attack.key !== "nothing") {
          // Request the relay's heads, to know what to forge.
          this.say({ type: "digest", space: 0, logs: this.bytes(16), registers: this.bytes(16) });
          this.after(() => this.after(() => this.after(() => this.begin(this.name))));
        } else this.ground.violated(`${this.name}: it was let in`);
        return;
      case "heads":
        this.heads = frame.heads.map((head) => ({ ...head, hash: head.hash.slice() }));
        return;
      case "leave":
        // A failed proof does not end the attack, but the expulsion of an admitted attacker does.
        if (attack.key !== "nothing") this.#met(frame.code);
        return;
      default:
    }
  }

  protected override ended({ code }: Ending): void {
    this.#met(code);
  }

  #met(code: Code): void {
    if (this.#over) return;
    this.#over = true;
    const attack = attacks[this.name];
    this.ground.struck(`hostile: ${this.name}`);
    // A failing store disconnects all clients.
    const storeFails = this.ground.options.faults["relay disk failure"] > 0;
    if (attack.codes.includes(code) || (storeFails && code === codes.unavailable)) return;
    // A relay at its log limit refuses a new log before it checks the signature.
    if (this.ground.formerMembers !== undefined && code === codes.tooLarge) return;
    this.ground.violated(`${this.name}: it ended with ${code}`);
  }
}

/** Connects an attacker to the relay. */
export async function attack(ground: Ground, relay: SimRelay, victim: SimDevice): Promise<void> {
  const pair = await ground.suite.newSigningPair();
  if (relay.relay === undefined) return;
  void new HostileParty(ground, relay, victim, pair, ground.dice.pick(attackNames));
}

function truncated({ relay, dice }: HostileParty): Uint8Array {
  const whole = relay.lastHello ?? Uint8Array.of(0x02, 0);
  return whole.subarray(0, dice.between(1, whole.length - 1));
}
