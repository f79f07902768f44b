/**
 * Keeps each space at the right relay, in the leader tab. Besides the user's own choice:
 *  1. A shared space moves to the relay that its owners announce (the *notice*) once this device
 *     can reach it.
 *  2. A space that is new to this device (`entered` is unset), and names only relays that this page
 *     may not use, stays there until the user says that it has moved. A page cannot tell a relay
 *     that is gone from one that still has the members. Only the personal space, which holds the
 *     user's settings and has no other members, adopts the page's relay unasked.
 *  3. Conversations and guest links move with their parent space. The personal space moves when the
 *     last shared space leaves its relay, to that space's new relay.
 * Nothing else changes a relay: no link does.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import { sameValue } from "../../platform/observable.ts";
import type { RelayOrigin } from "../../transport/address.ts";
import { fetchConnectionReport, isUsable } from "../../transport/relay-reports.ts";
import { preserveChain } from "../core/chain-upload.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { exceedsHello } from "../core/key-record.ts";
import {
  isOwner,
  type MoveNotice,
  readMoveNotice,
  writeMoveNotice,
} from "../relays/move-notice.ts";
import { movedRecord } from "../relays/moved-record.ts";
import { restoreInvites } from "../relays/restore-invites.ts";
import { backoffMs, type Cancel } from "../../platform/scheduler.ts";
import type { LeaderTab } from "./leader-tab.ts";

const retryMs = { first: 1_000, max: 60_000 };
/** A device that lacks some keys never catches up. */
const catchUpMsMax = 10_000;
/** A relay can be upgraded or restored while a device stays online. */
const chainCheckMs = 3_600_000;

export class LeaderRelays {
  readonly #leader: LeaderTab;
  readonly #followers = new Map<SpaceTag, RelayFollower>();

  constructor(leader: LeaderTab) {
    this.#leader = leader;
  }

  /** The announced relay of a space, while this device cannot connect there. */
  movedTo(tag: SpaceTag): RelayOrigin | undefined {
    return this.#followers.get(tag)?.unreachable;
  }

  /** See `SpaceStatus.surelySentTo`. */
  surelySentTo(tag: SpaceTag): number | undefined {
    return this.#followers.get(tag)?.surelySentTo;
  }

  /** The relay that a space waits for, while the user has to say whether it has moved to the page's. */
  elsewhere(tag: SpaceTag): RelayOrigin | undefined {
    return this.#followers.get(tag)?.elsewhere;
  }

