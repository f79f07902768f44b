/** The database queries and memory that quotes cost in a long channel full of replies. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { type OpenChannel, stampOfName } from "@skein/client/runtime/chat/api.ts";
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import { draftPost } from "@skein/shared/chat/post.ts";
import type { Stamp } from "@skein/shared/crdt/crdt.ts";
import {
  eventually,
  openGeneral,
  talking,
  type Talker,
  textsIn,
  untilKept,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";

const [turns, perTurn] = [30, 10];

let world: AppWorld;
let ana: Talker;

/**
 * Message `turn/n` replies to message n/2 of the previous turn, so each is quoted twice or never.
 */
beforeEach(async () => {
  world = new AppWorld();
  [ana] = await talking(world, "Ana");
  ana.channel.close();
  let before: readonly Stamp[] = [];
  for (let turn = 0; turn < turns; turn++) {
    const messages = Array.from({ length: perTurn }, (_, at) => {
      const draft = draftPost(`${turn}/${at}`, Date.now());
      if (draft.kind === "refused") throw new Error(draft.reason);
      const message = before[at >> 1];
      return [draft.operation, ...(message ? [encodeAmendment({ kind: "answer", message })] : [])];
    });
    const written = await ana.space.core.append(ana.channel.id, () => messages.flat());
    const { head, lamport, index } = written;
    before = messages.map(({ length }, at) => ({
      id: { replica: head.replica, seq: head.to, index: index + at * length },
      lamport,
    }));
  }
  await untilKept(ana.space, ana.space);
});
afterEach(() => world.end());

const watchSingleReads = () => vi.spyOn(ana.space.core.device.queries, "message");
const keyOf = (channel: OpenChannel, words: string): string =>
  channel.messages.get().find(({ text }) => text === words)?.key ?? "";

function expectAllQuoted(channel: OpenChannel): void {
  const meant = textsIn(channel).map((text) => {
    const [turn = 0, at = 0] = text.split("/").map(Number);
    return turn === 0 ? undefined : `${turn - 1}/${at >> 1}`;
  });
  expect(channel.messages.get().map(({ answers }) => answers?.text)).toEqual(meant);
}

it("reads a quoted message from the database only if it is older than the loaded messages, and only once", async () => {
  const reads = watchSingleReads();
  const channel = await openGeneral(ana.space);
  expect(reads.mock.calls.length).toBe(perTurn / 2);
  await channel.loadOlder();
  expect(reads.mock.calls.length).toBe(perTurn);
  expectAllQuoted(channel);
});

it("an incoming reply has its quote immediately if the parent is loaded", async () => {
  const [here, there] = [await openGeneral(ana.space), await openGeneral(ana.space)];
  const shown = new Set<string | undefined>();
  here.messages.subscribe(() => {
    const last = here.messages.get().at(-1);
    if (last?.text === "yes") shown.add(last.answers?.text);
  });
  await there.post("yes", keyOf(there, "29/9"));
  await untilKept(ana.space, ana.space);
  expect([...shown]).toEqual(["29/9"]);
});

it("scrolling to the oldest messages and back loads the messages quoted by replies from the database again", async () => {
  const channel = await openGeneral(ana.space);
  await channel.reachDay(0);
  expectAllQuoted(channel);
  const reads = watchSingleReads();
  await channel.toNewest();
  expect(reads.mock.calls.length).toBe(perTurn / 2);
  expectAllQuoted(channel);
});

it("pinned messages and the targets of a reply or edit stay loaded during scrolling", async () => {
  const channel = await openGeneral(ana.space);
  const nameOf = (words: string) => channel.nameOf(keyOf(channel, words)) ?? "";
  await channel.pin(keyOf(channel, "29/9"), true);
  await untilKept(ana.space, ana.space);
  channel.changeDraft({ answers: nameOf("28/9") });
  channel.changeDraft({ edit: { message: nameOf("27/9"), text: "better" } });
  await channel.reachDay(0);
  expect(channel.pinned.get()).toMatchObject([{ text: "29/9" }]);
  expect(channel.draftAbout.get()?.text).toBe("27/9");
  channel.changeDraft({ edit: undefined });
  expect(channel.draftAbout.get()?.text).toBe("28/9");
});

it("deleting a disappearing message writes a deletion record that also expires, even if the user has scrolled away", async () => {
  const channel = await openGeneral(ana.space);
  await ana.space.catalog.setStays(channel.id, 1);
  await vi.waitFor(() => expect(ana.space.chat.channels.get()[0]?.stays?.days).toBe(1), eventually);
  await channel.post("fleeting");
  await untilKept(ana.space, ana.space);
  channel.remove(keyOf(channel, "fleeting"));
  await channel.reachDay(0);
  const append = vi.spyOn(ana.space.core, "append");
  ana.space.removals.finish();
  expect(append.mock.calls.map(([, , appending]) => appending)).toEqual([{ disappears: true }]);
});

it("a reloaded quote shows its message's current state", async () => {
  const [here, there] = [await openGeneral(ana.space), await openGeneral(ana.space)];
  await there.loadOlder();
  await there.edit(keyOf(there, "23/0"), "otherwise");
  // Avoids `remove`, which cancels unsent messages.
  const message = stampOfName(there.nameOf(keyOf(there, "23/1")) ?? "")!;
  await ana.space.core.append(there.id, () => [encodeAmendment({ kind: "delete", message })]);
  await untilKept(ana.space, ana.space);
  await here.reachDay(0);
  await here.toNewest();
  const [edited, , deleted] = here.messages.get().map(({ answers }) => answers);
  expect([edited, deleted]).toMatchObject([{ text: "otherwise" }, { state: "deleted", text: "" }]);
});

it("a channel opens before its pinned messages outside the page are loaded", async () => {
  const before = await openGeneral(ana.space);
  await before.pin(keyOf(before, "29/9"), true);
  await before.reachDay(0);
  await before.pin(keyOf(before, "0/9"), true);
  await untilKept(ana.space, ana.space);
  await expect.poll(() => before.pinned.get().length, eventually).toBe(2);
  const reads = watchSingleReads();
  const channel = await openGeneral(ana.space);
  const pinned = () => channel.pinned.get().map(({ text }) => text);
  expect(pinned()).not.toContain("0/9");
  expect(channel.messages.get().at(-1)?.isPinned).toBe(true);
  await expect.poll(pinned, eventually).toEqual(["0/9", "29/9"]);
  expect(reads.mock.calls.length).toBe(perTurn / 2 + 1);
});
