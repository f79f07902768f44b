/**
 * Derives the progress that a newly linked device shows until the first of its user's spaces is
 * open.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { decodeOwnSpace, tagOfOwnSpace } from "@skein/shared/space/own-space.ts";
import { derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { PersonalSettings } from "../core/settings.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { LeaderStatus } from "../core/status.ts";
import type { Arrival } from "../api/devices.ts";

export const arrivalOf = (
  { tag }: SpaceCore,
  personal: PersonalSettings,
  status: Observable<LeaderStatus>,
): Observable<Arrival> =>
  derived(
    [personal.changed, status],
    (_changed, { spaces }): Arrival => {
      const names: string[] = [];
      for (const [key, bytes] of personal.bytes) {
        const space = tagOfOwnSpace(key) && decodeOwnSpace(bytes);
        if (space === undefined || isMalformed(space) || space.state === "left") continue;
        if (space.kind === "shared") names.push(space.name);
      }
      if (names.length > 0) return { kind: "coming", names };
      const here = spaces.get(tag);
      const isUnknown = ![...personal.bytes.keys()].some((key) => tagOfOwnSpace(key));
      // The personal space lists the user's spaces. A private relay refuses it if it has never
      // stored it, so none will arrive.
      if (here?.network.kind === "refused") return { kind: "nothing", isUnknown };
      if (here?.equal === true && here.missing === 0) return { kind: "nothing", isUnknown };
      return { kind: "looking", isConnected: here?.network.kind === "connected" };
    },
    sameValue,
  );
