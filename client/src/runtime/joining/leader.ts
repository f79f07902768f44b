/** Sends and receives join requests, and exchanges the codes that people pass by hand. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { HandAnswer } from "../../engine/api/sync.ts";
import { handRequest } from "../../engine/core/leader-requests.ts";
import { JoinRequester } from "../../engine/invites/asked.ts";
import { JoinRequestInbox } from "../../engine/invites/join-request-inbox.ts";
import { rejoin } from "../../engine/invites/rejoin.ts";
import type { LeaderTab } from "../../engine/leader/leader-tab.ts";
import type { LedSpace } from "../../engine/leader/led-space.ts";
import { makeCode, takeCode } from "../../engine/peers/hand-codes.ts";
import { completeReplacements } from "../people/complete-replacements.ts";
import { passOnBlocks } from "../people/inherited-blocks.ts";
import { answerRequest } from "./api.ts";

// Every tab loads this file after the first paint.
export { ask } from "../../engine/invites/asked.ts";

export function inTab(leader: LeaderTab): Partial<LeaderTab> {
  const { device, cores } = leader;
  const { held, account } = leader.engine;
  const { transport } = leader.network;
  const onChanged = (): void => leader.changed();
  const joinRequestInbox = leader.register(
    new JoinRequestInbox({ device, cores, transport, onChanged }),
  );
  leader.register(
    new JoinRequester({
      device,
      transport,
      personal: held.personal,
      me: () => account.current,
      async enter({ tag, record }) {
        const core = held.core(tag);
        if (core === undefined) return held.entry.enterOwn(tag, record);
        await rejoin(core, record, held.personal.get()?.core);
      },
    }),
  );
  leader.answer(answerRequest, (space, { asker, letsIn }) =>
    joinRequestInbox.answer(space, asker, letsIn).catch(() => false),
  );
  leader.answer(handRequest, (space, code) => exchangeCode(leader, space, code));
  return { joinRequestInbox };
}

export const whileLed = ({ core, leader }: LedSpace): readonly (() => void)[] =>
  core.record.get().kind === "shared"
    ? [completeReplacements(core), passOnBlocks(core, leader.engine.held.personal)]
    : [];

/** @param code a WebRTC offer or answer. Without it, an offer is made. */
async function exchangeCode(
  { spaces, network }: LeaderTab,
  space: SpaceTag,
  code: string | undefined,
): Promise<HandAnswer> {
  // Someone who joins by a code answers it at once, while the space is still opening.
  const core = (await spaces.whenLed(space))?.core;
  if (core === undefined) return handRequest.fallback;
  const mesh = network.peers.mesh(space);
  try {
    return await (code === undefined ? makeCode(core, mesh) : takeCode(core, mesh, code));
  } catch {
    // The browser refused to connect, or another code was made meanwhile.
    return handRequest.fallback;
  }
}
