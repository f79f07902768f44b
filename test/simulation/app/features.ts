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
import { suggestions } from "./actions/suggestions.ts";
import { turnover } from "./actions/turnover.ts";
import { watching } from "./actions/watching.ts";
import { crashes, fullDisks, outages, tabs } from "./faults.ts";
import type { Feature } from "./turn.ts";

/** A seed uses each of these or not. Actions that should meet are in one feature. */
export const features: readonly Feature[] = [
  ...[chat, notes, files, audiences, guests, deletion, exporting],
  ...[roles, invites, moderation, blocking, linking, revocation, recovery],
  ...[tabs, outages, crashes, fullDisks],
  profiles,
  polls,
  tasks,
  endingLinks,
  { ...events, ...eventCards, ...eventChanges, ...reminders },
  calls,
  watching,
  eviction,
  passkeys,
  replacement,
  catchingUp,
  { ...lists, ...listEdits },
  locking,
  suggestions,
];

/** Every long run uses these. They need many people, or enough entries for a snapshot. */
export const longFeatures: readonly Feature[] = [turnover, ageing, documents, discarding];

export const actions: Feature = Object.fromEntries(
  [...features, ...longFeatures, logLimit, labels].flatMap(Object.entries),
);
