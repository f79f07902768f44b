/** The type, initial value and codec of each register: a value that a device publishes. */
import { equalBytes } from "../bytes/bytes.ts";
import { isMalformed, type Malformed } from "../bytes/malformed.ts";
import type { VersionVector } from "../clock/version-vector.ts";
import type { RegisterTopic } from "./register-topics.ts";
import {
  alwaysShared,
  decodeSharedHistoryRef,
  decodeIntroduction,
  decodeItems,
  decodeProfile,
  decodeSharing,
  decodeVectorRegister,
  encodeSharedHistoryRef,
  encodeIntroduction,
  encodeItems,
  encodeProfile,
  encodeSharing,
  encodeVectorRegister,
  type SharedHistoryRef,
  type Sharing,
} from "./register-values.ts";
import { decodeHandovers, encodeHandovers, type Handover } from "../space/handover-format.ts";
import { decodeKeyPage, encodeKeyPage } from "../space/key-pages.ts";
import { decodeNotice, encodeNotice, noNotice, type SnapshotNotice } from "./snapshot/notice.ts";

/** Vectors merge; other values replace. Introductions, features and push settings stay bytes. */
export type Value =
  | VersionVector
  | string
  | Sharing
  | SnapshotNotice
  | SharedHistoryRef
  | Handovers
  | Uint8Array;
export type Handovers = readonly Handover[];

export const isVector = (value: Value): value is VersionVector => value instanceof Map;
const isSharing = (value: Value): value is Sharing =>
  typeof value === "object" && "shares" in value;
const isHandovers = (value: Value): value is Handovers => Array.isArray(value);
export const isIntroduction = (value: Value): value is Uint8Array => value instanceof Uint8Array;
export const isSharedHistoryRef = (value: Value): value is SharedHistoryRef =>
  typeof value === "object" && "index" in value;
export const isNotice = (value: Value): value is SnapshotNotice =>
  typeof value === "object" &&
  !isVector(value) &&
  !isSharing(value) &&
  !isSharedHistoryRef(value) &&
  !isHandovers(value) &&
  !isIntroduction(value);

export const nothingRead: VersionVector = new Map();
export const noSharedHistory: SharedHistoryRef = { index: undefined };

export const offeredIn = (value: Value): number =>
  isNotice(value) ? (value.published?.entries ?? 0) : 0;

export function firstValue({ kind }: RegisterTopic): Value {
  switch (kind) {
    case "profile":
      return "";
    case "receipts":
      return alwaysShared;
    case "snapshot":
      return noNotice;
    case "past":
      return noSharedHistory;
    case "handovers":
      return [];
    case "introduction":
    case "keys":
    case "photo":
    case "push":
      return new Uint8Array(0);
    case "features":
      return encodeItems([]);
    case "clock":
    case "read":
      return new Map();
  }
}

export function encodeValue(value: Value): Uint8Array<ArrayBuffer> {
  if (typeof value === "string") return encodeProfile(value);
  if (isIntroduction(value)) return value.slice();
  if (isSharing(value)) return encodeSharing(value);
  if (isHandovers(value)) return encodeHandovers(value);
  if (isSharedHistoryRef(value)) return encodeSharedHistoryRef(value);
  return isVector(value) ? encodeVectorRegister(value) : encodeNotice(value);
}

export function decodeValue({ kind }: RegisterTopic, plain: Uint8Array): Value | Malformed {
  switch (kind) {
    case "profile":
      return decodeProfile(plain);
    case "receipts":
      return decodeSharing(plain);
    case "snapshot":
      return decodeNotice(plain);
    case "past":
      return decodeSharedHistoryRef(plain);
    case "handovers":
      return decodeHandovers(plain);
    case "photo":
    case "push":
      return plain.filter((byte) => byte !== 0);
    case "features": {
      const items = decodeItems(plain);
      return isMalformed(items) ? items : encodeItems(items);
    }
    case "keys": {
      const keys = decodeKeyPage(plain);
      return isMalformed(keys) ? keys : encodeKeyPage(keys);
    }
    case "introduction": {
      const introduction = decodeIntroduction(plain);
      return isMalformed(introduction) ? introduction : encodeIntroduction(introduction);
    }
    case "clock":
    case "read":
      return decodeVectorRegister(plain);
  }
}

export const isSame = (a: Value, b: Value): boolean => equalBytes(encodeValue(a), encodeValue(b));
