/** Devices of one space, connected by the production mesh over in-memory channels. */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { documentId, type MemberId, type ReplicaId } from "@skein/shared/id/id.ts";
import { decodeSignal, encodeSignal, type Signal } from "@skein/shared/protocol/signal.ts";
import type { WrittenEntry } from "@skein/shared/device/writer.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import { PeerMesh } from "@skein/client/transport/peer-mesh.ts";
import { PeerHub } from "./peer-hub.ts";
import { type Peer, PeerWorld } from "./peer-world.ts";

const general = documentId(new Uint8Array(8).fill(1));

/** Writes an entry with the given text. */
export const write = ({ tab }: Member, text: string): Promise<WrittenEntry> =>
  tab.writer.append(general, () => [{ kind: 0x7f, payload: new TextEncoder().encode(text) }]);

export interface Member extends Peer {
  readonly mesh: PeerMesh;
  present: boolean;
}

export interface Said {
  readonly from: ReplicaId;
  readonly to: ReplicaId;
  readonly signal: Signal;
}

export class MeshRoom {
  readonly world = new PeerWorld();
  readonly hub = new PeerHub();
  readonly members = new Map<ReplicaId, Member>();
  readonly said: Said[] = [];
  /** Without a relay, signalling messages are not forwarded here. */
  hasRelay = true;
  /** Maps a device to its member. By default, each device belongs to a different member. */
  memberOf: (replica: ReplicaId) => MemberId | undefined = () => undefined;

  static async of(count: number): Promise<MeshRoom> {
    const room = new MeshRoom();
    const space = await room.world.newSpace();
    for (let index = 0; index < count; index++) room.#enter(await room.world.peer(space));
    return room;
  }

  get all(): Member[] {
    return [...this.members.values()].sort((a, b) => (a.tab.replicaId < b.tab.replicaId ? -1 : 1));
  }

  get sizes(): number[] {
    return this.all.map(({ mesh }) => [...mesh.links()].length);
  }

  deliver({ from, to, signal }: Said): void {
    const heard = decodeSignal(encodeSignal(signal));
    if (isMalformed(heard)) throw heard;
    const member = this.members.get(to);
    if (member?.present === true) member.mesh.hear(from, heard);
  }

  #enter(peer: Peer): void {
    const { world, hub } = this;
    const from = peer.tab.replicaId;
    const mesh = new PeerMesh({
      env: world.env,
      suite: world.suite,
      effects: new Effects((error) => world.bugs.push(error)),
      space: {
        access: peer.access,
        present: () => this.all.flatMap(({ present, tab }) => (present ? [tab.replicaId] : [])),
        memberOf: (replica) => this.memberOf(replica),
        hasRelay: () => this.hasRelay,
        sendEphemeral: (to, signal) => {
          const said = { from, to, signal };
          this.said.push(said);
          if (this.hasRelay) setImmediate(() => this.deliver(said));
        },
        onOpen: () => {},
      },
      durable: true,
      newSocket: hub.newSocket,
      servers: () => [],
      onChanged: () => {},
    });
    this.members.set(from, { ...peer, mesh, present: true });
    world.onTick(() => mesh.tick());
  }
}
