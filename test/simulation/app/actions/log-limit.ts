/** Members come and go until the workspace has had more logs than it may use at once. */
import { limits } from "@skein/shared/protocol/limits.ts";
import { replace } from "../../../support/virtual/time.ts";
import type { Audience } from "../model/model.ts";
import { type Feature, founder, Turn } from "../turn.ts";
import { pickChannel, post } from "./chat.ts";
import { invite, join, rule } from "./members.ts";

async function joinPostAndGo(turn: Turn): Promise<void> {
  const { sim, model } = turn;
  await join(turn, await invite(turn, "editor"), "editor", sim.token("Member"));
  const member = new Turn(sim, turn.pick(sim.devices.slice(-1)), turn.random);
  await sim.sync();
  await sim.until("former members' logs keep a new member out", () => {
    const members = turn.space(model.workspace).members.get();
    return members.some(({ id }) => id === member.person.id);
  });
  await post(member, pickChannel(member));
  await sim.sync();
  sim.lose(member.device);
  const act = await rule(turn, member.person, undefined, "yes");
  model.rule(act, model.workspace, member.person, undefined);
  await sim.sync();
}

async function exceedLogLimit(turn: Turn): Promise<void> {
  const { sim, model } = turn;
  const countLogs = async ({ tag }: Audience): Promise<number> =>
    (await sim.relay.store.heads(tag)).length;
  await sim.endFaults();
  // The limit applies to every space, and leaves room for one more log.
  const logsMax = Math.max(...(await Promise.all(model.audiences.map(countLogs)))) + 1;
  const restore = replace(limits, { logsMax });
  try {
    while ((await countLogs(model.workspace)) <= logsMax) await joinPostAndGo(turn);
  } finally {
    restore();
  }
}

/** It needs the option `isLargeSpace`, so options.ts inserts its step. */
export const logLimit: Feature = {
  exceedLogLimit: { weight: 0, by: founder, run: exceedLogLimit },
};
