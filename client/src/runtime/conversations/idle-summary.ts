/**
 * Stores the summary of an open conversation whenever it has no work left. The next page load lists
 * the conversation from that summary and leaves it unloaded ("idle").
 */
import { dominates } from "@skein/shared/clock/version-vector.ts";
import { dueRelayErasures, nextExpiryMs } from "@skein/shared/read-models/expiry-queue.ts";
import { readAlreadySentRange } from "@skein/shared/device/unsent-marker.ts";
import { inboxListOf } from "@skein/shared/log/addressed.ts";
import { unsaidSight } from "@skein/shared/space/membership-sight.ts";
import { sameValue } from "../../platform/observable.ts";
import { wronglyDropped } from "./void-removals.ts";
import { DepartedMembers } from "../../engine/members/departed-members.ts";
import { readLast } from "../messages/last-message.ts";
import { IdleContext, isSettled } from "./idle-context.ts";
import { type IdleSummary, putSummary, readBacklog } from "./idle-rows.ts";
import type { PersonalSettings } from "../../engine/core/settings.ts";
import { hasUnsentPushes } from "../push/sender.ts";
import { readNotifiedState } from "../unread/notified-rows.ts";
import type { Space } from "../../engine/space.ts";
import { addWorkSource, namesWhere } from "../../engine/core/pending-work.ts";
import { pendingReadmissions } from "./readmissions.ts";
import { backoffMs, type Cancel } from "../../platform/scheduler.ts";
import { lacksInbox } from "../../engine/core/features.ts";
import { usesInboxes } from "../../engine/core/inbox-use.ts";
import type { LedSpace } from "../../engine/leader/led-space.ts";

interface SummaryOptions {
  readonly space: Space;
  readonly parent: Space;
  readonly led: LedSpace;
  readonly settings: PersonalSettings;
}

/** The delay after the last change. It doubles while work remains. */
const quietMs = { first: 500, max: 60_000 };

/** Returns a function that stops it. */
export function maintainSummary(options: SummaryOptions): () => void {
  const { space, parent, settings, led } = options;
  const { epoch } = led.leader;
  const { core, tag } = space;
  const outside = IdleContext.within(parent, settings);
  const contextNow = (): string =>
    outside.of(tag, core.record.get(), [...core.membership.get().members.keys()]);
  let context = contextNow();
  /** Cancels the latest attempt, and identifies it. */
  let cancel: Cancel | undefined;
  let mayBeStored = true;
  // Later attempts can go on for as long as the device is offline, so they are not pending work.
  let isFirstAttempt = false;

  const store = async (isCurrent: () => boolean): Promise<boolean> => {
    context = contextNow();
    const summary = await summarize(options, context);
    if (!isCurrent() || (summary === undefined && !mayBeStored)) return false;
    const isStored = await putSummary(core.device.kv, epoch, tag, summary);
    mayBeStored = summary !== undefined;
    return isStored && mayBeStored;
  };
  const schedule = (failures: number): void => {
    cancel?.();
    isFirstAttempt = failures === 0;
    const own = core.device.scheduler.after(backoffMs(quietMs, failures), () => {
      // Without a summary the conversation is simply opened, so a failure needs no report.
      void store(() => cancel === own)
        .catch(() => false)
        .then((isDone) => {
          if (cancel === own) isFirstAttempt = false;
          if (!isDone && cancel === own) schedule(failures + 1);
        });
    });
    cancel = own;
  };
  const changed = (): void => schedule(0);
  const cleanups = [
    addWorkSource(core.device, () => ({ pending: namesWhere({ summary: isFirstAttempt }) })),
    ...[core.vector, core.head, core.sent, core.outgoing, core.record, core.registersVersion].map(
      (source) => source.subscribe(changed),
    ),
    space.listing.conversationAlone.subscribe(changed),
    space.chat.news.subscribe(changed),
    core.onErased.on(changed),
    led.services.broadcast.onRegister.on(changed),
    outside.changed.subscribe(() => {
      if (contextNow() !== context) changed();
    }),
  ];
  changed();
  return () => {
    cancel?.();
    cancel = undefined;
    for (const each of cleanups) each();
  };
}

