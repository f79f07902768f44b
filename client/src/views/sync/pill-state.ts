/**
 * Derives the state and text of the sync pill, the indicator in the sidebar or top bar. This
 * is the only place that chooses between the states.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { t } from "../../language/t.ts";
import type { Trouble } from "../../engine/api/trouble.ts";
import type { Network, SyncState } from "../../engine/api/sync.ts";
import { formatTimeUntil } from "../../ui/time-text.ts";
import type { SteadyRules } from "../common/steady.ts";

export type PillState =
  | { readonly kind: "trouble"; readonly what: string }
  | { readonly kind: "offline"; readonly waiting: number; readonly byChoice: boolean }
  | { readonly kind: "retrying"; readonly retryAtMs: number | undefined; readonly waiting: number }
  | { readonly kind: "syncing"; readonly left: number; readonly devices: number }
  /** `elsewhere` counts the unsent changes of the user's other spaces. */
  | { readonly kind: "equal"; readonly devices: number; readonly elsewhere?: number }
  | { readonly kind: "alone"; readonly elsewhere?: number };

export function pillState(
  sync: Pick<
    SyncState,
    "network" | "waiting" | "missing" | "equal" | "devicesOnline" | "devicesDirect" | "coming"
  > &
    Partial<
      Pick<
        SyncState,
        "filesStand" | "mayOnlyRead" | "hasIgnoredChanges" | "isLeftElsewhere" | "isArriving"
      >
    >,
  troubles: readonly Trouble[],
  /** The browser's `navigator.onLine` state. */
  online: boolean,
  isUnsaved = false,
): PillState {
  const what = problemText(troubles, sync.network);
  if (isUnsaved)
    return {
      kind: "trouble",
      what: t("{problem}, unsaved changes", { problem: what ?? t("storage failed") }),
    };
  if (what !== undefined) return { kind: "trouble", what };
  const { network, waiting } = sync;
  if (network.kind === "off") return { kind: "offline", waiting, byChoice: true };
  // Direct connections count as connected. The exception is changes that no connected device stores
  // durably (as in private windows), which must wait for the relay.
  const hasToWait = waiting > 0 && sync.missing + sync.coming === 0;
  if (network.kind !== "connected" && (sync.devicesDirect === 0 || hasToWait)) {
    if (!online) return { kind: "offline", waiting, byChoice: false };
    const retryAtMs = network.kind === "waiting" ? network.retryAtMs : undefined;
    return { kind: "retrying", retryAtMs, waiting };
  }
  if (sync.mayOnlyRead || sync.isLeftElsewhere)
    return { kind: "trouble", what: t("changes cannot be sent") };
  if (sync.hasIgnoredChanges === true) return { kind: "trouble", what: t("changes not accepted") };
  // A stalled file is an error rather than "syncing", unless it only lacks a connection.
  if (sync.filesStand !== undefined && sync.filesStand !== "offline") {
    return { kind: "trouble", what: t("a file cannot be sent") };
  }
  const [left, devices] = [waiting + sync.missing, sync.devicesOnline];
  if (left > 0 || sync.coming > 0 || sync.isArriving || !sync.equal)
    return { kind: "syncing", left, devices };
  return devices > 0 ? { kind: "equal", devices } : { kind: "alone" };
}

/** Whether the state's text can say that nothing is unsent. */
export const mayClaimAllSent = ({ kind }: PillState): boolean =>
  kind === "offline" || kind === "equal" || kind === "alone";

/** Adds the unsent changes of other spaces, whose chats are in the list below the pill. */
export function withWaitingElsewhere(state: PillState, count: number): PillState {
  if (count === 0) return state;
  if (state.kind === "offline" || state.kind === "retrying")
    return { ...state, waiting: state.waiting + count };
  return state.kind === "equal" || state.kind === "alone" ? { ...state, elsewhere: count } : state;
}

/** Returns the problems that concern a space: its own and the device's. */
export const troublesOf = (space: SpaceTag, troubles: readonly Trouble[]): readonly Trouble[] =>
  troubles.filter((trouble) => !("space" in trouble) || trouble.space === space);

export function pillText(state: PillState, nowMs: number): string {
  switch (state.kind) {
    case "trouble":
      return t("Needs attention: {problem}", { problem: state.what });
    case "offline":
      return state.waiting === 0
        ? t("Offline, nothing waiting")
        : t("Offline, {count, plural, one {# change} other {# changes}} saved on this device", {
            count: state.waiting,
          });
    case "retrying":
      return state.retryAtMs === undefined
        ? t("Connecting")
        : t("Reconnecting, next try in {duration}", {
            duration: formatTimeUntil(state.retryAtMs, nowMs),
          });
    case "syncing":
      return state.left === 0
        ? t("Syncing")
        : t("Syncing, {count, number} left", { count: state.left });
    case "equal":
      return t("Up to date with {count, plural, one {# device} other {# devices}}", {
        count: state.devices,
      });
    case "alone":
      return t("Connected, nobody else online");
  }
}

