/** The features of a program and of the app. `skein/browser` has its own list. */
import type { Feature } from "../engine/feature.ts";
import { audiencesFeature } from "./audiences/feature.ts";
import { backfillFeature } from "./backfill/feature.ts";
import { backupFeature } from "./backup/feature.ts";
import { callsFeature } from "./calls/feature.ts";
import { catalogFeature } from "./catalog/feature.ts";
import { chatFeature } from "./chat/feature.ts";
import { commentsFeature } from "./comments/feature.ts";
import { comparisonFeature } from "./comparison/feature.ts";
import { conversationsFeature } from "./conversations/feature.ts";
import { departureFeature } from "./departure/feature.ts";
import { devicesFeature } from "./devices/feature.ts";
import { erasureFeature } from "./erasure/feature.ts";
import { eventCorrectionsFeature, eventsFeature } from "./events/feature.ts";
import { exportingFeature } from "./export/feature.ts";
import { filesFeature } from "./files/feature.ts";
import { historyFeature } from "./history/feature.ts";
import { importingFeature } from "./import/feature.ts";
import { joiningFeature } from "./joining/feature.ts";
import { listsFeature } from "./lists/feature.ts";
import { mentionsFeature } from "./mentions/feature.ts";
import { messagesFeature } from "./messages/feature.ts";
import { moderationFeature } from "./moderation/feature.ts";
import { notesFeature } from "./notes/feature.ts";
import { notificationsFeature } from "./notifications/feature.ts";
import { outboxFeature } from "./outbox/feature.ts";
import { peopleFeature } from "./people/feature.ts";
import { profilesFeature } from "./profiles/feature.ts";
import { pushFeature } from "./push/feature.ts";
import { remindersFeature } from "./reminders/feature.ts";
import { rulesFeature } from "./rules/feature.ts";
import { searchFeature } from "./search/feature.ts";
import { tasksFeature } from "./tasks/feature.ts";
import { unreadFeature } from "./unread/feature.ts";

/** The Node SDK, the commands and the headless peer. */
export const programFeatures: readonly Feature[] = [
  rulesFeature,
  messagesFeature,
  unreadFeature,
  catalogFeature,
  comparisonFeature,
  backfillFeature,
  filesFeature,
  notesFeature,
  commentsFeature,
  historyFeature,
  mentionsFeature,
  tasksFeature,
  eventsFeature,
  listsFeature,
  conversationsFeature,
  chatFeature,
  outboxFeature,
  searchFeature,
  moderationFeature,
  erasureFeature,
  peopleFeature,
  joiningFeature,
  devicesFeature,
  backupFeature,
  exportingFeature,
  importingFeature,
  audiencesFeature,
  departureFeature,
  profilesFeature,
  pushFeature,
];

export const appFeatures: readonly Feature[] = [
  ...programFeatures,
  notificationsFeature,
  eventCorrectionsFeature,
  remindersFeature,
  callsFeature,
];
