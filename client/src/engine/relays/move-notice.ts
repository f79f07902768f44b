/**
 * Reads and writes an owner's notice that a space has moved to another relay, stored as the setting
 * `relay`. It names the addresses that it replaces, so an old notice does not redirect a device
 * that has since gone elsewhere.
 */
import { isMalformed, Malformed } from "@skein/shared/bytes/malformed.ts";
import { decode } from "@skein/shared/bytes/reader.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import { compareStamps } from "@skein/shared/crdt/crdt.ts";
import type { MemberId } from "@skein/shared/id/id.ts";
import { addressesMax } from "@skein/shared/space/invite-bundle.ts";
import { addressBytesMax } from "@skein/shared/space/invite-sizes.ts";
import { encodeSetting, understandSetting } from "@skein/shared/space/setting.ts";
import { type RelayOrigin, relayOrigin } from "../../transport/address.ts";
import { addressesToHand } from "../core/key-record.ts";
import type { SpaceCore } from "../core/space-core.ts";

export interface MoveNotice {
  readonly to: RelayOrigin;
  readonly from: readonly RelayOrigin[];
}

const key = "relay";
const format = 1;

export function isOwner({ membership }: SpaceCore, id: MemberId | undefined): boolean {
  const member = id && membership.get().members.get(id);
  return member?.role === "owner" && member.removedBy === undefined;
}

export async function writeMoveNotice(core: SpaceCore, to: RelayOrigin): Promise<void> {
  const last = await readMoveNotice(core);
  const { relays, movedFrom = [] } = core.record.get();
  const earlier = new Set([...relays, ...movedFrom, ...(last ? [last.to, ...last.from] : [])]);
  earlier.delete(to);
  const from = addressesToHand([...earlier]);
  const writer = new Writer().u8(format).text(to).varint(from.length);
  for (const address of from) writer.text(address);
  const value = writer.finish();
  await core.append(core.documents.settings, () => [encodeSetting({ key, value })]);
}

/** The latest notice by a current owner. */
export async function readMoveNotice(core: SpaceCore): Promise<MoveNotice | undefined> {
  // The personal space, which holds the user's settings, needs no notice: each device moves it when
  // the user's shared spaces have left its relay. A notice there could only come from a stolen
  // device.
  if (core.record.get().kind === "personal") return undefined;
  const operations = await core.device.models.operations(core.tag, core.documents.settings);
  const { memberByReplica } = core.membership.get();
  for (const operation of operations.toSorted(compareStamps).toReversed()) {
    const setting = understandSetting(operation);
    if (setting.kind !== "known" || setting.op.key !== key) continue;
    if (!isOwner(core, memberByReplica.get(operation.id.replica))) continue;
    return setting.op.value && decodeNotice(setting.op.value);
  }
  return undefined;
}

function decodeNotice(bytes: Uint8Array): MoveNotice | undefined {
  const notice = decode(bytes, (reader) => {
    if (reader.u8() !== format) throw new Malformed("a move notice of a later version", "version");
    const address = (): RelayOrigin => {
      const origin = relayOrigin(reader.text(addressBytesMax));
      if (origin === undefined) throw new Malformed("an invalid relay address");
      return origin;
    };
    return { to: address(), from: reader.list(addressesMax, address) };
  });
  return isMalformed(notice) ? undefined : notice;
}
