/** Loads the engine's actions that the first paint does not need. */
import type * as MemberActions from "./member-actions.ts";
import type * as RecoveryActions from "./recovery-actions.ts";

export const loadMemberActions = (): Promise<typeof MemberActions> => import("./member-actions.ts");

export const loadRecoveryActions = (): Promise<typeof RecoveryActions> =>
  import("./recovery-actions.ts");
