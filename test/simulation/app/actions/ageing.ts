/** Disappearing messages, and the months after which they expire and the relay prunes its logs. */
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import { Channel } from "../model/model.ts";
import { mayPublish } from "../model/rules.ts";
import { surelyIf } from "../model/verdict.ts";
import type { Simulation } from "../simulation.ts";
import { type Feature, skipUnless, type Turn } from "../turn.ts";
import { post } from "./chat.ts";

/** Longer than a lease, and than the relay's delay before pruning. */
const monthDays = 31;
/** Guest links expire after a year, which the model does not track. */
const monthsMax = 11;
/** The clock jumps as after a sleep, so devices need a moment to notice and reconnect. */
const wakingMs = 20_000;

/** Other actions post nothing in its channel, so the model knows which messages expire. */
async function postDisappearing(turn: Turn): Promise<void> {
  const { workspace, disappearing } = turn.model;
  skipUnless(turn.offersWriting(workspace));
  const [space, name] = [turn.space(workspace), turn.sim.token("channel")];
  const id = await turn.attempt(space.catalog.createChannel(name));
  await turn.attempt(space.catalog.setStays(id, 7));
  const channel = new Channel(workspace, id, turn.did(`creates ${name} for disappearing messages`));
  disappearing.push(await post(turn, channel));
}

async function passMonth(turn: Turn): Promise<void> {
  const { sim, model } = turn;
  skipUnless(sim.world.aheadMs < monthsMax * monthDays * dayMs);
  await sim.sync();
  const act = turn.did("waits for a month");
  for (const message of model.disappearing.splice(0)) {
    // A message stays with its author until it is sent, which a new reader's never is.
    const isSendable = (): boolean =>
      message.wasSent || mayPublish(model, message.act, message.channel) === "yes";
    message.isDeleted.write(act, true, () => surelyIf(isSendable()));
  }
  await passDays(sim, monthDays);
}

export async function passDays(sim: Simulation, days: number): Promise<void> {
  sim.world.aheadMs += days * dayMs;
  await sim.relay.prune();
  await sim.kernel.sleep(wakingMs);
  await sim.sync();
}

export const ageing: Feature = {
  postDisappearing: { weight: 3, run: postDisappearing },
  expireMessages: {
    weight: 1,
    async run(turn) {
      if (turn.model.disappearing.length === 0) await postDisappearing(turn);
      await passMonth(turn);
    },
  },
  pruneLogs: {
    weight: 2,
    async run(turn) {
      await passMonth(turn);
      const heads = await turn.sim.relay.store.heads(turn.model.workspace.tag);
      turn.hasEffect = heads.some(({ from }) => from > 1);
      if (turn.hasEffect) turn.sim.log("the relay has pruned the workspace");
    },
  },
};
