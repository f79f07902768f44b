/** Lists the user's own join requests. The code that sends them (asked.ts) loads later. */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { type Asked, codeHashOfAsked, decodeAsked } from "@skein/shared/space/asked.ts";
import type { AskedRow } from "../api/invites.ts";
import { derived, nested, type Observable, sameValue } from "../../platform/observable.ts";
import type { PersonalSettings } from "../core/settings.ts";
import { shownMs } from "../core/shown-ms.ts";

export const askedRows = (
  personal: Observable<PersonalSettings | undefined>,
): Observable<readonly AskedRow[]> =>
  derived(
    [nested(personal, (settings) => settings && derived([settings.changed], () => settings.bytes))],
    (bytes) =>
      allAsked(bytes).map(
        ([id, { state, atMs, role, spaceName: space, inviterName: inviter }]) => ({
          id,
          state,
          role,
          space,
          inviter,
          atMs: shownMs(atMs),
        }),
      ),
    sameValue,
  );

export const allAsked = (bytes: ReadonlyMap<string, Uint8Array> | undefined) =>
  [...(bytes ?? [])].flatMap(([key, value]): [string, Asked][] => {
    const asked = codeHashOfAsked(key) && decodeAsked(value);
    return asked === undefined || isMalformed(asked) ? [] : [[key, asked]];
  });
