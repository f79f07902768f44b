/** Answers the requests that tabs send to the leader, the one tab that owns the network. */
import type { Answer as LinkAnswer } from "@skein/shared/device/link.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { HandAnswer } from "../api/sync.ts";
import type { Device } from "../core/device.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { SpaceTokens } from "../core/space-tokens.ts";
import type { Answer, LeaderRequest } from "../core/tabs.ts";
import type { JoinRequestInbox } from "../invites/front-desk.ts";
import { makeCode, takeCode } from "../peers/hand-codes.ts";
import type { Searches } from "../search/searches.ts";
import type { LeaderNetwork } from "./leader-network.ts";
import type { LedSpaces } from "./led-spaces.ts";

interface AnswerSources {
  readonly device: Device;
  readonly network: LeaderNetwork;
  readonly spaces: LedSpaces;
  readonly searches: Searches;
  readonly tokens: SpaceTokens;
  readonly frontDesk: JoinRequestInbox;
  /**
   * Also returns a space that is not loaded or not syncing yet, since searching needs only the
   * database.
   */
  coreOf(space: SpaceTag): SpaceCore | undefined;
}

export async function answerTab(sources: AnswerSources, question: LeaderRequest): Promise<Answer> {
  const { device, network, spaces, searches, tokens, frontDesk } = sources;
  if (question.kind === "search") {
    const core = sources.coreOf(question.space);
    return { kind: "found", found: core && (await searches.find(core, question.query)) };
  }
  if (question.kind === "mentions") {
    const { space, note, title } = question;
    const core = sources.coreOf(space);
    const found = core && (await searches.mentions(core, note, title));
    return { kind: "mentioned", found };
  }
  if (question.kind === "free files") {
    await spaces.whenConnected(question.space);
    return { kind: "freed", files: await spaces.get(question.space)?.freeFiles(question) };
  }
  if (question.kind === "answer asker") {
    const { space, asker, letsIn } = question;
    const isTold = await frontDesk.answer(space, asker, letsIn).catch(() => false);
    return { kind: "answered asker", isTold };
  }
  if (question.kind === "token") return tokens.enter(question.space, question.token);
  if (question.kind === "hand") {
    return { kind: "hand", answer: await exchangeCode(sources, question.space, question.code) };
  }
  await spaces.whenConnected(question.space);
  const relay = network.transport.relayOf(question.space) ?? device.relay;
  const answer: LinkAnswer = await network.transport.request(
    question.space,
    question.kind === "invite"
      ? {
          type: "invite",
          codeHash: question.codeHash,
          expiresMs: question.expiresMs,
          uses: question.uses,
          preview: question.preview,
          keys: question.keys,
        }
      : { type: "uninvite", codeHash: question.codeHash },
  );
  if (answer.kind === "refused") return answer;
  return { kind: "done", relay };
}

async function exchangeCode(
  { spaces, network }: AnswerSources,
  space: SpaceTag,
  code: string | undefined,
): Promise<HandAnswer> {
  // `code` is a WebRTC offer or answer that users pass by hand. Someone who joins by one answers it
  // at once, while the space is still opening.
  const core = (await spaces.whenLed(space))?.core;
  if (core === undefined) return { kind: "refused", reason: "failed" };
  const mesh = network.peers.mesh(space);
  try {
    return await (code === undefined ? makeCode(core, mesh) : takeCode(core, mesh, code));
  } catch {
    // The browser refused to connect, or another code was made meanwhile.
    return { kind: "refused", reason: "failed" };
  }
}
