/** Drives the calls of whole apps, with mock media. */
import { expect, vi } from "vitest";
import type { CallEnd } from "@skein/client/runtime/calls/api.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { eventually, openGeneral, type Person, spaceOf } from "./app-people.ts";

export const expectSoon = <T>(read: () => T) => expect.poll(read, { timeout: 3_000, interval: 50 });
export const idOf = ({ space }: Person) => space.core.me;

/** A person's tab, with the calls of the general channel of a space or conversation. */
export async function phoneOf(person: Person, tag: SpaceTag = person.space.tag) {
  const space = await vi.waitFor(() => spaceOf(person.tab, tag), eventually);
  const calls = await person.tab.app.calls();
  const controls = await calls.controls();
  const place = { space: tag, channel: space.core.documents.general };
  const ends: CallEnd[] = [];
  calls.onEnded.on((end) => ends.push(end));
  return {
    ...person,
    calls,
    controls,
    place,
    ends,
    hardware: person.browser.calls,
    channel: await openGeneral(space),
    start: (video = false) => controls.join(place, { video, joinsOnly: false }),
    answer: () => controls.join(place, { video: false, joinsOnly: true }),
    caller: () => calls.live.get()[0]?.caller?.name,
    listed: () => calls.live.get().flatMap(({ members }) => members.map(({ name }) => name)),
    unread: () => space.conversation.get()?.unread,
    phase: () => calls.current.get()?.phase,
    links: () => calls.current.get()?.participants.map(({ name, link }) => `${name} ${link}`),
  };
}

export type Phone = Awaited<ReturnType<typeof phoneOf>>;
/** One for each person that a test has passed in. */
export type Phones = [Phone, Phone, Phone, Phone, ...Phone[]];

export async function connect(caller: Phone, ...others: Phone[]) {
  caller.start();
  for (const other of others) {
    await expectSoon(other.listed).not.toEqual([]);
    other.answer();
  }
  for (const { hardware } of [caller, ...others])
    await expectSoon(() => hardware.partners.length).toBe(others.length);
}

export const block = async ({ space }: Person, other: Person) =>
  (await space.moderation()).setBlocked(idOf(other), true);
