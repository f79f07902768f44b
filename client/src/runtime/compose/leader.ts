/** The entry point of the app's leader tab, the one tab of a device that syncs. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Observable } from "../../platform/observable.ts";
import type { HandingOverHost } from "../conversations/handing-over.ts";
import type { IdleConversations } from "../conversations/idle-conversations.ts";
import type { OwnSpacesHost } from "../../engine/devices/own-spaces.ts";
import type { KeepLateEdits } from "../erasure/erase-with-files.ts";
import { LeaderTabServices } from "./leader-tab-services.ts";
import type { LiveSpace } from "./space.ts";
import { EngineLeader } from "../../engine/leader/engine-leader.ts";
import type { EngineLeaderOptions } from "../../engine/leader/leader-tab.ts";
import { appHandlers } from "./app-answers.ts";
import type { SpaceCore } from "../app-core/space-core.ts";
import type { RemindersHost } from "../reminders/tab-reminders.ts";

// Loaded together with the leader, so that it sees the first message that is sent.
export { LeaderPush } from "../push/leader-push.ts";
export { LeaderCopies } from "../audiences/leader-copies.ts";
export { watchDemotion } from "../audiences/watch-demotion.ts";
export { recordLeaving } from "../departure/departure-record.ts";
export { keepLeftNotes, keepPrivateNotes, prepareDeletion } from "../departure/kept-notes.ts";
export { leaveKeysBehind } from "../departure/parting-handovers.ts";
export { emptyLastRooms } from "../departure/last-rooms.ts";
export { keepIfUnsent } from "../departure/left-elsewhere.ts";
export { dismissGuestsOf } from "../audiences/guest-links.ts";
// Every tab loads this file after the first paint.
export { TabReminders } from "../reminders/tab-reminders.ts";
export { TabCalls } from "../calls/tab-calls.ts";
export { LiveChatList } from "../conversations/chat-list.ts";
export { IdleConversations } from "../conversations/idle-conversations.ts";

export interface LeaderOptions extends EngineLeaderOptions<SpaceCore> {
  readonly app?: RemindersHost;
  /** Called when another member offers this device the keys of a conversation. */
  readonly onHandedOver: HandingOverHost["enter"];
  readonly keepLateEditsIn: (space: SpaceTag) => KeepLateEdits;
  /** Starts watching a space for the user's demotion. Returns a function that stops that. */
  readonly watchDemotion: (core: SpaceCore) => () => void;
  /** Syncs which spaces the user belongs to with their other devices. */
  readonly ownSpaces: OwnSpacesHost;
  /**
   * Conversations that are listed from a stored summary but not loaded, and so not among `cores`.
   */
  readonly idle?: IdleConversations | undefined;
  /**
   * If given, summaries of its conversations are stored, so that the next page can list them
   * without loading them.
   */
  readonly summarized?: Observable<readonly LiveSpace[]> | undefined;
}

export class Leader extends EngineLeader<LeaderTabServices> {
  constructor(options: LeaderOptions) {
    super(options, new LeaderTabServices(options), appHandlers);
  }

  setPush(space: SpaceTag, preferences: Uint8Array): void {
    this.services.spaces.get(space)?.setPush(preferences);
  }
}
