/** Parses and verifies a received ephemeral message, and rejects replays. */
import { equalBytes, toHex } from "../bytes/bytes.ts";
import { isMalformed, Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { RecentMap } from "../bytes/recent-map.ts";
import { epochId, idBytes, replicaId, type ReplicaId, spaceTag, type SpaceTag } from "../id/id.ts";
import { hashBytes, sessionNonceBytes, signatureBytes } from "../log/entry.ts";
import { type Refusal, refused } from "../log/refusal.ts";
import { replicaIdOf } from "../log/replica-key.ts";
import { readSuiteId, type VerifyingSuite } from "../log/suite.ts";
import {
  ephemeralVersion,
  ephemeralHeaderBytes,
  ephemeralLabels,
  type EphemeralFields,
  type EphemeralMessage,
  ephemeralBodyHash,
  replicasMax,
  type ReplayState,
  everybody,
} from "./ephemeral.ts";

/** Checks only the format. The returned arrays are views of `bytes`. */
export function parseEphemeral(bytes: Uint8Array): EphemeralMessage | Malformed {
  return decode(bytes, (reader) => {
    const version = reader.u8();
    if (version !== ephemeralVersion)
      throw new Malformed(`ephemeral message version ${version}`, "version");
    const suite = readSuiteId(reader);
    const space = spaceTag(reader.raw(idBytes.space));
    const from = replicaId(reader.raw(idBytes.replica));
    const to = replicaId(reader.raw(idBytes.replica));
    const epoch = epochId(reader.raw(idBytes.epoch));
    const nonce = reader.raw(sessionNonceBytes);
    const counter = reader.u64();
    if (counter === 0) throw new Malformed("ephemeral message number 0");
    const bodyLength = reader.u32();
    const bodyHash = reader.raw(hashBytes);
    const signature = reader.raw(signatureBytes);
    if (bodyLength !== reader.remaining)
      throw new Malformed("ephemeral message body of another length");
    return {
      suite,
      space,
      from,
      to: to === everybody ? undefined : to,
      epoch,
      nonce,
      counter,
      bodyHash,
      signature,
      body: reader.rest(),
    };
  });
}

/**
 * Parses a message and verifies that `publicKey` signed it for `space`. Use a `EphemeralWindow` to
 * detect replays. The returned arrays are views of `bytes`.
 */
export async function verifyEphemeral(
  suite: VerifyingSuite,
  space: SpaceTag,
  publicKey: Uint8Array,
  bytes: Uint8Array,
): Promise<EphemeralMessage | Refusal> {
  const ephemeral = parseEphemeral(bytes);
  if (isMalformed(ephemeral)) return refused(ephemeral.fault, ephemeral.message);
  if (ephemeral.suite !== suite.id)
    return refused("version", `ephemeral message of suite ${ephemeral.suite}`);
  if (ephemeral.space !== space) return refused("foreign", "ephemeral message of another space");
  if (replicaIdOf(suite, publicKey) !== ephemeral.from) {
    return refused("foreign", "ephemeral message of another replica than its key's");
  }
  if (!equalBytes(ephemeralBodyHash(suite, ephemeral.body), ephemeral.bodyHash)) {
    return refused("forged", "ephemeral message body does not fit its hash");
  }
  const header = bytes.subarray(0, ephemeralHeaderBytes);
  if (!(await suite.verify(publicKey, ephemeralLabels.signature, header, ephemeral.signature))) {
    return refused("forged", "ephemeral message signature is wrong");
  }
  return ephemeral;
}

/** How many later messages of the same writer session may overtake a message. */
const windowBits = 64;
/** How many writer sessions per replica, and replicas, are remembered. The oldest is evicted. */
const sessionsMax = 16;

/**
 * Detects replayed messages, with the sliding window of IPsec (RFC 4303 section 3.4.3). Memory is
 * bounded per replica, so one that invents writer sessions cannot evict those of others.
 */
export class EphemeralWindow {
  readonly #seen = new RecentMap<ReplicaId, RecentMap<string, ReplayState>>(replicasMax);

  /** Returns true once for each message within the window. Call it only for verified ones. */
  accept(ephemeral: Pick<EphemeralFields, "from" | "nonce" | "counter">): boolean {
    let sessions = this.#seen.get(ephemeral.from);
    if (sessions === undefined) {
      sessions = new RecentMap(sessionsMax);
      this.#seen.set(ephemeral.from, sessions);
    }
    const nonce = toHex(ephemeral.nonce);
    const seen = sessions.get(nonce);
    if (seen === undefined) {
      sessions.set(nonce, { greatest: ephemeral.counter, accepted: 1n });
      return true;
    }
    const ahead = ephemeral.counter - seen.greatest;
    if (ahead > 0) {
      // A jump beyond the window clears it. Shifting by up to 2^53 would exhaust memory.
      const kept = ahead < windowBits ? seen.accepted << BigInt(ahead) : 0n;
      seen.accepted = BigInt.asUintN(windowBits, kept) | 1n;
      seen.greatest = ephemeral.counter;
      return true;
    }
    if (-ahead >= windowBits) return false;
    const bit = 1n << BigInt(-ahead);
    if ((seen.accepted & bit) !== 0n) return false;
    seen.accepted |= bit;
    return true;
  }
}
