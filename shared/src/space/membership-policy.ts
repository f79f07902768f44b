/** Applies the owners-only invite policy. It voids joins through editors' links, even new ones. */
import { numberOfRole } from "../crypto/access-keys.ts";
import type { MemberId } from "../id/id.ts";
import type { Done } from "./membership-acts.ts";
import type { Act, Case, Judgement } from "./membership-judgement.ts";

export class InvitePolicy {
  /** Each with the Lamport time at which it was lifted, if it was. */
  readonly #restrictions: readonly {
    readonly act: Done<"policy">;
    readonly liftedAt: number | undefined;
  }[];
  readonly #judgement: Judgement;

  constructor(policies: readonly Done<"policy">[], judgement: Judgement, knows: Case["knows"]) {
    const valid = policies.filter((act) => judgement.counts(act));
    this.#judgement = judgement;
    this.#restrictions = valid
      .filter(({ op }) => op.ownersOnly)
      .map((act) => ({
        act,
        liftedAt: valid.find((lift) => !lift.op.ownersOnly && knows(lift, act))?.lamport,
      }));
  }

  get isRestricted(): boolean {
    return this.#restrictions.some(({ liftedAt }) => liftedAt === undefined);
  }

  /** The restrictions that keep `member`, or any newcomer, from joining through the invite. */
  against(offer: Done<"invited">, member?: MemberId): readonly Act[] {
    const against = this.#restrictions.flatMap(({ act, liftedAt = Number.POSITIVE_INFINITY }) => {
      const hadJoined =
        member !== undefined &&
        act.op.entries.includes(offer.entry ?? "") &&
        act.op.members.includes(member);
      return hadJoined || offer.lamport > liftedAt ? [] : [act];
    });
    return against.length > 0 && this.#judgement.held(offer, numberOfRole.owner) ? [] : against;
  }
}
