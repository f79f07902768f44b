/** People who share a space, each with a browser of their own (app-world.ts). */
import { expect, vi } from "vitest";
import { draftPost } from "@skein/shared/chat/post.ts";
import { readUnsentMarker } from "@skein/shared/device/unsent-marker.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { OpenChannel } from "@skein/client/runtime/chat/api.ts";
import type { Role } from "@skein/client/engine/api/members.ts";
import type { Space } from "@skein/client/engine/space.ts";
import type { Comparison } from "@skein/client/engine/api/sync.ts";
import { textQuery } from "@skein/client/model/search/text-query.ts";
import type { AppWorld, Browser, Tab } from "./app-world.ts";
import { untilIdle } from "./idle.ts";

export const eventually = { timeout: 30_000, interval: 10 };

export interface Person {
  readonly browser: Browser;
  readonly tab: Tab;
  readonly space: Space;
}

/** A person with the *general* channel open. */
export interface Talker extends Person {
  readonly channel: OpenChannel;
}

type Each<Names extends readonly string[], Who> = { readonly [Index in keyof Names]: Who };

/** The first person creates a space and the others join. Resolves when all are in sync and idle. */
export async function together<const Names extends readonly string[]>(
  world: AppWorld,
  ...names: Names
): Promise<Each<Names, Person>> {
  const people: Person[] = [];
  let link: string | undefined;
  for (const name of names) {
    const { browser, tab } = await arrive(world, name);
    const space =
      link === undefined
        ? spaceOf(tab, await tab.app.createSpace("Garden", { ranked: !unranked.has(world) }))
        : await joined(tab, link);
    people.push({ browser, tab, space });
    if (names.length > 1) link ??= await inviteFrom(space);
  }
  for (const { space } of people) await untilMembers(space, names.length);
  await untilIdle(...people.map(({ browser }) => browser));
  return people as Each<Names, Person>;
}

const unranked = new WeakSet<AppWorld>();

/** Makes `together` and `talking` create spaces whose owners are equal. */
export function withoutRanks(world: AppWorld): AppWorld {
  unranked.add(world);
  return world;
}

export async function talking<const Names extends readonly string[]>(
  world: AppWorld,
  ...names: Names
): Promise<Each<Names, Talker>> {
  const people: readonly Person[] = await together(world, ...names);
  const talkers = await Promise.all(people.map(talker));
  await untilIdle(...people.map(({ browser }) => browser));
  return talkers as Each<Names, Talker>;
}

/** The same person in another tab of their browser, or in the first one after a reload. */
export async function another(
  { browser, space }: Person,
  options: Parameters<Browser["tab"]>[0] = {},
): Promise<Talker> {
  const tab = await browser.tab(options);
  return talker({ browser, tab, space: spaceOf(tab, space.tag) });
}

/** Creates a person who has entered a name but has no space yet. */
export async function arrive(
  world: AppWorld,
  name: string,
): Promise<{ readonly browser: Browser; readonly tab: Tab }> {
  const browser = world.browser(name);
  const tab = await browser.tab();
  await tab.app.introduce(name);
  return { browser, tab };
}

export function spaceOf({ app }: Tab, tag: SpaceTag): Space {
  const space = app.space(tag);
  if (space === undefined) throw new Error(`no space ${tag}`);
  return space;
}

export async function inviteFrom(space: Space, role: Role = "editor"): Promise<string> {
  await vi.waitFor(() => expect(space.sync.get().network.kind).toBe("connected"), eventually);
  const invite = await space.createInvite({
    role,
    expiresMs: undefined,
    uses: undefined,
  });
  if (invite.kind !== "link") throw new Error(invite.detail);
  return invite.url;
}

export async function joined(tab: Tab, link: string): Promise<Space> {
  const tag = await tab.app.join(link);
  if (typeof tag !== "string") throw new Error(`${tag.reason}: ${tag.detail}`);
  return spaceOf(tab, tag);
}

/**
 * Waits until the device and the relay have `count` certificates. Each one restarts the sessions.
 */
export const untilNewKeys = ({ core }: Space, count: number) =>
  vi.waitFor(() => {
    const { certificates, undelivered, ahead } = core.record.get();
    expect([certificates.length, undelivered, ahead]).toEqual([count, undefined, undefined]);
  }, eventually);

/** Waits for `count` members, so that later writes are addressed to all of them. */
export const untilMembers = (space: Space, count: number) =>
  vi.waitFor(() => expect(space.members.get()).toHaveLength(count), eventually);

/** Compares the state of all online devices, and returns the result. */
export async function compared(space: Space): Promise<Comparison> {
  const before = space.comparison.result.get()?.atMs;
  const stop = space.comparison.start();
  const over = await vi.waitFor(
    () => {
      const comparison = space.comparison.result.get();
      if (comparison?.isOver !== true || comparison.atMs === before) throw new Error("not yet");
      return comparison;
    },
    { timeout: 20_000, interval: 20 },
  );
  stop();
  return over;
}

export function openGeneral(space: Space): Promise<OpenChannel> {
  const [first] = space.chat.channels.get();
  if (first === undefined) throw new Error("no channel");
  return space.chat.open(first.id);
}

/**
 * Posts up to 255 messages in one entry. Signing and committing hundreds of separate entries takes
 * many seconds on a busy machine.
 */
export async function postTogether(
  { space: { core }, channel }: Talker,
  texts: readonly string[],
): Promise<void> {
  const operations = texts.map((text) => {
    const draft = draftPost(text, core.device.env.clock.now());
    if (draft.kind === "refused") throw new Error(draft.reason);
    return draft.operation;
  });
  const { head } = await core.append(channel.id, () => operations);
  await core.untilApplied(head.to);
}

/**
 * Waits until the author's messages are stored. Received messages are displayed before they are
 * committed, so closing the tab earlier would drop them.
 */
export const untilKept = ({ core }: Space, author: Space) =>
  vi.waitFor(() => {
    const { log, head, pending } = author.core;
    expect(pending).toBe(0);
    expect(core.vector.get().get(log)).toBeGreaterThanOrEqual(head.get());
  }, eventually);

/** Waits until the device has noticed that it is disconnected. */
export async function untilAlone({ space }: Person): Promise<void> {
  const { core } = space;
  await vi.waitFor(async () => {
    expect(core.isAlone()).toBe(true);
    expect(await readUnsentMarker(core.device.kv, core.tag)).toBeDefined();
  }, eventually);
}

export const wordsAlone = (typed: string) => textQuery(typed, { members: [], documents: [] });

export const textsIn = (channel: OpenChannel): readonly string[] =>
  channel.messages.get().map(({ text }) => text);

const talker = async (person: Person): Promise<Talker> => ({
  ...person,
  channel: await openGeneral(person.space),
});
