/**
 * Publishes revocations of lost or stolen devices in one space. The user's own come from their
 * personal settings. An owner's device also copies those of the enclosing space, and those of
 * read-only members, who have no log. The work is derived from stored state, so it survives
 * restarts.
 */
import type { Session } from "@skein/shared/sync/session.ts";
import type { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import type { Replica } from "@skein/shared/replica.ts";
import {
  encodeMembershipOperation,
  type MembershipOperation,
} from "@skein/shared/space/membership-operation.ts";
import { isRevokedLog, revokedDevices } from "@skein/shared/space/membership-revocation.ts";
import { revocationOperations } from "@skein/shared/space/revoking.ts";
import type { RevokedDevice } from "@skein/shared/space/membership.ts";
import { derived, nested, type Observable } from "../../platform/observable.ts";
import { hostsGuests } from "../core/space-kind.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { changeAgainMs, never, soonMs } from "./key-options.ts";
import type { PersonalSettings } from "../core/settings.ts";
import { OwnRevocations } from "../devices/own-revocations.ts";

interface DeliveryOptions {
  readonly core: SpaceCore;
  readonly parent: SpaceCore | undefined;
  readonly registerStore: OwnRegisterStore;
  readonly replica: Replica;
  /** Whether `core` has taken in all that the replica has applied. */
  readonly isCurrent: () => boolean;
  /** Whether all valid entries of that relay or peer are applied here. */
  readonly hasAllOf: (session: Session) => boolean;
  readonly onDue: () => void;
}

/** Connected time allowed for catching up. A thief who keeps writing could otherwise prevent it forever. */
const catchUpMs = 10 * 60_000;
/** A hidden tab's timers run once a minute. During a longer pause the device slept. */
const stepMsMax = 60_000;

export class RevocationDelivery {
  readonly #options: DeliveryOptions;
  readonly #undo: (() => void)[];
  #own: Observable<OwnRevocations | undefined> | undefined;
  #dueAtMs = never;
  #waitedMs = 0;
  #isWriting = false;

  constructor(options: DeliveryOptions) {
    const { core, parent = core } = options;
    this.#options = options;
    this.#undo = [...new Set([core.membership, parent.membership, core.record])].map((source) =>
      source.subscribe(() => this.#check()),
    );
  }

  start(personal: Observable<PersonalSettings | undefined>): void {
    this.#own = derived([personal], (settings) => settings && new OwnRevocations(settings));
    this.#undo.push(nested(this.#own, (own) => own?.changed).subscribe(() => this.#check()));
    this.#check();
  }

  wakeAtMs(): number {
    return this.#dueAtMs;
  }

  tick(hasReadAll: () => boolean): void {
    const { device, tag } = this.#options.core;
    const nowMs = device.env.clock.now();
    if (nowMs < this.#dueAtMs) return;
    const [next] = this.#unpublished();
    const isAtRelay = [...this.#options.replica.exchange.sessions].some(
      ({ withRelay }) => withRelay,
    );
    if (next === undefined) this.#waitedMs = 0;
    else if (isAtRelay) this.#waitedMs += Math.min(nowMs - this.#dueAtMs + soonMs, stepMsMax);
    this.#dueAtMs = next === undefined ? never : nowMs + soonMs;
    if (next === undefined || this.#isWriting) return;
    // Catch up first: a revocation invalidates those of the device's invites and role grants that
    // its publisher has not applied.
    if (this.#waitedMs < catchUpMs && !(this.#isInSync && hasReadAll())) return;
    this.#isWriting = true;
    const report = (error?: unknown): void => {
      this.#isWriting = false;
      device.troubles.storage(`revocation ${tag}`, error);
    };
    device.scheduler.track("revoking a device", this.#publish(next)).then(() => report(), report);
  }

  close(): void {
    for (const undo of this.#undo) undo();
  }

  get #isInSync(): boolean {
    const { core, replica, isCurrent, hasAllOf } = this.#options;
    const sessions = [...replica.exchange.sessions];
    const relays = sessions.filter(({ withRelay }) => withRelay);
    // A demoted member can hold entries that no relay accepts, so their logs never become equal.
    const isEqual = (relays.length > 0 ? relays : sessions).some((session) =>
      core.mayWrite ? session.equal : hasAllOf(session),
    );
    return isEqual && replica.isAtRest && isCurrent();
  }

  #check(): void {
    const { core, onDue } = this.#options;
    if (this.#dueAtMs !== never || this.#unpublished().length === 0) return;
    this.#dueAtMs = core.device.env.clock.now();
    onDue();
  }

  #unpublished(): readonly RevokedDevice[] {
    const { core, parent } = this.#options;
    const membership = core.membership.get();
    const { kind, left, removed } = core.record.get();
    const me = membership.members.get(core.me);
    const isIn = me?.replicas.some(({ replica }) => replica === core.replica) === true;
    if (!isIn || kind === "personal" || removed !== undefined || left === "leaving") return [];
    const outer = parent?.membership.get() ?? {};
    if (parent !== undefined && isRevokedLog(outer, parent.replica)) return [];
    const here = revokedDevices(membership);
    const published = ({ member, device }: RevokedDevice): RevokedDevice | undefined =>
      here.find((each) => each.member === member && each.device === device);
    const own = (this.#own?.get()?.concerning(core) ?? []).filter(
      (each) => published(each)?.isConfirmed !== true,
    );
    if (me.role !== "owner" || me.hasLeft || !core.mayWrite) return own;
    // Guests are not handed keys through the parent space, so only a device that joined has them.
    const inherited = revokedDevices(outer).filter(
      ({ member, device }) =>
        !hostsGuests(core) ||
        membership.members.get(member)?.replicas.some((each) => each.device === device),
    );
    const copies = [...here, ...inherited].filter(
      (each) =>
        each.member !== core.me &&
        membership.members.get(each.member)?.hasLeft === false &&
        published(each)?.isLogged !== true,
    );
    return [...own, ...copies];
  }

  async #publish(revoked: RevokedDevice): Promise<void> {
    const { core } = this.#options;
    const own = this.#own?.get();
    await own?.ready;
    const disowned = await own?.disowned(revoked.device);
    const operations = revocationOperations(
      revoked,
      core.membership.get(),
      core.vector.get(),
      ({ entry }) => revoked.member === core.me && disowned?.has(entry) !== true,
    );
    if (!core.mayWrite) return this.#publishAsReader(operations);
    const written = await Promise.all(operations.map((each) => core.appendMembership(each)));
    await core.untilApplied(Math.max(...written.map(({ head }) => head.to)), changeAgainMs);
  }

  #publishAsReader(revocations: readonly MembershipOperation[]): void {
    const { registerStore, onDue } = this.#options;
    const { introduction } = registerStore;
    if (introduction === undefined) return;
    const { operations } = introduction;
    const added = revocations
      .map(encodeMembershipOperation)
      .filter(({ payload }) => !operations.some((each) => equalBytes(each.payload, payload)));
    if (added.length === 0) return;
    registerStore.introduce({ ...introduction, operations: [...operations, ...added] });
    onDue();
  }
}
