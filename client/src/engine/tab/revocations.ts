/**
 * Backs the screens for revoking a lost device, across all spaces: reviewing what it did, and
 * showing the progress of key rotations.
 */
import type { DeviceId, SpaceTag } from "@skein/shared/id/id.ts";
import { derived, each, nested, type Observable, sameValue } from "../../platform/observable.ts";
import type { DeviceAct, RevocationRow, Revocations, SpaceRevocation } from "../api/revocation.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { OwnRevocations } from "../devices/own-revocations.ts";
import { recentActs } from "../keys/device-acts.ts";
import { RevocationWatch } from "../keys/revocation-state.ts";
import { spaceTitle } from "../api/space-text.ts";
import { describeSpace } from "../members/describe-space.ts";
import type { OpenSpaces } from "../open-spaces.ts";

export class LiveRevocations implements Revocations {
  readonly #held: OpenSpaces;
  readonly #own: OwnRevocations;
  /** Spaces and conversations, including idle conversations, which were not loaded until now. */
  readonly #cores: Observable<readonly SpaceCore[]>;

  static async open(held: OpenSpaces): Promise<Revocations> {
    await Promise.all([held.whole, held.personal.get()?.ready]);
    return new LiveRevocations(held);
  }

  private constructor(held: OpenSpaces) {
    this.#held = held;
    this.#own = new OwnRevocations(held.personalSpace()[1]);
    this.#cores = derived([held.all], (open) => [
      ...open.map(({ core }) => core),
      ...Array.from(held.idle?.all.values() ?? [], (idle) => idle.core()),
    ]);
  }

  async review(device: DeviceId): Promise<readonly DeviceAct[]> {
    const disowned = await this.#own.disowned(device);
    const bySpace = this.#cores.get().map(async (core) =>
      (await recentActs(core, device)).map((act) => ({
        ...act,
        where: spaceTitle(describeSpace(core)),
        isUndone: disowned.has(act.id),
      })),
    );
    return (await Promise.all(bySpace)).flat();
  }

  setUndone(act: string, isUndone: boolean): Promise<void> {
    return this.#own.setDisowned(act, isUndone);
  }

  progress(device: DeviceId): Observable<readonly RevocationRow[]> {
    const own = this.#own;
    const rowsOf = (core: SpaceCore): readonly RevocationRow[] => {
      const watch = RevocationWatch.of(core);
      if (!watch.isActive && !watch.awaitsReadmission(device)) return [];
      if (!own.concerning(core).some((one) => one.device === device)) return [];
      if (!watch.isAffectedBy(device)) return [];
      const description = describeSpace(core);
      const { space, kind } = description;
      return [{ space, name: spaceTitle(description), kind, ...watch.ofOwn(device) }];
    };
    const held = each(this.#cores, (core) =>
      derived([RevocationWatch.of(core).changed, own.changed], () => rowsOf(core), sameValue),
    );
    return derived(
      [held, this.#held.away, own.changed],
      (rows, away) => [
        ...rows.flat(),
        ...away
          .filter(({ tag }) =>
            own.all.some((one) => one.device === device && own.wasListedFor(tag, one)),
          )
          .map(({ tag: space, name }): RevocationRow => ({
            space,
            name,
            kind: "workspace",
            state: "away",
            waitsFor: [],
          })),
      ],
      sameValue,
    );
  }

  inSpace(space: SpaceTag): Observable<SpaceRevocation | undefined> {
    const watch = derived([this.#held.cores], () => {
      const core = this.#held.core(space);
      return core && RevocationWatch.of(core);
    });
    return derived([nested(watch, (one) => one?.changed)], () => watch.get()?.ofAll(), sameValue);
  }
}
