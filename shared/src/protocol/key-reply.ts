/**
 * A rotation command for one replica, which has asked to skip the rotations that it missed
 * (docs/protocol/keys.md). A relay sends ordinary commands to every device that is behind.
 *
 *   version 8 ‖ replica id 16 ‖ rotation bytes ‖ signature 64 by the newest admin key
 */
import { Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import { bytesOfId, idBytes, replicaId, type ReplicaId } from "../id/id.ts";
import { signatureBytes } from "../log/entry.ts";
import { pruneCommandBytesMax } from "../log/prune-command.ts";

export const keyReplyVersion = 8;
export const keyReplyLabel = "skein/key-reply/1";

export interface KeyReply {
  readonly to: ReplicaId;
  readonly rotation: Uint8Array;
  readonly signature: Uint8Array;
}

export const keyReplyStatement = ({
  to,
  rotation,
}: Omit<KeyReply, "signature">): Uint8Array<ArrayBuffer> =>
  new Writer().u8(keyReplyVersion).raw(bytesOfId(to)).bytes(rotation).finish();

export const encodeKeyReply = (reply: KeyReply): Uint8Array<ArrayBuffer> =>
  new Writer().raw(keyReplyStatement(reply)).fixed(reply.signature, signatureBytes).finish();

/** Checks only the format. The returned arrays are views of `bytes`. */
export const parseKeyReply = (bytes: Uint8Array): KeyReply | Malformed =>
  decode(bytes, (reader) => {
    const version = reader.u8();
    if (version !== keyReplyVersion) throw new Malformed(`order version ${version}`, "version");
    const to = replicaId(reader.raw(idBytes.replica));
    const rotation = reader.bytes(pruneCommandBytesMax);
    return { to, rotation, signature: reader.raw(signatureBytes) };
  });
