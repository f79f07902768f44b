/**
 * The leader tab's part of connecting two devices with codes that users exchange by hand, when no
 * relay can introduce them. One device creates an offer code, the other replies with an answer
 * code, and the first accepts it. Each code states its own kind.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import {
  decodeWhisperContent,
  encodeWhisperContent,
} from "@skein/shared/gossip/whisper-content.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { isRefusal } from "@skein/shared/log/refusal.ts";
import type { Signal } from "@skein/shared/protocol/signal.ts";
import { verifyWhisper } from "@skein/shared/protocol/whisper-intake.ts";
import { parseHandInvite } from "@skein/shared/space/hand-invite.ts";
import {
  decodeHandCode,
  encodeHandCode,
  formatHandCode,
  type HandCode,
  parseHandCode,
} from "@skein/shared/sync/hand-code.ts";
import { openWhisper } from "@skein/shared/sync/sealed-whisper.ts";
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
  const opened = typeof code === "string" ? code : await openCode(core, code);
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
): Promise<string> => formatHandCode(await sealCode(core, to, signal));

export async function sealCode(
  core: SpaceCore,
  to: ReplicaId | undefined,
  signal: Signal,
): Promise<Uint8Array> {
  const whisper = await core.sealWhisper(encodeWhisperContent({ kind: "signal", signal }), to);
  return encodeHandCode({ publicKey: core.sealer.publicKey, whisper });
}

export async function openCode(
  core: SpaceCore,
  code: HandCode,
): Promise<{ readonly from: ReplicaId; readonly signal: Signal } | HandRefusal> {
  const whisper = await verifyWhisper(core.device.suite, core.tag, code.publicKey, code.whisper);
  if (isRefusal(whisper)) return whisper.fault === "foreign" ? "other space" : "damaged";
  const { from, to } = whisper;
  if (from === core.replica) return "own code";
  if (to !== undefined && to !== core.replica) return "for another device";
  // Membership is proven later, over the connection, because nobody knows a joiner yet.
  const plain = await openWhisper(core.keyring, whisper);
  const content = typeof plain === "string" ? undefined : decodeWhisperContent(plain);
  if (content === undefined || isMalformed(content) || content.kind !== "signal") return "damaged";
  return { from, signal: content.signal };
}
