/** Answers the requests that tabs send to the leader, the one tab that owns the network. */
import type { RelayRequest } from "@skein/shared/device/link.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { EngineDevice } from "../core/engine-device.ts";
import type {
  Answer,
  LeaderRequest,
  Refusal,
  RelayAnswer,
  RelayQuestion,
  RequestKind,
} from "../core/leader-requests.ts";
import type { SpaceTokens } from "../core/space-tokens.ts";
import { isChangingKeys, newKeysWait } from "../keys/outdated-keys.ts";
import type { LeaderNetwork } from "./leader-network.ts";
import type { LedSpaces } from "./led-spaces.ts";
import { codes } from "@skein/shared/protocol/codes.ts";

interface AnswerSources {
  readonly device: EngineDevice;
  readonly network: LeaderNetwork;
  readonly spaces: LedSpaces;
  readonly tokens: SpaceTokens;
}

export type Handlers<Sources> = {
  readonly [Kind in RequestKind]: (
    sources: Sources,
    request: LeaderRequest<Kind>,
  ) => Promise<Answer<Kind>>;
};

export const engineHandlers: Pick<Handlers<AnswerSources>, RelayQuestion["kind"]> = {
  async invite(sources, { space, codeHash, expiresMs, uses, preview, keys }) {
    const request = { type: "invite", codeHash, expiresMs, uses, preview, keys } as const;
    const answer = await askRelay(sources, space, request);
    if (answer.kind === "done") sources.spaces.get(space)?.onInvited();
    return answer;
  },
  uninvite: (sources, { space, codeHash }) =>
    askRelay(sources, space, { type: "uninvite", codeHash }),
  token: ({ tokens }, { space, token }) => tokens.enter(space, token),
};

export function answerTab<Sources, Kind extends RequestKind>(
  handlers: Partial<Handlers<Sources>>,
  sources: Sources,
  request: LeaderRequest<Kind>,
): Promise<Answer<Kind> | Refusal> {
  const answer = handlers[request.kind]?.(sources, request);
  return (
    answer ??
    Promise.resolve({ kind: "refused", code: codes.unavailable, detail: "unknown request" })
  );
}

async function askRelay(
  { device, network, spaces }: AnswerSources,
  space: SpaceTag,
  request: RelayRequest,
): Promise<RelayAnswer> {
  const untilMs = device.env.clock.now() + newKeysWait.limitMs;
  await spaces.whenConnected(space);
  const relay = network.transport.relayOf(space) ?? device.relay;
  let answer = await network.transport.request(space, request);
  // A change of keys replaces the session. Storing or revoking an invite twice is harmless.
  while (answer.kind === "refused" && answer.code === codes.unavailable) {
    const state = network.transport.stateOf(space);
    const isReturning = state.kind.startsWith("connect") || isChangingKeys(state);
    if (!isReturning || device.env.clock.now() >= untilMs) break;
    if (!(await device.scheduler.sleep(newKeysWait.pollMs))) break;
    answer = await network.transport.request(space, request);
  }
  return answer.kind === "refused" ? answer : { kind: "done", relay };
}
