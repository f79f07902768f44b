/**
 * Implements api/relay.ts in any tab: shows, checks and changes the relay that a space uses. The
 * leader tab reconnects accordingly (leader-relays.ts).
 */
import { addressBytesMax } from "@skein/shared/space/invite-sizes.ts";
import { type RelayOrigin, relayOrigin } from "../../transport/address.ts";
import { fetchConnectionReport, isUsable } from "../../transport/relay-reports.ts";
import type { RelayChange, SpaceRelay } from "../api/relay.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { isOwner, writeMoveNotice } from "./move-notice.ts";
import { movedRecord } from "./moved-record.ts";
import { missingInvites } from "./restore-invites.ts";

export function spaceRelay(core: SpaceCore): SpaceRelay {
  const { platform, relay: own } = core.device;
  const current = (): RelayOrigin => core.record.get().relays[0] ?? own;
  const problemAt = async (address: RelayOrigin): Promise<RelayChange | undefined> => {
    const report = await fetchConnectionReport(platform, address);
    if (report === "local" || report === "remote")
      return { kind: "outdated", address, side: report };
    return isUsable(report) ? undefined : { kind: "unreachable", address };
  };
  return {
    address: current,
    previousAddress: () => core.record.get().movedFrom?.[0],
    async adopt(text) {
      const address = parseRelayAddress(text);
      if (address === undefined) return { kind: "invalid address" };
      const problem = await problemAt(address);
      if (problem !== undefined) return problem;
      await core.changeRecord((record) => movedRecord(record, address));
      return { kind: "moved", address };
    },
    async announce(text) {
      const address = parseRelayAddress(text);
      if (address === undefined) return { kind: "invalid address" };
      if (!isOwner(core, core.me)) return { kind: "not an owner" };
      const problem = address === current() ? undefined : await problemAt(address);
      if (problem?.kind === "outdated") return problem;
      await writeMoveNotice(core, address);
      return problem ?? { kind: "moved", address };
    },
    async diagnose() {
      const report = await fetchConnectionReport(platform, current());
      return typeof report === "string" ? undefined : (report.problem ?? undefined);
    },
    missingInvites: () => missingInvites(core, current()),
  };
}

/** An address as people type it. A bare host means HTTPS, except on this machine. */
export function parseRelayAddress(text: string): RelayOrigin | undefined {
  const typed = text.trim();
  // "https://ours.example@theirs.example" would read as one host and name another.
  if (/[\s@]/.test(typed)) return undefined;
  const scheme = /^(localhost|127\.0\.0\.1|\[::1\])([:/]|$)/i.test(typed) ? "http" : "https";
  const origin = relayOrigin(/^[a-z]+:\//i.test(typed) ? typed : `${scheme}://${typed}`);
  return origin !== undefined && origin.length <= addressBytesMax ? origin : undefined;
}
