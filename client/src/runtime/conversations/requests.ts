/**
 * Lists and accepts the conversations that need the user's consent because they exceed the limit
 * for joining automatically.
 */
import { derived, sameValue } from "../../platform/observable.ts";
import type { ConversationRequests } from "./api.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

export const conversationRequests = (core: SpaceCore): ConversationRequests => ({
  senders: derived(
    [core.record, core.device.privacy.blocks],
    ({ requests = [] }, blocks) => requests.map(({ by }) => by).filter((by) => !blocks.has(by)),
    sameValue,
  ),
  accept: (sender) =>
    core.changeRecord(({ requests = [], ...record }) => ({
      ...record,
      requests: requests.map((each) => (each.by === sender ? { ...each, isAccepted: true } : each)),
    })),
});
