/** The notices about members that stay until the user closes them. */
import type { MembershipEvent } from "@skein/shared/space/membership-events.ts";
import type { FurtherDevice } from "../../engine/api/members.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { acknowledgeDevices } from "../../engine/members/known-devices.ts";
import type { Space } from "../../engine/space.ts";
import { derived, type Observable } from "../../platform/observable.ts";
import { furtherDevices } from "./further-devices.ts";

export class MemberNotices {
  readonly furtherDevices: Observable<readonly FurtherDevice[]>;
  readonly isBack: Observable<boolean>;
  readonly #space: Space;

  constructor(space: Space) {
    const { core, engine } = space;
    this.#space = space;
    this.furtherDevices = furtherDevices(core);
    this.isBack = derived(
      [core.membership, core.record, engine.settings],
      (_, { removed }, settings) => {
        const readmission = removed === undefined ? ownReadmission(core) : undefined;
        return (
          readmission !== undefined &&
          settings !== undefined &&
          settings.get(returnKey(core)) !== readmission
        );
      },
    );
  }

  knowDevices(): Promise<void> {
    return acknowledgeDevices(this.#space.core);
  }

  acknowledgeReturn(): Promise<void> {
    const { core, engine } = this.#space;
    return engine.setSetting(returnKey(core), ownReadmission(core) ?? "");
  }
}

const returnKey = ({ tag }: SpaceCore): string => `returned/${tag}`;

/**
 * Identifies the user's latest readmission by an owner, or the replacement that made them a
 * successor, unless they have left or joined since.
 */
function ownReadmission({ membership, me }: SpaceCore): string | undefined {
  const isVouching = (event: MembershipEvent | undefined): boolean =>
    event?.kind === "removed" && event.successor === me;
  const own = membership
    .get()
    .events.filter(
      (event) => (event.member === me && event.kind !== "given role") || isVouching(event),
    );
  const [before, last] = [own.at(-2), own.at(-1)];
  const isBack = isVouching(last) || (last?.kind === "let in" && before?.kind === "removed");
  return isBack ? String(last?.lamport) : undefined;
}
