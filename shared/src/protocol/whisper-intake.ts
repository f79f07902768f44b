/** Parses and verifies a received whisper, and rejects replays. */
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
  whisperVersion,
  whisperHeaderBytes,
  whisperLabels,
  type WhisperFields,
  type Whisper,
  whisperBodyHash,
  replicasMax,
  type ReplayState,
  everybody,
} from "./whisper.ts";

/** Checks only the format. The returned arrays are views of `bytes`. */
export function parseWhisper(bytes: Uint8Array): Whisper | Malformed {
  return decode(bytes, (reader) => {
    const version = reader.u8();
    if (version !== whisperVersion) throw new Malformed(`whisper version ${version}`, "version");
    const suite = readSuiteId(reader);
    const space = spaceTag(reader.raw(idBytes.space));
    const from = replicaId(reader.raw(idBytes.replica));
    const to = replicaId(reader.raw(idBytes.replica));
    const epoch = epochId(reader.raw(idBytes.epoch));
    const nonce = reader.raw(sessionNonceBytes);
    const counter = reader.u64();
    if (counter === 0) throw new Malformed("whisper number 0");
    const bodyLength = reader.u32();
    const bodyHash = reader.raw(hashBytes);
    const signature = reader.raw(signatureBytes);
    if (bodyLength !== reader.remaining) throw new Malformed("whisper body of another length");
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
 * Parses a message and verifies that `publicKey` signed it for `space`. Use a `WhisperWindow` to
 * detect replays. The returned arrays are views of `bytes`.
 */
export async function verifyWhisper(
  suite: VerifyingSuite,
  space: SpaceTag,
  publicKey: Uint8Array,
  bytes: Uint8Array,
): Promise<Whisper | Refusal> {
  const whisper = parseWhisper(bytes);
  if (isMalformed(whisper)) return refused(whisper.fault, whisper.message);
  if (whisper.suite !== suite.id) return refused("version", `whisper of suite ${whisper.suite}`);
  if (whisper.space !== space) return refused("foreign", "whisper of another space");
  if (replicaIdOf(suite, publicKey) !== whisper.from) {
    return refused("foreign", "whisper of another replica than its key's");
  }
  if (!equalBytes(whisperBodyHash(suite, whisper.body), whisper.bodyHash)) {
    return refused("forged", "whisper body does not fit its hash");
  }
  const header = bytes.subarray(0, whisperHeaderBytes);
  if (!(await suite.verify(publicKey, whisperLabels.signature, header, whisper.signature))) {
    return refused("forged", "whisper signature is wrong");
  }
  return whisper;
}

/** How many later messages of the same writer session may overtake a message. */
const windowBits = 64;
/** How many writer sessions per replica, and replicas, are remembered. The oldest is evicted. */
const sessionsMax = 16;

/**
 * Detects replayed messages, with the sliding window of IPsec (RFC 4303 section 3.4.3). Memory is
 * bounded per replica, so one that invents writer sessions cannot evict those of others.
 */
export class WhisperWindow {
  readonly #seen = new RecentMap<ReplicaId, RecentMap<string, ReplayState>>(replicasMax);

  /** Returns true once for each message within the window. Call it only for verified ones. */
  accept(whisper: Pick<WhisperFields, "from" | "nonce" | "counter">): boolean {
    let sessions = this.#seen.get(whisper.from);
    if (sessions === undefined) {
      sessions = new RecentMap(sessionsMax);
      this.#seen.set(whisper.from, sessions);
    }
    const nonce = toHex(whisper.nonce);
    const seen = sessions.get(nonce);
    if (seen === undefined) {
      sessions.set(nonce, { greatest: whisper.counter, accepted: 1n });
      return true;
    }
    const ahead = whisper.counter - seen.greatest;
    if (ahead > 0) {
      // A jump beyond the window clears it. Shifting by up to 2^53 would exhaust memory.
      const kept = ahead < windowBits ? seen.accepted << BigInt(ahead) : 0n;
      seen.accepted = BigInt.asUintN(windowBits, kept) | 1n;
      seen.greatest = whisper.counter;
      return true;
    }
    if (-ahead >= windowBits) return false;
    const bit = 1n << BigInt(-ahead);
    if ((seen.accepted & bit) !== 0n) return false;
    seen.accepted |= bit;
    return true;
  }
}
