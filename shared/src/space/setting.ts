/**
 * Encodes the operation that changes a setting (docs/protocol.md section 4.2, kind `0x50`), in the
 * *settings* document of a personal space. Each feature defines its own keys and values.
 */
import { isMalformed, Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import type { RawOperation, Understood } from "../crdt/crdt.ts";
import type { SetOperation } from "../crdt/op/lww-map.ts";
import { limits } from "../protocol/limits.ts";

export const setKind = 0x50;

/** On the wire an empty value unsets its key. */
export type SetSetting = SetOperation<Uint8Array>;

const unset = new Uint8Array(0);

/** Throws a `RangeError` for an empty or ill-formed key, or a key or value that is too long. */
export function encodeSetting({ key, value = unset }: SetSetting): RawOperation {
  const keyBytes = new TextEncoder().encode(key);
  if (keyBytes.length === 0 || keyBytes.length > limits.settingKeyBytesMax) {
    throw new RangeError(`A setting's key cannot have ${keyBytes.length} bytes.`);
  }
  if (!key.isWellFormed()) throw new RangeError("The setting's key is not valid Unicode.");
  if (value.length > limits.settingValueBytesMax) {
    throw new RangeError(`A setting of ${value.length} bytes is too large.`);
  }
  const writer = new Writer(keyBytes.length + value.length + 8).bytes(keyBytes).bytes(value);
  return { kind: setKind, payload: writer.finish() };
}

/** Decodes an operation. Unknown kinds are "deferred", and malformed ones "void". */
export function understandSetting(raw: RawOperation): Understood<SetSetting> {
  if (raw.kind !== setKind) return { kind: "deferred", raw };
  const op = decode(raw.payload, (reader) => {
    const key = reader.text(limits.settingKeyBytesMax);
    if (key === "") throw new Malformed("The setting has no key.");
    const value = reader.bytes(limits.settingValueBytesMax);
    // Copy the value, because the payload is a view into a short-lived entry.
    return { key, value: value.length === 0 ? undefined : value.slice() };
  });
  return isMalformed(op) ? { kind: "void", reason: op.message } : { kind: "known", op };
}