async function summarize(
  options: SummaryOptions,
  context: string,
): Promise<IdleSummary | undefined> {
  const { space, parent, led } = options;
  const { core } = space;
  if (!isIdle(options)) return undefined;
  await space.catalog.untilCurrent();
  const handover = await led.leader.handingOver.handoverOf(parent.core, core);
  const wakeAtMs = await nextWorkMs(options);
  const { last } = await readLast(core, core.documents.general);
  const row = space.listing.conversationAlone.get();
  if (row === undefined || wakeAtMs <= core.device.env.clock.now() || !isIdle(options))
    return undefined;
  const { holdings } = led.replica.exchange;
  const hasInbox =
    usesInboxes(core) && !lacksInbox(core.board.features.get(core.replica)?.items ?? []);
  const filter = hasInbox ? led.replica.inbox.subscription : undefined;
  if (hasInbox && filter === undefined) return undefined;
  return {
    row,
    news: space.chat.news.get(),
    sinceMs: core.record.get().sinceMs,
    lastAtMs: last?.message.atMs ?? 0,
    replica: core.replica,
    digests: { logs: holdings.logDigest(), registers: holdings.registerDigest() },
    inbox: filter && inboxListOf(filter, [...holdings.addressed]),
    members: [...core.membership.get().members.keys()],
    context,
    handover,
    wakeAtMs,
  };
}

function isIdle({ space, parent, led }: SummaryOptions): boolean {
  const { core, tag } = space;
  const { env, privacy } = core.device;
  const sharing = privacy.sharing(tag).get();
  const gone = new DepartedMembers(core, parent.core);
  return (
    led.isIdle &&
    space.reads.isCounted &&
    isSettled(core.record.get()) &&
    sameValue(core.record.get().relays, parent.core.record.get().relays) &&
    parent.ending.get() === undefined &&
    // A conversation with notes must be loaded, because the sidebar lists them.
    space.catalog.tree.get().notes.length === 0 &&
    core.pending === 0 &&
    core.rules.deletions.unfinished.size === 0 &&
    pendingReadmissions(core).size === 0 &&
    core.sent.get().storedTo >= core.head.get() &&
    core.board.profile(core.replica)?.name === core.identity().name &&
    core.board.sharesReads([core.replica]) === sharing?.shares &&
    // A mention quotes text, which no summary may hold. Read positions that the user does not share
    // are stored in another space, so the unread counts could go stale.
    space.chat.news
      .get()
      .every((news) => news.mentions.length === 0 && !news.isMore && sharing.since === 0) &&
    wronglyDropped(core, parent.core).length === 0 &&
    gone.due(env.clock.now()).length === 0 &&
    gone.wakeAtMs() === Infinity &&
    unsaidSight(core.membership.get(), core.vector.get()).length === 0
  );
}

/** When the conversation next has work, according to the database. 0 if it has some now. */
async function nextWorkMs({ space: { core, tag }, led }: SummaryOptions): Promise<number> {
  const { epoch } = led.leader;
  const { kv } = core.device;
  const [{ hasWork, hasLeases }, told, doubt, hasPushes, expiryMs, [left]] = await Promise.all([
    readBacklog(kv, tag),
    readNotifiedState(kv, epoch, tag),
    readAlreadySentRange(kv, tag),
    hasUnsentPushes(core),
    nextExpiryMs(kv, tag),
    dueRelayErasures(kv, tag, Infinity, 1),
  ]);
  // A notification may be on the screen, to be closed when the user returns.
  const isNotifying =
    told === "fenced" || (told !== undefined && !dominates(told.seen, core.vector.get()));
  if (hasWork || hasPushes || isNotifying || doubt !== undefined) return 0;
  const leasesMs = hasLeases ? await led.files.keeper.renewalDueMs() : Infinity;
  return Math.min(expiryMs ?? Infinity, left?.dueMs ?? Infinity, leasesMs);
}
