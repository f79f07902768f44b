/** Passes the owner role on before the last owner leaves a workspace without a primary owner. */
import { currentOwners } from "@skein/shared/space/membership.ts";
import type { EngineCore } from "../core/engine-core.ts";
import { untilOwnApplied } from "../core/rulings.ts";
import { setRole } from "./member-changes.ts";

/** A member who merely inherits the role loses it, with all their rulings, if an owner returns. */
export async function appointHeir(core: EngineCore): Promise<void> {
  const membership = core.membership.get();
  const heir = [...membership.members.values()].find(
    ({ id, hasLeft }) => id !== core.me && !hasLeft,
  );
  const isLastOwner = currentOwners(membership).join() === core.me;
  if (!isLastOwner || heir === undefined || core.record.get().seeds.role !== "owner") return;
  await setRole(core, heir.id, "owner");
  await untilOwnApplied(core);
}
