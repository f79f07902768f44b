/** Devices of a `DeviceWorld` that address their receipts. Each is a member of its own. */
import { covers } from "@skein/shared/clock/version-vector.ts";
import type { DocumentId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { type DeviceWorld, general, type TestDevice } from "./device-world.ts";

const memberOf = (replica: ReplicaId): MemberId => replica as string as MemberId;

export function inboxDevices(world: DeviceWorld, count: number): Promise<TestDevice[]> {
  return Promise.all(Array.from({ length: count }, () => inboxDevice(world)));
}

export async function inboxDevice(world: DeviceWorld): Promise<TestDevice> {
  const device = await world.device();
  routeReceipts(device);
  return device;
}

export function routeReceipts(device: TestDevice): void {
  const me = memberOf(device.tab.replicaId);
  device.replica.routeReceipts({
    me,
    ownReplicas: [],
    isAddressing: true,
    withoutInbox: new Set(),
    memberOf,
  });
}

const headOf = ({ replica }: TestDevice): number => replica.exchange.holdings.to(replica.ownLog);

export function markRead(
  reader: TestDevice,
  author: TestDevice,
  document: DocumentId = general,
): void {
  const mark = new Map([[author.tab.replicaId, headOf(author)]]);
  reader.tab.registerStore?.markRead({ kind: "read", document }, mark);
  reader.tick();
}

/** Whether the author knows that the reader has read everything. */
export function hasRead(
  author: TestDevice,
  reader: TestDevice,
  document: DocumentId = general,
): boolean {
  const { board, replicaId } = author.tab;
  return covers(board.readMark(document, reader.tab.replicaId), replicaId, headOf(author));
}
