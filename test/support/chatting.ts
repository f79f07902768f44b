/** Steps and checks for people who have a channel open (app-people.ts). */
import { expect, vi } from "vitest";
import {
  arrive,
  eventually,
  inviteFrom,
  joined,
  openGeneral,
  spaceOf,
  type Talker,
  untilKept,
} from "./app-people.ts";
import type { AppWorld } from "./app-world.ts";
import { untilIdle } from "./idle.ts";

export const idle = (...people: readonly Talker[]): Promise<void> =>
  untilIdle(...people.map(({ browser }) => browser));

export const keyOf = ({ channel }: Talker, wanted: string): Promise<string> =>
  vi.waitFor(() => {
    const message = channel.messages.get().find(({ text, pending }) => text === wanted && !pending);
    if (message === undefined) throw new Error(`no message "${wanted}"`);
    return message.key;
  }, eventually);

/** Deletes a message without waiting for the undo period. */
export async function remove(person: Talker, text: string): Promise<void> {
  person.channel.remove(await keyOf(person, text));
  person.space.removals.finish();
}

/** A message that an owner removed reads "(removed)". */
export const expectShown = (people: readonly Talker[], texts: readonly string[]): Promise<void> =>
  vi.waitFor(() => {
    const shown = people.map(({ channel }) =>
      channel.messages
        .get()
        .map((each) => (each.isRemovedByOwner === true ? "(removed)" : each.text)),
    );
    expect(shown).toEqual(people.map(() => texts));
  }, eventually);

export async function newcomer(world: AppWorld, name: string, host: Talker): Promise<Talker> {
  const { browser, tab } = await arrive(world, name);
  const space = await joined(tab, await inviteFrom(host.space));
  await untilKept(space, host.space);
  return { browser, tab, space, channel: await openGeneral(space) };
}

/** The first person starts the conversation and posts "hello". */
export async function conversationOf(
  kind: "direct" | "private",
  first: Talker,
  second: Talker,
): Promise<[Talker, Talker]> {
  const others = [second.space.core.me];
  const tag = await first.tab.app.conversations.start(first.space.tag, {
    kind,
    name: "shed",
    others,
  });
  const enter = async (person: Talker): Promise<Talker> => {
    const space = await vi.waitFor(() => spaceOf(person.tab, tag), eventually);
    return { ...person, space, channel: await openGeneral(space) };
  };
  const starter = await enter(first);
  await starter.channel.post("hello");
  const other = await enter(second);
  await keyOf(other, "hello");
  return [starter, other];
}
