/** A device's direct WebRTC connections: one mesh per space, switched on and off together. */
import type { Suite } from "@skein/shared/crypto/suite.ts";
import type { SpaceAccess } from "@skein/shared/device/link.ts";
import type { Env } from "@skein/shared/env.ts";
import type { ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import type { Signal } from "@skein/shared/protocol/signal.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import type { Sleeper } from "./alarm.ts";
import { PeerMesh, type PeerSpace } from "./peer-mesh.ts";
import type { NewPeerSocket } from "./peer-socket.ts";

/** The connection limit in spaces that others added this device to. Browsers allow about 500. */
export const unaskedMax = 100;

export interface PeerTransportOptions {
  readonly env: Env;
  readonly suite: Suite;
  /** Undefined if the browser lacks WebRTC. */
  readonly newSocket: NewPeerSocket | undefined;
  readonly servers: () => readonly string[];
  readonly durable: boolean;
  readonly on: boolean;
  readonly onChanged: () => void;
  readonly onBug: (error: unknown) => void;
}

export class PeerTransport implements Sleeper {
  readonly #options: PeerTransportOptions;
  readonly #effects: Effects;
  readonly #spaces = new Map<SpaceTag, PeerSpace>();
  readonly #meshes = new Map<SpaceTag, PeerMesh>();
  #on: boolean;
  #closed = false;

  constructor(options: PeerTransportOptions) {
    this.#options = options;
    this.#effects = new Effects(options.onBug);
    this.#on = options.on;
  }

  add(space: PeerSpace): void {
    if (this.#closed) return;
    this.#spaces.set(space.access.tag, space);
    this.#open(space);
  }

  /** Sets the access keys for new connections. Existing ones are replaced if the role changed. */
  renewAccess(access: SpaceAccess): void {
    const space = this.#spaces.get(access.tag);
    if (space === undefined) return;
    space.access = access;
    this.#options.onChanged();
  }

  remove(tag: SpaceTag): void {
    this.#spaces.delete(tag);
    this.#meshes.get(tag)?.close(codes.closed, "the space is left");
    this.#meshes.delete(tag);
  }

  /** Off while the user works offline or through relays only. */
  setOn(on: boolean): void {
    if (this.#on === on || this.#closed) return;
    this.#on = on;
    if (on) for (const space of this.#spaces.values()) this.#open(space);
    else this.#closeMeshes("direct connections are switched off");
    this.#options.onChanged();
  }

  mesh(tag: SpaceTag): PeerMesh | undefined {
    return this.#meshes.get(tag);
  }

  hear(tag: SpaceTag, from: ReplicaId, signal: Signal): void {
    this.#meshes.get(tag)?.hear(from, signal);
  }

  /** Renews all paths, after a network change or at the user's request. */
  renew(): void {
    for (const mesh of this.#meshes.values()) mesh.renew();
  }

  /** Re-evaluates each mesh's neighbours. Call it when presence may have changed. */
  look(): void {
    for (const mesh of this.#meshes.values()) mesh.look();
  }

  wakeAtMs(): number {
    return Math.min(...[...this.#meshes.values()].map((mesh) => mesh.wakeAtMs()));
  }

  tick(): void {
    for (const mesh of [...this.#meshes.values()]) mesh.tick();
  }

  close(): void {
    if (this.#closed) return;
    this.#closeMeshes("");
    this.#closed = true;
    this.#effects.close();
    this.#spaces.clear();
  }

  #closeMeshes(detail: string): void {
    for (const mesh of this.#meshes.values()) mesh.close(codes.closed, detail);
    this.#meshes.clear();
  }

  #open(space: PeerSpace): void {
    const { env, suite, newSocket, servers, durable, onChanged } = this.#options;
    if (!this.#on || newSocket === undefined || this.#meshes.has(space.access.tag)) return;
    const effects = this.#effects;
    const hasRoom = () => space.access.isUnasked !== true || this.#unasked < unaskedMax;
    this.#meshes.set(
      space.access.tag,
      new PeerMesh({ env, suite, effects, space, durable, newSocket, servers, onChanged, hasRoom }),
    );
  }

  /** The number of connections in spaces that others added this device to. */
  get #unasked(): number {
    let count = 0;
    for (const [tag, { size }] of this.#meshes) {
      if (this.#spaces.get(tag)?.access.isUnasked === true) count += size;
    }
    return count;
  }
}
