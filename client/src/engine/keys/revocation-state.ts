/**
 * Tracks, for display, whether one space has rotated its keys to exclude each revoked device, and
 * whom that waits for.
 */
import type { DeviceId, MemberId } from "@skein/shared/id/id.ts";
import { devicesToDeny, protectionFrom } from "@skein/shared/space/denials.ts";
import type { Epoch, Epochs } from "@skein/shared/space/epochs.ts";
import type { RevokedDevice } from "@skein/shared/space/membership.ts";
import { isRevokedDevice } from "@skein/shared/space/membership-revocation.ts";
import { Cell, derived, type Observable } from "../../platform/observable.ts";
import type { RevocationState, SpaceRevocation } from "../api/revocation.ts";
import { hashOf } from "../core/key-record.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { kindOf } from "../core/space-kind.ts";
import { readEpochs } from "./key-change.ts";
import { hasVoidRecipient } from "./revocation-plan.ts";

const readAfterMs = 20;
const watches = new WeakMap<SpaceCore, RevocationWatch>();

export class RevocationWatch {
  readonly changed: Observable<unknown>;
  readonly #core: SpaceCore;
  /** The key rotations in the log. Read only once the space has a revocation. */
  readonly #epochs = new Cell<Epochs | undefined>(undefined);

  /** Returns the space's single watch, which lives as long as `core`. */
  static of(core: SpaceCore): RevocationWatch {
    const watch = watches.get(core) ?? new RevocationWatch(core);
    watches.set(core, watch);
    return watch;
  }

  private constructor(core: SpaceCore) {
    const { membership, record, sent, device, tag } = core;
    // Members' names come from the enclosing space.
    const outer = core.outer?.() ?? core;
    this.#core = core;
    this.changed = derived(
      [membership, record, sent, outer.membership, outer.registersVersion, this.#epochs],
      () => ({}),
    );
    const report = (error?: unknown): void => device.troubles.storage(`epochs ${tag}`, error);
    const read = device.scheduler.coalesce(readAfterMs, () =>
      readEpochs(core)
        .then((epochs) => this.#epochs.set(epochs))
        .then(report, report),
    );
    const refresh = (): void => {
      if (devicesToDeny(membership.get()).length > 0) read.request();
    };
    membership.subscribe(refresh);
    core.onMissed.on(refresh);
    core.onApplied.on((entries) => {
      if (entries.some(({ document }) => document === core.documents.membership)) refresh();
    });
    refresh();
  }

  /** Whether the user is still a member, so that this device learns of rotations. */
  get isActive(): boolean {
    const { left, removed } = this.#core.record.get();
    return removed === undefined && (left === undefined || left === "putting away");
  }

  /** Whether restoring the removed user's access would give this device of theirs the keys too. */
  awaitsReadmission(device: DeviceId): boolean {
    const { record, membership, me } = this.#core;
    const { left, removed } = record.get();
    if (kindOf(this.#core) !== "workspace" || left !== undefined) return false;
    return removed !== undefined && !isRevokedDevice(membership.get(), me, device);
  }

  /** False if the space was created after that revocation. */
  isAffectedBy(device: DeviceId): boolean {
    const revoked = devicesToDeny(this.#core.membership.get()).find((one) => one.device === device);
    return revoked === undefined || this.#isAffectedBy(revoked);
  }

  ofOwn(device: DeviceId): RevocationState {
    if (this.awaitsReadmission(device)) return { state: "removed", waitsFor: [] };
    const { membership, me, log, sent } = this.#core;
    const revoked = devicesToDeny(membership.get()).find(
      (each) => each.member === me && each.device === device,
    );
    const { replica, seq = 0 } = revoked?.since.id ?? {};
    const isUnsent = replica === log && seq > sent.get().sentTo;
    if (revoked?.isConfirmed !== true || isUnsent || this.#epochs.get() === undefined) {
      return { state: "sending", waitsFor: [] };
    }
    return this.#stateOf([revoked]);
  }

  ofAll(): SpaceRevocation | undefined {
    const core = this.#core;
    const revoked = devicesToDeny(core.membership.get()).filter((one) => this.#isAffectedBy(one));
    if (revoked.length === 0 || !this.isActive || this.#epochs.get() === undefined)
      return undefined;
    const pending = revoked.filter((each) => this.#stateOf([each]).state !== "done");
    const members = new Set(pending.map(({ member }) => member));
    return { ...this.#stateOf(revoked), of: Array.from(members, (id) => core.nameOf(id)) };
  }

  #isAffectedBy(revoked: RevokedDevice): boolean {
    const first = this.#epochs.get()?.all.find(({ n }) => n === 0);
    return protectionFrom(this.#core.membership.get(), first, revoked) !== "final";
  }

  get #newest(): Epoch | undefined {
    const { device, record } = this.#core;
    return this.#epochs.get()?.get(hashOf(device.suite, record.get().certificates.at(-1)));
  }

  #stateOf(revoked: readonly RevokedDevice[]): RevocationState {
    const core = this.#core;
    const [membership, epoch] = [core.membership.get(), this.#newest];
    const waiting = (
      state: RevocationState["state"],
      ids: readonly MemberId[] = [],
    ): RevocationState => ({
      state,
      waitsFor: ids.map((id) => ({ id, name: core.nameOf(id) })),
    });
    const isRotated =
      revoked.every((each) => protectionFrom(membership, epoch, each) === "final") &&
      !hasVoidRecipient(membership, epoch);
    if (isRotated) return waiting(core.record.get().ahead === undefined ? "done" : "sending");
    const owners = [...membership.members.values()].flatMap(({ id, role, hasLeft }) =>
      role === "owner" && !hasLeft ? [id] : [],
    );
    return owners.includes(core.me) ? waiting("sending") : waiting("owner", owners);
  }
}
