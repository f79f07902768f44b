import type { SpaceCore } from "../core/space-core.ts";

/** Whether everyone else has left this direct conversation, or left its space without ever joining it. */
export function isDeserted(core: SpaceCore): boolean {
  if (core.record.get().kind !== "direct") return false;
  const outside = core.outer?.()?.membership.get().members;
  const others = [...core.membership.get().members.values()].filter(({ id }) => id !== core.me);
  return (
    others.length > 0 &&
    others.every(
      ({ id, hasLeft, replicas }) =>
        hasLeft || (replicas.length === 0 && outside?.get(id)?.hasLeft === true),
    )
  );
}
