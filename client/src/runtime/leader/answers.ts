/** Answers the requests that tabs send to the leader, the one tab that owns the network. */
import type { RelayRequest } from "@skein/shared/device/link.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { HandAnswer } from "../api/sync.ts";
import type { Device } from "../core/device.ts";
import type { Answer, LeaderRequest, RelayAnswer, RequestKind } from "../core/leader-requests.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { SpaceTokens } from "../core/space-tokens.ts";
import type { JoinRequestInbox } from "../invites/front-desk.ts";
import { makeCode, takeCode } from "../peers/hand-codes.ts";
import type { Searches } from "../search/searches.ts";
import type { EngineSpace } from "./engine-space.ts";
import type { LeaderNetwork } from "./leader-network.ts";
import type { LedSpaces } from "./led-spaces.ts";

interface FileOwner {
  freeFiles(request: LeaderRequest<"free files">): Promise<Answer<"free files">["files"]>;
}

interface AnswerSources {
  readonly device: Device;
  readonly network: LeaderNetwork;
  readonly spaces: LedSpaces<EngineSpace & FileOwner>;
  readonly searches: Searches;
  readonly tokens: SpaceTokens;
  readonly frontDesk: JoinRequestInbox;
  /**
   * Also returns a space that is not loaded or not syncing yet, since searching needs only the
   * database.
   */
  coreOf(space: SpaceTag): SpaceCore | undefined;
}

type Handlers = {
  readonly [Kind in RequestKind]: (
    sources: AnswerSources,
    request: LeaderRequest<Kind>,
  ) => Promise<Answer<Kind>>;
};

const handlers: Handlers = {
  async invite(sources, { space, codeHash, expiresMs, uses, preview, keys }) {
    const request = { type: "invite", codeHash, expiresMs, uses, preview, keys } as const;
    const answer = await askRelay(sources, space, request);
    if (answer.kind === "done") sources.spaces.get(space)?.onInvited();
    return answer;
  },
  uninvite: (sources, { space, codeHash }) =>
    askRelay(sources, space, { type: "uninvite", codeHash }),
  token: ({ tokens }, { space, token }) => tokens.enter(space, token),
  async hand(sources, { space, code }) {
    return { kind: "hand", answer: await exchangeCode(sources, space, code) };
  },
  async "answer asker"({ frontDesk }, { space, asker, letsIn }) {
    const isTold = await frontDesk.answer(space, asker, letsIn).catch(() => false);
    return { kind: "answered asker", isTold };
  },
  async search(sources, { space, query }) {
    const core = sources.coreOf(space);
    return { kind: "found", found: core && (await sources.searches.find(core, query)) };
  },
  async mentions(sources, { space, note, title }) {
    const core = sources.coreOf(space);
    const found = core && (await sources.searches.mentions(core, note, title));
    return { kind: "mentioned", found };
  },
  async "free files"({ spaces }, request) {
    await spaces.whenConnected(request.space);
    return { kind: "freed", files: await spaces.get(request.space)?.freeFiles(request) };
  },
};

export function answerTab<Kind extends RequestKind>(
  sources: AnswerSources,
  request: LeaderRequest<Kind>,
): Promise<Answer<Kind>> {
  return handlers[request.kind](sources, request);
}

async function askRelay(
  { device, network, spaces }: AnswerSources,
  space: SpaceTag,
  request: RelayRequest,
): Promise<RelayAnswer> {
  await spaces.whenConnected(space);
  const relay = network.transport.relayOf(space) ?? device.relay;
  const answer = await network.transport.request(space, request);
  return answer.kind === "refused" ? answer : { kind: "done", relay };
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