  /** Call after any change of a connection. It reads nothing unless there is work. */
  look(): void {
    const cores = new Set(this.#leader.cores.get());
    for (const [tag, follower] of this.#followers) {
      if (cores.has(follower.core)) continue;
      follower.close();
      this.#followers.delete(tag);
    }
    for (const core of cores) {
      const follower = this.#followers.get(core.tag) ?? new RelayFollower(core, this.#leader);
      this.#followers.set(core.tag, follower);
      follower.look();
    }
  }

  close(): void {
    for (const follower of this.#followers.values()) follower.close();
  }
}

type Job = "read notice" | "follow notice" | "follow others" | "check reach" | "invites" | "chain";

class RelayFollower {
  readonly core: SpaceCore;
  unreachable: RelayOrigin | undefined;
  surelySentTo: number | undefined;
  #sentTo = 0;
  /** The relay connection, and whether it may still bring a notice that this device has missed. */
  #catchUp: { readonly session: Session; isOver: boolean } | undefined;
  readonly #leader: LeaderTab;
  readonly #undo: (() => void)[];
  /** Jobs that are running, or waiting for a timer after a failure. */
  readonly #busy = new Map<Job, Cancel | undefined>();
  readonly #failures = new Map<Job, number>();
  readonly #invitesChecked = new WeakSet<Session>();
  /** Where and when this device last made sure that the certificate chain is preserved. */
  #chainChecked: { readonly relay: RelayOrigin; readonly atMs: number } | undefined;
  #notice: MoveNotice | undefined;
  #isNoticeStale = true;
  #isReachChecked = false;
  #outOfReach: readonly RelayOrigin[] | undefined;
  #closed = false;

  constructor(core: SpaceCore, leader: LeaderTab) {
    this.core = core;
    this.#leader = leader;
    const reread = (): void => {
      this.#isNoticeStale = true;
      leader.changed();
    };
    this.#undo = [core.record.subscribe(() => leader.changed())];
    if (core.record.get().kind !== "shared") return;
    this.#undo.push(
      core.membership.subscribe(reread),
      core.onMissed.on(reread),
      core.onApplied.on((entries) => {
        if (entries.some(({ document }) => document === core.documents.settings)) reread();
      }),
    );
  }

  close(): void {
    this.#closed = true;
    for (const undo of this.#undo) undo();
    for (const cancel of this.#busy.values()) cancel?.();
  }

  look(): void {
    const { core } = this;
    const { transport } = this.#leader.network;
    const { kind, relays, within, entered } = core.record.get();
    const former = transport.relayOf(core.tag);
    transport.move(core.tag, relays);
    // What the former relay has stored no longer reaches the members.
    if (former !== undefined && !relays.includes(former))
      core.ownLog.sentUpTo({ sentTo: 0, storedTo: 0 });
    if (transport.stateOf(core.tag).kind === "off") return;
    const isNew = entered === undefined && (within === undefined || kind === "shared");
    if (isNew && !this.#isReachChecked && !relays.includes(core.device.relay)) {
      this.#start("check reach", () => this.#checkReach(relays));
    }
    if (kind === "shared") {
      this.#followNotice();
      this.#doubtAcknowledgements();
      this.#takeGuestsAlong();
      this.#checkInvites();
    } else this.#followOthers();
    if (kind !== "personal") this.#checkChain();
  }

  get #isOutOfReach(): boolean {
    const { relays, entered } = this.core.record.get();
    return entered === undefined && sameValue(relays, this.#outOfReach);
  }

  get elsewhere(): RelayOrigin | undefined {
    const { kind, relays, within } = this.core.record.get();
    const isAnswered = within !== undefined || this.#announced === this.core.device.relay;
    return kind === "shared" && this.#isOutOfReach && !isAnswered ? relays[0] : undefined;
  }

  async #checkReach(relays: readonly RelayOrigin[]): Promise<boolean> {
    const { platform, relay: own } = this.core.device;
    const report = await fetchConnectionReport(platform, own);
    if (typeof report === "string") return false;
    // A relay that this page may use is at worst down, and the other members are still there.
    const isOutOfReach = async (relay: RelayOrigin): Promise<boolean> =>
      !report.relays.includes(relay) &&
      (await fetchConnectionReport(platform, relay)) === "unreachable";
    if ((await Promise.all(relays.map(isOutOfReach))).every(Boolean)) this.#outOfReach = relays;
    if (this.#outOfReach !== undefined && this.core.record.get().kind === "personal") {
      await this.core.changeRecord((record) =>
        record.entered === undefined && sameValue(record.relays, relays)
          ? movedRecord(record, own)
          : record,
      );
    }
    this.#isReachChecked = true;
    return true;
  }

  get #announced(): RelayOrigin | undefined {
    const { relays, removed } = this.core.record.get();
    const applies = this.#notice?.from.some((relay) => relays.includes(relay)) === true;
    return applies && removed === undefined ? this.#notice?.to : undefined;
  }

  #followNotice(): void {
    const { core } = this;
    if (this.#isNoticeStale) this.#start("read notice", () => this.#readNotice());
    const to = this.#announced;
    if (this.unreachable !== to) this.unreachable = undefined;
    if (to === undefined) return;
    this.#start("follow notice", async () => {
      const canFollow = isUsable(await fetchConnectionReport(core.device.platform, to));
      this.unreachable = canFollow ? undefined : to;
      if (!canFollow || this.#announced !== to || this.#isStillSending) return false;
      await core.changeRecord((record) => movedRecord(record, to));
      return true;
    });
  }

  /** A relay that the others have left still acknowledges entries, even before the notice arrives. */
  #doubtAcknowledgements(): void {
    const { core } = this;
    const { transport } = this.#leader.network;
    const session = transport.session(core.tag);
    if (session !== undefined && session !== this.#catchUp?.session) {
      const begun = { session, isOver: false };
      this.#catchUp = begun;
      core.device.scheduler.after(catchUpMsMax, () => {
        begun.isOver ||= session === transport.session(core.tag);
        this.#leader.changed();
      });
    }
    if (this.#catchUp && session && !this.#busy.has("read notice"))
      this.#catchUp.isOver ||= this.#isInSync(session);
    const isInDoubt = this.#announced !== undefined || this.#catchUp?.isOver === false;
    if (!isInDoubt) this.#sentTo = core.sent.get().sentTo;
    // The next connection can acknowledge entries before this runs again.
    this.surelySentTo = isInDoubt || session === undefined ? this.#sentTo : undefined;
  }

  /** Members learn of a move from the old relay, so an owner stays until it has the notice. */
  get #isStillSending(): boolean {
    const { tag, sent, head, mayWrite } = this.core;
    const { kind } = this.#leader.network.transport.stateOf(tag);
    // A socket that the page may not open can stay "connecting".
    const isThere = kind === "connected" || (kind === "connecting" && !this.#isOutOfReach);
    return isThere && mayWrite && sent.get().storedTo < head.get();
  }

