/**
 * A device's report of its connections, sent on request so that users can see the network
 * (docs/protocol.md section 6.4). It is unverified and only for display.
 */
import type { Reader } from "../bytes/reader.ts";
import type { Writer } from "../bytes/writer.ts";
import { bytesOfId, idBytes, replicaId, type ReplicaId } from "../id/id.ts";

export interface Connections {
  /**
   * The number of entry frames exchanged with the relay since connecting, in both directions.
   * Undefined if there is no relay.
   */
  readonly relay: number | undefined;
  readonly peers: readonly PeerConnection[];
}

/** A direct connection to another device. */
export interface PeerConnection {
  readonly replica: ReplicaId;
  /** The number of entry frames exchanged, in both directions. */
  readonly passed: number;
}

/** A device has at most twelve neighbours. */
export const connectionsMax = 16;

/** Omits the peers beyond `connectionsMax`. */
export function writeConnections(writer: Writer, { relay, peers }: Connections): void {
  writer.varint(relay === undefined ? 0 : relay + 1);
  writer.list(peers.slice(0, connectionsMax), (to, { replica, passed }) =>
    to.raw(bytesOfId(replica)).varint(passed),
  );
}

export function readConnections(reader: Reader): Connections {
  const relay = reader.varint();
  const peers = reader.list(connectionsMax, (from) => {
    const replica = replicaId(from.raw(idBytes.replica));
    return { replica, passed: from.varint() };
  });
  return { relay: relay === 0 ? undefined : relay - 1, peers };
}
