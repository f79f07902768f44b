/** A newcomer to a channel whose snapshot has reactions, replies and edits in several segments. */
import type { Space } from "@skein/client/engine/space.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import type { RawOperation, Stamp } from "@skein/shared/crdt/crdt.ts";
import { objectBytesMax } from "@skein/shared/crypto/encrypted-object.ts";
import { post } from "@skein/shared/device/ready-entries.contract.ts";
import { decodeManifest } from "@skein/shared/device/snapshot/manifest.ts";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import { SnapshotStore } from "@skein/shared/device/snapshot/stored-snapshots.ts";
import { snapshotRules } from "@skein/shared/read-models/snapshot/snapshot-rules.ts";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import {
  arrive,
  eventually,
  inviteFrom,
  joined,
  openGeneral,
  textsIn,
  together,
  untilKept,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  const prompt = { idleAfterMs: 300, spreadMs: 0, againAfterMs: 500 };
  world.snapshots = { ...snapshotPolicy, ...prompt, worthEntries: 20, publishEntries: 20 };
  relay = world.relay();
});
afterEach(async () => {
  vi.restoreAllMocks();
  await world.end();
});

async function write({ core }: Space, ...operations: RawOperation[]): Promise<Stamp> {
  const { head, lamport, index } = await core.append(core.documents.general, () => operations);
  return { id: { replica: head.replica, seq: head.to, index }, lamport };
}

const published = ({ core }: Space) => core.board.notices.get(core.replica)?.published;

it("shows the newest messages without older segments, and the oldest with its reactions once it arrives", async () => {
  const [{ space }] = await together(world, "Ana");
  const link = await inviteFrom(space);
  const [timeMs, emoji] = [Date.now(), "👍"];
  const oldest = await write(space, post("first draft", timeMs));
  const deleted = await write(space, post("regretted", timeMs));
  // Long texts end a segment early.
  for (let number = 0; number < 20; number++)
    await write(space, post(`${number} `.padEnd(16_000, "x"), timeMs));
  const replyLink = encodeAmendment({ kind: "answer", message: oldest });
  const newest = await write(space, post("a reply", timeMs), replyLink);
  await write(
    space,
    encodeAmendment({ kind: "edit", message: oldest, timeMs, text: "second draft" }),
    encodeAmendment({ kind: "react", message: oldest, emoji }),
    encodeAmendment({ kind: "delete", message: deleted }),
    encodeAmendment({ kind: "edit", message: newest, timeMs, text: "an edited reply" }),
    encodeAmendment({ kind: "react", message: newest, emoji }),
  );
  await expect.poll(() => published(space)?.entries, eventually).toBe(space.core.head.get());
  const { kv, suite } = space.core.device;
  const held = await new SnapshotStore(kv, space.tag).held();
  const manifest = held && decodeManifest(suite, space.tag, held.manifest);
  if (manifest === undefined || isMalformed(manifest)) throw new Error("no snapshot");
  const parts = manifest.parts.filter(({ document }) => document === space.core.documents.general);
  expect(parts).toMatchObject([{ kind: "channel", segments: { length: 2 } }]);
  let hidden = parts.flatMap(
    (part) => (part.kind === "channel" && part.segments[0]?.object.chunks) || [],
  );
  const blob = relay.store.blob.bind(relay.store);
  relay.store.blob = async (tag, id) => (hidden.includes(id) ? undefined : blob(tag, id));

  const ben = await joined((await arrive(world, "Ben")).tab, link);
  const channel = await openGeneral(ben);
  const shown = new Set<string | undefined>();
  channel.messages.subscribe(() => {
    for (const { text, answers } of channel.messages.get()) shown.add(text).add(answers?.text);
  });
  await expect
    .poll(() => channel.messages.get().at(-1), eventually)
    .toMatchObject({ text: "an edited reply", reactions: [{ emoji }] });
  // This entry arrives before the segment of its message.
  await write(space, encodeAmendment({ kind: "react", message: oldest, emoji: "🎉" }));
  await untilKept(ben, space);
  await expect.poll(() => ben.sync.get().coming, eventually).toBe(1);
  expect(textsIn(channel)).not.toContain("second draft");

  hidden = [];
  await expect.poll(() => ben.sync.get().coming, eventually).toBe(0);
  await channel.loadOlder();
  await expect
    .poll(() => channel.messages.get().slice(0, 2), eventually)
    .toMatchObject([
      { text: "second draft", reactions: [{ emoji }, { emoji: "🎉" }], answered: 1 },
      { isDeleted: true },
    ]);
  await expect
    .poll(() => channel.messages.get().at(-1)?.answers?.text, eventually)
    .toBe("second draft");
  expect(["first draft", "regretted", "a reply"].filter((text) => shown.has(text))).toEqual([]);
});

it("tells only owners that a snapshot cannot be built, until one is published", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const fold = vi.spyOn(snapshotRules, "fold").mockImplementation(async (step, document) => {
    await step.encrypt(document, new Uint8Array(objectBytesMax + 1));
    return [];
  });
  const problemsOf = ({ tab }: typeof ana) => tab.app.troubles.get().map(({ kind }) => kind);
  for (let number = 0; number < 20; number++) await write(ana.space, post(`${number}`, Date.now()));
  await expect.poll(() => problemsOf(ana), eventually).toEqual(["snapshot failed"]);
  const failure = () => ben.tab.app.link.status.get().spaces.get(ben.space.tag)?.snapshots.failure;
  await expect.poll(failure, eventually).toMatch(/is too large/);
  expect(problemsOf(ben)).toEqual([]);
  fold.mockRestore();
  await expect.poll(() => problemsOf(ana), eventually).toEqual([]);
  expect(published(ana.space) ?? published(ben.space)).toBeDefined();
});