  async #readNotice(): Promise<boolean> {
    this.#isNoticeStale = false;
    const notice = await readMoveNotice(this.core).catch((error: unknown) => {
      this.#isNoticeStale = true;
      throw error;
    });
    if (notice?.to !== this.#notice?.to) {
      this.#busy.get("follow notice")?.();
      this.#busy.delete("follow notice");
      this.#failures.delete("follow notice");
    }
    this.#notice = notice;
    return true;
  }

  /** Guests are not in the parent space, so they need a notice of their own. */
  #takeGuestsAlong(): void {
    const { core } = this;
    const { relays: [to] = [], movedFrom = [] } = core.outer?.()?.record.get() ?? {};
    const { relays, left } = core.record.get();
    if (to === undefined || left !== undefined || !core.mayWrite || !isOwner(core, core.me)) return;
    if (this.#isNoticeStale || this.#busy.has("read notice") || this.#announced === to) return;
    if (relays.includes(to) || !relays.some((relay) => movedFrom.includes(relay))) return;
    this.#start("follow others", async () => {
      await writeMoveNotice(core, to);
      // Back off until the notice has been read back.
      return false;
    });
  }

  #followOthers(): void {
    const { core } = this;
    const { kind, relays } = core.record.get();
    const wanted =
      kind === "personal" ? this.#newHome(relays) : core.outer?.()?.record.get().relays;
    if (wanted === undefined || sameValue(wanted, relays)) return;
    this.#start("follow others", async () => {
      await core.changeRecord((record) => ({ ...record, relays: wanted }));
      return true;
    });
  }

  #newHome([home]: readonly RelayOrigin[]): readonly RelayOrigin[] | undefined {
    const spaces = this.#leader.cores
      .get()
      .map(({ record }) => record.get())
      .filter(
        ({ kind, within, removed }) =>
          kind === "shared" && within === undefined && removed === undefined,
      );
    if (home === undefined || spaces.some(({ relays }) => relays.includes(home))) return undefined;
    return spaces.find(({ movedFrom }) => movedFrom?.includes(home))?.relays;
  }

  #checkInvites(): void {
    const { core } = this;
    const { transport } = this.#leader.network;
    const [session, relay] = [transport.session(core.tag), transport.relayOf(core.tag)];
    if (session?.mode !== "write" || relay === undefined) return;
    if (this.#invitesChecked.has(session) || !this.#isInSync(session)) return;
    if (!isOwner(core, core.me) && !core.membership.get().invites.some(({ by }) => by === core.me))
      return void this.#invitesChecked.add(session);
    this.#start("invites", async () => {
      const isDone = await restoreInvites(core, relay, (each) => transport.request(core.tag, each));
      if (isDone) this.#invitesChecked.add(session);
      return isDone;
    });
  }

  #checkChain(): void {
    const { core } = this;
    const { transport } = this.#leader.network;
    const [session, relay] = [transport.session(core.tag), transport.relayOf(core.tag)];
    const [record, atMs] = [core.record.get(), core.device.env.clock.now()];
    if (session?.mode !== "write" || relay === undefined || !core.mayWrite) return;
    if (this.#chainChecked?.relay === relay && atMs < this.#chainChecked.atMs + chainCheckMs)
      return;
    if (!exceedsHello(core.device.suite, record) || !this.#isInSync(session)) return;
    this.#start("chain", async () => {
      const isDone = await preserveChain(core, relay);
      if (isDone) this.#chainChecked = { relay, atMs };
      return isDone;
    });
  }

  /** Runs one of each job at a time. After `false` or an error, the job backs off exponentially. */
  #start(job: Job, run: () => Promise<boolean>): void {
    if (this.#busy.has(job)) return;
    this.#busy.set(job, undefined);

    const release = (): void => {
      this.#busy.delete(job);
      this.#leader.changed();
    };
    const settle = (isDone: boolean, error?: unknown): void => {
      if (this.#closed) return;
      this.core.device.troubles.storage(`relay ${job} ${this.core.tag}`, error);
      const failures = this.#failures.get(job) ?? 0;
      this.#failures.set(job, isDone ? 0 : failures + 1);
      if (isDone) return release();
      const waitMs = backoffMs(retryMs, failures);
      this.#busy.set(job, this.core.device.scheduler.after(waitMs, release));
      this.#leader.changed();
    };
    run().then(settle, (error: unknown) => settle(false, error));
  }

  /** Whether this device has applied everything that the relay has. */
  #isInSync(relay: Session): boolean {
    return this.#leader.spaces.get(relay.tag)?.hasAllOf(relay) === true;
  }
}
