/**
 * Cancels scheduled pushes after a departure, removal, revocation or sign-out. The device that they
 * are for may stay closed, so it cannot be relied on to do that.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { DeviceId, MemberId, SpaceTag } from "@skein/shared/id/id.ts";
import {
  cancellationLabel,
  cancellationMessage,
  cancellationsPerRequestMax,
} from "@skein/shared/protocol/scheduled-push.ts";
import { decodePreferences } from "../../model/settings/decode-push-preferences.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { PersonalSettings } from "../../engine/core/settings.ts";
import type { LeaderStatus } from "../../engine/core/status.ts";
import { subscribedSpaceOf } from "../push/recipients.ts";
import { isTemporary, requestPush } from "../push/relay-request.ts";
import { scheduleSecretOf } from "../push/schedule-secret.ts";
import { isEnded, pushDeviceId } from "./push-devices.ts";
import { hasCaughtUp, isMember } from "./workspace-reminders.ts";

type Request = () => Promise<Response | undefined>;

export class Cancellations {
  /** Each is sent once while this tab leads. They are kept here because a space that is left soon closes. */
  readonly #requests = new Map<string, Request | "sent">();

  /** Queues the requests that a space's current state calls for. */
  collect(core: SpaceCore, personal: PersonalSettings, status: LeaderStatus): void {
    const { within, left, seeds, ahead, undelivered, certificates } = core.record.get();
    const remove = (to?: string): void =>
      this.#add(`${core.replica} ${to}`, () => {
        const secret = scheduleSecretOf(personal, core.tag);
        return requestPush(core, "DELETE", { secret, to }, "/scheduled");
      });
    if (within === undefined && left === "leaving" && core.board.pushes.size > 0) remove();
    if (!isMember(core) || !hasCaughtUp(status, core)) return;
    for (const to of endedSubscriptions(core, personal)) remove(to);
    // Until the relay has the new keys, a removed device could schedule again.
    if (seeds.role !== "owner" || (ahead ?? undelivered) !== undefined) return;
    const former = formerDevices(core);
    const workspace = subscribedSpaceOf(core);
    for (let at = 0; at < former.length; at += cancellationsPerRequestMax) {
      this.#add(`${core.tag} ${certificates.length} ${former.length} ${at}`, () => {
        // Read again, because a member may have returned before a retry.
        const cancel = formerDevices(core)
          .slice(at, at + cancellationsPerRequestMax)
          .map(({ member, device }) => pushDeviceId(workspace, member, device));
        return cancelAsOwner(workspace, seeds.admin, { scope: core.tag, cancel });
      });
    }
  }

  /** Returns false if some must be retried. */
  async send(): Promise<boolean> {
    let isDone = true;
    for (const [key, request] of this.#requests) {
      if (request !== "sent" && isTemporary(await request())) isDone = false;
      else this.#requests.set(key, "sent");
    }
    return isDone;
  }

  #add(key: string, request: Request): void {
    if (!this.#requests.has(key)) this.#requests.set(key, request);
  }
}

function endedSubscriptions(core: SpaceCore, personal: PersonalSettings): string[] {
  const { members, revoked = [] } = core.membership.get();
  const replicas = [
    ...(members.get(core.me)?.replicas ?? []),
    ...revoked.flatMap((each) => (each.member === core.me ? each.replicas : [])),
  ];
  return replicas.flatMap(({ replica, device }) => {
    const register = core.board.pushes.get(replica);
    if (register === undefined || !isEnded(core, personal, device)) return [];
    return decodePreferences(register.plain)?.target?.id ?? [];
  });
}

function formerDevices(core: SpaceCore): { member: MemberId; device: DeviceId }[] {
  const { members, revoked = [] } = core.membership.get();
  // A device gets a conversation's reminders even if it has never opened that conversation.
  const outer = subscribedSpaceOf(core).membership.get().members;
  const departed = [...members.values()].filter(({ hasLeft }) => hasLeft);
  return [
    ...revoked,
    ...departed.flatMap(
      ({ id }) => outer.get(id)?.replicas.map(({ device }) => ({ member: id, device })) ?? [],
    ),
  ];
}

async function cancelAsOwner(
  workspace: SpaceCore,
  adminSeed: Uint8Array,
  request: { readonly scope: SpaceTag; readonly cancel: readonly string[] },
): Promise<Response | undefined> {
  const { suite } = workspace.device;
  const { secret } = await suite.signingPairFromSeed(adminSeed);
  const message = cancellationMessage(workspace.tag, request);
  const signature = toHex(await suite.sign(secret, cancellationLabel, message));
  return requestPush(workspace, "POST", { ...request, signature }, "/scheduled");
}
