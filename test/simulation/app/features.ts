/** Every feature and fault that a seed can use. */
import { ageing } from "./actions/ageing.ts";
import { audiences } from "./actions/audiences.ts";
import { calls } from "./actions/calls.ts";
import { catchingUp } from "./actions/catching-up.ts";
import { chat } from "./actions/chat.ts";
import { deletion } from "./actions/deletion.ts";
import { linking, recovery, revocation } from "./actions/devices.ts";
import { discarding } from "./actions/discarding.ts";
import { documents } from "./actions/documents.ts";
import { eventCards } from "./actions/event-cards.ts";
import { eventChanges } from "./actions/event-changes.ts";
import { events } from "./actions/events.ts";
import { eviction } from "./actions/eviction.ts";
import { exporting } from "./actions/export.ts";
import { files } from "./actions/files.ts";
import { guests } from "./actions/guests.ts";
import { labels } from "./actions/labels.ts";
import { listEdits } from "./actions/list-edits.ts";
import { lists } from "./actions/lists.ts";
import { locking } from "./actions/locking.ts";
import { logLimit } from "./actions/log-limit.ts";
import { endingLinks, invites, roles } from "./actions/members.ts";
import { blocking, moderation } from "./actions/moderation.ts";
import { notes } from "./actions/notes.ts";
import { passkeys } from "./actions/passkeys.ts";
import { polls } from "./actions/polls.ts";
import { tasks } from "./actions/tasks.ts";
import { profiles } from "./actions/profiles.ts";
import { reminders } from "./actions/reminders.ts";
import { replacement } from "./actions/replacement.ts";
import { turnover } from "./actions/turnover.ts";
import { watching } from "./actions/watching.ts";
import { crashes, fullDisks, outages, tabs } from "./faults.ts";
import type { Feature } from "./turn.ts";

/** Adding to these changes the steps of the seeds that app.test.ts relies on. */
const baseFeatures: readonly Feature[] = [
  ...[chat, notes, files, audiences, guests, deletion, exporting],
  ...[roles, invites, moderation, blocking, linking, revocation, recovery],
  ...[tabs, outages, crashes, fullDisks],
];

export const baseSeedMax = 300;

const allFeatures: readonly Feature[] = [
  ...baseFeatures,
  profiles,
  // Add new features here.
  polls,
  tasks,
  endingLinks,
  { ...events, ...eventCards, ...eventChanges, ...reminders },
];

/** The fixed seeds up to these keep their steps. */
const withoutCallsSeedMax = 400;
const withoutWatchingSeedMax = 500;
const withoutEvictionSeedMax = 600;
const withoutPasskeysSeedMax = 700;
const withoutReplacementSeedMax = 800;
const withoutCatchingUpSeedMax = 5_000;
const withoutListsSeedMax = 100_000_000;

/** One feature, because edits and moves should meet. */
const listsAndEdits: Feature = { ...lists, ...listEdits };

export function featuresOf(seed: number): readonly Feature[] {
  if (seed <= baseSeedMax) return baseFeatures;
  if (seed <= withoutCallsSeedMax) return allFeatures;
  if (seed <= withoutWatchingSeedMax) return [...allFeatures, calls];
  if (seed <= withoutEvictionSeedMax) return [...allFeatures, calls, watching];
  if (seed <= withoutPasskeysSeedMax) return [...allFeatures, calls, watching, eviction];
  const withPasskeys = [...allFeatures, calls, watching, eviction, passkeys];
  if (seed <= withoutReplacementSeedMax) return withPasskeys;
  if (seed <= withoutCatchingUpSeedMax) return [...withPasskeys, replacement];
  if (seed <= withoutListsSeedMax) return [...withPasskeys, replacement, catchingUp];
  return [...withPasskeys, replacement, catchingUp, listsAndEdits, locking];
}

/** Every long seed uses these. They need many people, or enough entries for a snapshot. */
export const longFeatures: readonly Feature[] = [turnover, ageing, documents, discarding];

export const isLong = (seed: number): boolean => seed > baseSeedMax && seed % 10 === 0;

export const actions: Feature = Object.fromEntries(
  [
    ...allFeatures,
    calls,
    watching,
    eviction,
    passkeys,
    replacement,
    catchingUp,
    listsAndEdits,
    locking,
    ...longFeatures,
    logLimit,
    labels,
  ].flatMap(Object.entries),
);
