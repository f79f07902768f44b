/**
 * In the leader tab, runs a job for each of the user's guest links, which syncs the guests' copy of
 * the note, and for each note that they moved to another space, which forwards later edits of the
 * original and has it erased.
 */
import { guestNoteId } from "../../model/note/derived-ids.ts";
import { Cell, derived, each, type Observable } from "../../platform/observable.ts";
import { hostsGuests } from "../../engine/core/space-kind.ts";
import type { LeaderStatus } from "../../engine/core/status.ts";
import { startCopyJob, hasSentAll } from "./copy-job.ts";
import { closeLink, dismissGuests, endExposedInvites } from "./guest-links.ts";
import { loadCopying } from "./load-copying.ts";
import { LostRights } from "./lost-rights.ts";
import { findOriginal, type NoteRef, parentOf } from "./note-ref.ts";
import type { Space } from "../../engine/space.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import {
  type LinkRecord,
  type MoveRecord,
  readCloser,
  readRecords,
  recordLink,
  type Records,
} from "./records.ts";
import { watchDocument } from "../../engine/core/watch-document.ts";
import { watchListOf } from "../api/watch-list.ts";
import { dismissRemovedMembers } from "./removed-guests.ts";
import type { CoalescedTask } from "../../platform/scheduler.ts";
import type { Engine } from "../../engine/engine.ts";

type Stop = () => void;

const updateAfterMs = 50;
/** How long a trashed note's links are only paused, so that restoring it keeps them. */
const undoMs = 60_000;

export class LeaderCopies {
  readonly #held: OpenSpaces;
  readonly #status: Observable<LeaderStatus>;
  readonly #update: CoalescedTask;
  readonly #records = new WeakMap<Space, Promise<Records>>();
  readonly #running = new Map<string, Stop>();
  readonly #stop: Stop;
  #hasMoves = false;
  #isClosed = false;

  constructor({ device, held, link }: Engine) {
    this.#held = held;
    this.#status = link.status;
    const report = (error?: unknown): void => {
      if (!this.#isClosed) device.troubles.storage("shared notes", error);
    };
    this.#update = device.scheduler.coalesce(
      updateAfterMs,
      () => this.#reconcile().then(report, report),
      "copying notes",
    );
    this.#stop = held.all.subscribe(() => this.#update.request());
    this.#update.request();
  }

