/** Every feature and fault that a seed can use. Adding one changes the steps of all seeds. */
import { audiences } from "./actions/audiences.ts";
import { chat } from "./actions/chat.ts";
import { deletion } from "./actions/deletion.ts";
import { linking, recovery, revocation } from "./actions/devices.ts";
import { exporting } from "./actions/export.ts";
import { files } from "./actions/files.ts";
import { guests } from "./actions/guests.ts";
import { invites, roles } from "./actions/members.ts";
import { blocking, moderation } from "./actions/moderation.ts";
import { notes } from "./actions/notes.ts";
import { crashes, fullDisks, outages, tabs } from "./faults.ts";
import type { Feature } from "./turn.ts";

export const features: readonly Feature[] = [
  ...[chat, notes, files, audiences, guests, deletion, exporting],
  ...[roles, invites, moderation, blocking, linking, revocation, recovery],
  ...[tabs, outages, crashes, fullDisks],
];

export const actions: Feature = Object.fromEntries(features.flatMap(Object.entries));
