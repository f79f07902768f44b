/**
 * A space of a person as their devices keep it for each other, in the settings of the personal space
 * (docs/protocol.md section 10.2): with its keys, so that a device that comes later has them as well while no other
 * one is on.
 */
import { isMalformed, Malformed } from "../bytes/malformed.ts";
import { decode, type Reader } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import { numberOfRole } from "../crypto/access-keys.ts";
import { bytesOfId, idBytes, spaceTag, type SpaceTag } from "../id/id.ts";
import { parseAccessCertificate } from "../protocol/access.ts";
import { limits } from "../protocol/limits.ts";
import { countOfKeys, decodeKeys, encodeKeys, type InviteKeys } from "./invite-bundle.ts";
import { numberOfSpaceKind, type SpaceKind } from "./membership-operation.ts";

export type OwnSpace =
  | {
      readonly state: "in";
      readonly kind: Exclude<SpaceKind, "personal">;
      readonly name: string;
      /** Since when this person is in it, by the clock of the device that came in first. */
      readonly sinceMs: number;
      /** Of a conversation: the space whose members have it. */
      readonly within: SpaceTag | undefined;
      /** `inviteSeed` says nothing here. */
      readonly keys: InviteKeys;
    }
  /** On all devices, for good. */
  | { readonly state: "left" };

const format = 1;
const numberOfState = { in: 1, left: 2 } as const;
const kinds = ["shared", "private", "direct"] as const;
const prefix = "keys/";
const none = new Uint8Array(idBytes.space);

export const ownSpaceKey = (tag: SpaceTag): string => prefix + tag;

/** Undefined for a setting that is about something else. */
export const tagOfOwnSpace = (key: string): SpaceTag | undefined =>
  /^keys\/[0-9a-f]{32}$/.test(key) ? (key.slice(prefix.length) as SpaceTag) : undefined;

/** Throws a `RangeError` for more keys than a setting holds. */
export function encodeOwnSpace(space: OwnSpace): Uint8Array<ArrayBuffer> {
  const writer = new Writer().u8(format).u8(numberOfState[space.state]);
  if (space.state === "left") return writer.finish();
  return writer
    .u8(numberOfSpaceKind[space.kind])
    .varint(space.sinceMs)
    .raw(space.within === undefined ? none : bytesOfId(space.within))
    .text(space.name)
    .bytes(encodeKeys(space.keys))
    .finish();
}

/** Parts are views of `bytes`. */
export const decodeOwnSpace = (bytes: Uint8Array): OwnSpace | Malformed =>
  decode(bytes, (reader) => {
    const read = reader.u8();
    if (read !== format) throw new Malformed(`a space of format ${read}`, "version");
    const state = reader.u8();
    if (state === numberOfState.left) return { state: "left" };
    if (state !== numberOfState.in) throw new Malformed(`a space in state ${state}`);
    return readSpace(reader);
  });

function readSpace(reader: Reader): OwnSpace {
  const number = reader.u8();
  const kind = kinds.find((each) => numberOfSpaceKind[each] === number);
  if (kind === undefined) throw new Malformed(`a space of kind ${number}`);
  const sinceMs = reader.varint();
  const within = reader.raw(idBytes.space);
  const name = reader.text(limits.nameBytesMax);
  const keys = decodeKeys(reader.bytes(limits.settingValueBytesMax));
  if (typeof keys === "string") throw new Malformed(`keys that are ${keys}`);
  return {
    ...{ state: "in", kind, name, sinceMs, keys },
    within: within.every((byte) => byte === 0) ? undefined : spaceTag(within),
  };
}

/**
 * Whether one goes further than the other: by the newest access certificate, then by the role, then by the number
 * of content keys. Of two devices at most one has something to tell, so they never take turns for ever.
 */
export function isAhead(one: OwnKeys, other: OwnKeys): boolean {
  const steps = [
    newestOf(one) - newestOf(other),
    numberOfRole[one.seeds.role] - numberOfRole[other.seeds.role],
    countOfKeys(one) - countOfKeys(other),
  ];
  return (steps.find((step) => step !== 0) ?? 0) > 0;
}

type OwnKeys = Pick<InviteKeys, "certificates" | "seeds" | "contentKeys">;

function newestOf({ certificates }: OwnKeys): number {
  const newest = certificates.at(-1);
  const parsed = newest && parseAccessCertificate(newest);
  return parsed === undefined || isMalformed(parsed) ? -1 : parsed.n;
}
