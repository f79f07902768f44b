/** Who is not in a space any more has no part in its conversations, but for those with one other person. */
import type { MemberId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { hostsGuests } from "../core/space-kind.ts";

/** Who leaves a space leaves its conversations by themselves, once their files have gone out there. */
const leavesWithinMs = 10 * 60_000;

export class GoneOutside {
  readonly #conversation: SpaceCore;
  readonly #space: SpaceCore | undefined;
  /** Counted from when this tab heard that they left. */
  #dueMsByLeaver: ReadonlyMap<MemberId, number> = new Map();
  #tickedAtMs = Number.NEGATIVE_INFINITY;

  /** @param space undefined for what is no conversation. */
  constructor(conversation: SpaceCore, space: SpaceCore | undefined) {
    this.#conversation = conversation;
    this.#space = space;
  }

  /** Who is to be removed from the conversation now. */
  due(nowMs: number): readonly MemberId[] {
    const { membership, record, me } = this.#conversation;
    const outside = this.#space?.membership.get().members;
    // A former member can be a guest like anyone else.
    if (outside === undefined || hostsGuests(this.#conversation)) return [];
    const here = [...membership.get().members.values()].filter(({ hasLeft }) => !hasLeft);
    const isOfTwo = record.get().kind === "direct" && here.length < 3;
    const gone = here
      .flatMap(({ id }) => outside.get(id) ?? [])
      .filter(({ id, hasLeft }) => hasLeft && id !== me && !isOfTwo);
    const before = this.#dueMsByLeaver;
    this.#dueMsByLeaver = new Map(
      gone.flatMap(({ id, removedBy }) =>
        removedBy === undefined ? [[id, before.get(id) ?? nowMs + leavesWithinMs]] : [],
      ),
    );
    return gone.flatMap(({ id }) => (nowMs >= (this.#dueMsByLeaver.get(id) ?? nowMs) ? [id] : []));
  }

  /** When `due` has one more. */
  wakeAtMs(): number {
    return Math.min(...[...this.#dueMsByLeaver.values()].filter((atMs) => atMs > this.#tickedAtMs));
  }

  tick(nowMs: number): void {
    this.#tickedAtMs = nowMs;
  }
}
