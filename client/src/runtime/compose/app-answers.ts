/** Answers the requests that the app's tabs send to the leader, in addition to the engine's. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { HandAnswer } from "../../engine/api/sync.ts";
import { makeCode, takeCode } from "../../engine/peers/hand-codes.ts";
import { engineHandlers, type Handlers } from "../../engine/leader/answers.ts";
import type { LeaderTabServices } from "./leader-tab-services.ts";

export const appHandlers: Handlers<LeaderTabServices> = {
  ...engineHandlers,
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

async function exchangeCode(
  { spaces, network }: LeaderTabServices,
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