/** The text for everyday screens. The sync panel shows `pillText`, which counts devices. */
export function pillLabel(state: PillState, nowMs: number): string {
  if (state.kind !== "equal" && state.kind !== "alone") return pillText(state, nowMs);
  return state.elsewhere ? savedLocallyText(state.elsewhere) : t("Up to date");
}

/** Whether nothing is wrong or held up. Every start begins by connecting. */
export const isCalm = (state: PillState): boolean =>
  state.kind === "retrying"
    ? state.waiting === 0
    : state.kind !== "trouble" && state.kind !== "offline" && !("elsewhere" in state);

/** Returns a second line if the main text does not mention the unsent changes. */
export function pillAside(state: PillState): string | undefined {
  return state.kind === "retrying" && state.waiting > 0
    ? savedLocallyText(state.waiting)
    : undefined;
}

function savedLocallyText(count: number): string {
  return t("{count, plural, one {# change} other {# changes}} saved on this device", { count });
}

/**
 * A new kind of state is shown after two seconds. Errors and the user's offline switch show
 * immediately. So does whether anyone else is online, to match the member list beside the pill.
 * Small changes in the remaining count also wait, because it changes with every entry while several
 * people type.
 */
export const pillRules: SteadyRules<PillState> = {
  same: (a, b) => a.kind === b.kind,
  near: differByFew,
  urgent: (state, shown) =>
    state.kind === "trouble" ||
    (state.kind === "offline" && state.byChoice) ||
    isPresenceOutdated(shown, state),
  holdMs: 2_000,
};

function differByFew(a: PillState, b: PillState): boolean {
  const by = a.kind === "syncing" && b.kind === "syncing" ? Math.abs(a.left - b.left) : 0;
  return by > 0 && by < 10;
}

/** Whether the displayed state is now wrong about whether other devices are online. */
function isPresenceOutdated(shown: PillState, state: PillState): boolean {
  if (state.kind !== "syncing" && state.kind !== "equal" && state.kind !== "alone") return false;
  const isAnybody = state.kind !== "alone" && state.devices > 0;
  return (shown.kind === "alone" && isAnybody) || (shown.kind === "equal" && !isAnybody);
}

function problemText(troubles: readonly Trouble[], network: Network): string | undefined {
  for (const trouble of troubles.toReversed()) {
    if (trouble.kind === "access ended" && trouble.why === "new keys")
      return t("waiting for an owner");
    const text = blocksOwn(trouble) ? t("changes cannot be sent") : textByProblem[trouble.kind];
    if (text !== undefined) return text;
  }
  if (network.kind !== "refused") return undefined;
  return textByCode.get(network.code) ?? t("the relay refused this device");
}

/** Whether the problem stops this device's changes from reaching others, despite retries. */
function blocksOwn(trouble: Trouble): boolean {
  if (trouble.kind === "damaged") return trouble.author === undefined && !trouble.sent;
  return trouble.kind === "fork" && trouble.author === undefined && !trouble.healed;
}

/** Undefined for problems that are reported elsewhere and do not affect replication. */
const textByProblem: Readonly<Record<Trouble["kind"], string | undefined>> = {
  "storage full": t("storage full"),
  "storage failed": t("storage failed"),
  "not loaded": t("Part of the app could not be loaded"),
  "storage evicted": t("data was erased"),
  "signed out": undefined,
  "update needed": t("update needed"),
  "app outdated": t("update needed"),
  "relay outdated": t("the relay needs an update"),
  "update ready": undefined,
  "left out": undefined,
  "access ended": t("access ended"),
  "token needed": t("relay token required"),
  "relay moved": t("a space has moved"),
  "relay elsewhere": t("at another address"),
  fork: undefined,
  "snapshot disputed": undefined,
  "snapshot failed": undefined,
  damaged: undefined,
  "note damaged": undefined,
  "not opened": undefined,
};

const textByCode: ReadonlyMap<number, string> = new Map([
  [codes.noCommonVersion, t("update needed")],
  [codes.unproven, t("access ended")],
  [codes.forbidden, t("access ended")],
  [codes.unknownSpace, t("space not found on the relay")],
  [codes.quota, t("the relay is full")],
]);
