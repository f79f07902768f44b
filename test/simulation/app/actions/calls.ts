/** A member starts a call, which only the channel's readers see, and one of them joins. */
import { topics } from "@skein/client/model/chat/statements.ts";
import type { Calls } from "@skein/client/runtime/calls/api.ts";
import type { Device } from "../device.ts";
import { reads } from "../model/rules.ts";
import { type Feature, skipUnless, type Turn } from "../turn.ts";
import { mayWriteIn, pickChannel } from "./chat.ts";

const spreadsWithinMs = 4_000;

async function call(turn: Turn): Promise<void> {
  const { sim, model, device: caller } = turn;
  skipUnless(sim.isConnected(caller));
  await sim.sync();
  const channel = pickChannel(turn);
  skipUnless(mayWriteIn(turn, channel) === "yes" && turn.reachesRelay === "yes");
  const place = { space: turn.space(channel.audience).tag, channel: channel.id };
  const callsOn = new Map<Device, Calls>();
  for (const device of sim.inUse.filter((each) => sim.isConnected(each)))
    callsOn.set(device, await (device === caller ? turn.tab : turn.pick(device.tabs)).app.calls());
  const others = [...callsOn.keys()].filter((device) => device !== caller);
  const lists = (device: Device): boolean =>
    callsOn
      .get(device)!
      .live.get()
      .some((each) => each.channel === channel.id);
  const blocks = ({ tabs }: Device, { person }: Device): boolean =>
    tabs[0]!.app.space(model.workspace.tag)?.people.blocked.get().has(person.id) === true;
  const join = async (device: Device): Promise<void> => {
    const controls = await callsOn.get(device)!.controls();
    controls.join(place, { video: false, joinsOnly: device !== caller });
    await sim.kernel.sleep(spreadsWithinMs);
  };

  await join(caller);
  turn.did(`starts a call in ${channel.audience.name}`);
  for (const device of others) {
    const isOwnRinging = channel.audience.kind === "direct" && device.person === caller.person;
    const isHidden = isOwnRinging || blocks(device, caller);
    const verdict = isHidden ? "no" : reads(model, channel.audience, device.person);
    if (verdict === "no" && lists(device)) sim.fail("an outsider sees a call", device.name);
    if (verdict === "yes" && !lists(device)) sim.fail("a member misses a call", device.name);
    if (device.browser.calls.isCapturing) sim.fail("a device captures unasked", device.name);
  }
  const guests = others.filter(lists);
  if (guests.length > 0) {
    const guest = turn.pick(guests);
    await join(guest);
    const isConnected = caller.browser.calls.partners.includes(guest.browser.calls);
    if (isConnected === blocks(caller, guest))
      sim.fail(isConnected ? "a blocked member hears a call" : "a call is silent", guest.name);
  }
  for (const calls of callsOn.values()) (await calls.controls()).hangUp();
  await sim.kernel.sleep(spreadsWithinMs);
  for (const device of callsOn.keys())
    if (lists(device) || device.browser.calls.isCapturing) sim.fail("a call stays on", device.name);
  const open = await turn.space(channel.audience).chat.open(channel.id);
  const line = open.messages.get().findLast(({ statement }) => statement?.topic === topics.call);
  open.close();
  if (line?.isMine && line.rewordsAtMs !== undefined && !caller.browser.full)
    sim.fail("a call has no outcome", caller.name);
}

export const calls: Feature = { call: { weight: 4, run: call } };