  close(): void {
    this.#isClosed = true;
    this.#stop();
    for (const stop of this.#running.values()) stop();
  }

  async #reconcile(): Promise<void> {
    const wanted = new Set<string>();
    const ensure = (key: string, start: () => Stop): void => {
      wanted.add(key);
      if (!this.#isClosed && !this.#running.has(key)) this.#running.set(key, start());
    };
    const spaces = this.#held.all.get();
    for (const space of spaces) {
      const { replica, record } = space.core;
      const stopped = derived([record], ({ stoppedRooms }) => stoppedRooms?.length ?? 0);
      ensure(`rooms ${replica}`, () => stopped.subscribe(() => this.#update.request()));
      if (stopped.get() > 0)
        ensure(`rooms ${replica} ${stopped.get()}`, () => this.#emptyRooms(space));
    }
    const unrecorded = new Set(spaces.filter(({ core }) => hostsGuests(core)));
    // Every move and link involves a space inside another (`within`), so without one there is
    // nothing to read.
    for (const space of spaces.some(({ within }) => within) ? spaces : []) {
      const { core } = space;
      if (this.#isClosed || hostsGuests(core)) continue;
      ensure(core.replica, () => this.#watch(space));
      const { moves, links } = await this.#recordsOf(space);
      for (const move of moves.filter(({ by }) => by === core.me)) {
        this.#hasMoves = true;
        const from = findOriginal(this.#held, space, move.original);
        if (from === undefined) continue;
        ensure([core.replica, from.space.core.replica, move.note, move.copied.size].join(), () =>
          this.#forward(from, space, move),
        );
      }
      for (const link of links) {
        const target = spaces.find(({ tag }) => tag === link.space);
        if (!target || !hostsGuests(target.core) || target.within !== (space.within ?? space.tag))
          continue;
        unrecorded.delete(target);
        // A grant names the note and role of a link. Ignore grants by other members: only this user
        // chooses what their guests receive.
        const grant = link.by === core.me ? link.grant : undefined;
        ensure([core.replica, target.core.replica, grant?.note].join(), () =>
          this.#serve(space, target, { ...link, grant }),
        );
      }
    }
    for (const target of unrecorded) {
      const parent = spaces.find(({ tag }) => tag === target.within);
      if (parent === undefined) continue;
      ensure(`unrecorded ${parent.core.replica} ${target.core.replica}`, () =>
        this.#dismissIfRemoved(parent, target),
      );
    }
    for (const [key, stop] of this.#running) {
      if (!wanted.has(key) && this.#running.delete(key)) stop();
    }
  }

  #recordsOf(space: Space): Promise<Records> {
    const reading = this.#records.get(space) ?? readRecords(space.core);
    this.#records.set(space, reading);
    reading.catch(() => this.#records.delete(space));
    return reading;
  }

  #watch(space: Space): Stop {
    this.#records.delete(space);
    const stops = [
      watchDocument(space.core, space.core.documents.settings, () => {
        this.#records.delete(space);
        this.#update.request();
      }),
      space.catalog.changed.subscribe(() => this.#hasMoves && this.#update.request()),
    ];
    return () => stops.forEach((stop) => stop());
  }

  #forward(from: NoteRef, target: Space, move: MoveRecord): Stop {
    // The note can move on to an audience that does not exist yet.
    const deletions = each(this.#held.all, ({ core }) => core.rules.deletions.byNote);
    let unsent: Space | undefined;
    return startCopyJob({
      status: this.#status,
      source: from.space,
      target,
      watch: (onChange) => [
        watchDocument(from.space.core, from.note, onChange),
        listingOf(from).subscribe(onChange),
        listingOf({ space: target, note: move.note }).subscribe(onChange),
        from.space.core.rules.deletions.moves.subscribe(onChange),
        deletions.subscribe(onChange),
        this.#status.subscribe(() => unsent !== undefined && hasSentAll(unsent) && onChange()),
      ],
      run: async () => {
        const loaded = await loadCopying().catch(() => undefined);
        if (loaded === undefined) return false;
        unsent = await loaded.retireOriginal(this.#held, from, target, move);
        return unsent === undefined || "poll";
      },
    });
  }

  #emptyRooms(space: Space): Stop {
    return startCopyJob({
      status: this.#status,
      source: space,
      target: space,
      isClaimed: () => true,
      watch: () => [],
      run: async () => (await loadCopying()).emptyStoppedRooms(this.#held, space),
    });
  }

  /**
   * A removed member's new device cannot read the record of their link, but must still end it. The
   * copy stays, so that a device with the record can save the guests' work.
   */
  #dismissIfRemoved(parent: Space, target: Space): Stop {
    const lost = new LostRights();
    return startCopyJob({
      status: this.#status,
      source: parent,
      target,
      watch: (onChange) => [
        parent.isRemoved.subscribe(onChange),
        target.core.membership.subscribe(onChange),
      ],
      run: async () => {
        const isHosted = target.core.record.get().left === undefined && target.core.mayWrite;
        const rights = lost.judge(isHosted && parent.isRemoved.get() ? [parent] : []);
        if (rights === "lost") await dismissGuests(target);
        return rights !== "in doubt" || "poll";
      },
    });
  }

  #serve(space: Space, target: Space, { grant }: LinkRecord): Stop {
    const parent = parentOf(this.#held, space);
    /** When this tab first saw the note in the trash. The clock of whoever trashed it may be wrong. */
    let trashedAtMs: number | undefined;
    const lost = new LostRights();
    const isCloser = new Cell(false);
    const readClaim = (): void => {
      // The job reports a database that cannot be read.
      readCloser(target.core).then(
        (closer) => isCloser.set(closer?.isThisDevice === true),
        () => {},
      );
    };
    readClaim();
    return startCopyJob({
      status: this.#status,
      source: space,
      target,
      isClaimed: () => isCloser.get(),
      watch: (onChange) => [
        watchDocument(target.core, target.core.documents.settings, readClaim),
        watchDocument(target.core, target.core.documents.membership, onChange),
        isCloser.subscribe(onChange),
        ...[space, parent, target].map(({ core }) => core.record.subscribe(onChange)),
        ...(grant === undefined
          ? [
              // Closing the link waits for these conditions. The retry timer could fire too late
              // for a host who is leaving.
              target.core.vector.subscribe(onChange),
              derived(
                [target.sync],
                ({ network, coming }) => network.kind === "connected" && coming === 0,
              ).subscribe(onChange),
            ]
          : [
              ...[space, parent].map(({ core }) => core.membership.subscribe(onChange)),
              watchDocument(space.core, grant.note, onChange),
              watchListOf(space, grant.note, onChange),
              watchDocument(target.core, guestNoteId(target.tag), onChange),
              listingOf({ space, note: grant.note }).subscribe(onChange),
            ]),
      ],
      run: async () => {
        if (target.core.record.get().left !== undefined || !target.core.mayWrite) return true;
        const rights = lost.judge([
          ...(space.core.mayWrite ? [] : [space]),
          ...(parent.isRemoved.get() ? [parent] : []),
        ]);
        if (grant === undefined || (rights === "lost" && !space.core.mayWrite))
          return closeLink(this.#held, space, target);
        await endExposedInvites(space, target);
        await dismissRemovedMembers([space, parent], target);
        if (rights === "in doubt") return "poll";
        await space.catalog.catchUp();
        const tree = space.catalog.tree.get();
        const nowMs = space.core.device.env.clock.now();
        trashedAtMs = tree.is("trashed", grant.note) ? (trashedAtMs ?? nowMs) : undefined;
        if (
          nowMs - (trashedAtMs ?? nowMs) >= undoMs ||
          space.catalog.deleted.get().has(grant.note) ||
          rights === "lost"
        ) {
          await recordLink(space.core, target.tag, undefined);
          return true;
        }
        if (trashedAtMs !== undefined) return "poll";
        const { syncGuestCopy } = await loadCopying();
        // A revocation can have arrived together with the edit.
        const { links } = await this.#recordsOf(space);
        const isLive = links.some((link) => link.space === target.tag && link.grant !== undefined);
        if (!isLive || tree.get(grant.note) === undefined) return true;
        return syncGuestCopy({ space, note: grant.note }, target, grant.role);
      },
    });
  }
}

/** Changes when the note is listed, renamed, locked, trashed, restored or deleted, or gets a row. */
const listingOf = ({ space, note }: NoteRef): Observable<string> =>
  derived(
    [space.catalog.tree],
    (tree) =>
      `${tree.is("trashed", note)} ${tree.is("locked", note)} ${tree.childrenOf(note).length} ${tree.get(note)?.title}`,
  );
