/** The parts of calls that the first load refers to. They are left out if their code cannot load. */
import type { ComponentType } from "react";
import { later } from "../../ui/later.tsx";
import type * as Entry from "./call-entry.tsx";

const optional = <Props extends object>(
  pick: (entry: typeof Entry) => ComponentType<Props>,
): ComponentType<Props> =>
  later<Props>(() => import("./call-entry.tsx").then(pick, () => () => null));

export const CallButton: ComponentType<Entry.CallButtonProps> = optional(
  (entry) => entry.CallButton,
);
export const CallInvitation: ComponentType<Entry.CallInvitationProps> = optional(
  (entry) => entry.CallInvitation,
);
export const CallLayer: ComponentType = optional((entry) => entry.CallLayer);
export const CallSign: ComponentType = optional((entry) => entry.CallSign);
