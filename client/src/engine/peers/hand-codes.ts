/**
 * The leader tab's part of connecting two devices with codes that users exchange by hand, when no
 * relay can introduce them. One device creates an offer code, the other replies with an answer
 * code, and the first accepts it. Each code states its own kind.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import {
  decodeEphemeralContent,
  encodeEphemeralContent,
} from "@skein/shared/gossip/ephemeral-content.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { isRefusal } from "@skein/shared/log/refusal.ts";
import type { Signal } from "@skein/shared/protocol/signal.ts";
import { verifyEphemeral } from "@skein/shared/protocol/ephemeral-intake.ts";
import { parseHandInvite } from "@skein/shared/space/hand-invite.ts";
import {
  decodeHandCode,
  encodeHandCode,
  formatHandCode,
  type HandCode,
  parseHandCode,
} from "@skein/shared/sync/hand-code.ts";
import { decryptEphemeral } from "@skein/shared/sync/encrypted-ephemeral.ts";
import type { PeerMesh } from "../../transport/peer-mesh.ts";
import type { HandAnswer, HandRefusal } from "../api/sync.ts";
import type { SpaceCore } from "../core/space-core.ts";

/** @param mesh undefined while direct connections are switched off. */
export async function makeCode(core: SpaceCore, mesh: PeerMesh | undefined): Promise<HandAnswer> {
  if (mesh === undefined) return refused("switched off");
  return { kind: "code", code: await codeOf(core, undefined, await mesh.offerByHand()) };
}

export async function takeCode(
  core: SpaceCore,
  mesh: PeerMesh | undefined,
  text: string,
): Promise<HandAnswer> {
  if (mesh === undefined) return refused("switched off");
  const invite = parseHandInvite(text);
  const code = typeof invite === "object" ? decodeHandCode(invite.offer) : parseHandCode(text);
  const opened = typeof code === "string" ? code : await decryptCode(core, code);
  if (typeof opened === "string") return refused(opened);
  const { from, signal } = opened;
  if (signal.kind === "offer") {
    return { kind: "code", code: await codeOf(core, from, await mesh.answerByHand(from, signal)) };
  }
  if (signal.kind !== "answer" || !mesh.acceptByHand(from, signal)) return refused("outdated");
  const member = core.memberOf(from);
  return { kind: "connecting", name: member === undefined ? "" : core.nameOf(member) };
}

const refused = (reason: HandRefusal): HandAnswer => ({ kind: "refused", reason });

const codeOf = async (
  core: SpaceCore,
  to: ReplicaId | undefined,
  signal: Signal,
): Promise<string> => formatHandCode(await encryptCode(core, to, signal));

export async function encryptCode(
  core: SpaceCore,
  to: ReplicaId | undefined,
  signal: Signal,
): Promise<Uint8Array> {
  const ephemeral = await core.encryptEphemeral(
    encodeEphemeralContent({ kind: "signal", signal }),
    to,
  );
  return encodeHandCode({ publicKey: core.encryptor.publicKey, ephemeral });
}

export async function decryptCode(
  core: SpaceCore,
  code: HandCode,
): Promise<{ readonly from: ReplicaId; readonly signal: Signal } | HandRefusal> {
  const ephemeral = await verifyEphemeral(
    core.device.suite,
    core.tag,
    code.publicKey,
    code.ephemeral,
  );
  if (isRefusal(ephemeral)) return ephemeral.fault === "foreign" ? "other space" : "damaged";
  const { from, to } = ephemeral;
  if (from === core.replica) return "own code";
  if (to !== undefined && to !== core.replica) return "for another device";
  // Membership is proven later, over the connection, because nobody knows a joiner yet.
  const plain = await decryptEphemeral(core.keyring, ephemeral);
  const content = typeof plain === "string" ? undefined : decodeEphemeralContent(plain);
  if (content === undefined || isMalformed(content) || content.kind !== "signal") return "damaged";
  return { from, signal: content.signal };
}
