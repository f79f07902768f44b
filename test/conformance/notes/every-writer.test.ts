/**
 * The rule for merges by content. Where both sides changed one word, number, date or phrase, one side's
 * whole version stands, and accepting the suggestions gives the other's. Other changes all apply, equal
 * ones once. `SKEIN_SEED` chooses the edits, and `SKEIN_MERGED_LINES` the number of lines per sentence.
 * @module-tag real-time
 */
import type { Space } from "@skein/client/engine/space.ts";
import { guestHeader } from "@skein/client/model/chat/imported.ts";
import { plainText } from "@skein/client/model/content/content.ts";
import { LiveContent } from "@skein/client/model/content/live-content.ts";
import { guestNoteId } from "@skein/client/model/note/derived-ids.ts";
import { copyComments } from "@skein/client/runtime/audiences/copy-comments.ts";
import { runtimeOf } from "@skein/client/sdk/space.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import * as fc from "fast-check";
import { expect, inject, it, onTestFinished } from "vitest";
import { arrive, eventually, joined, spaceOf, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { edit, paragraph, sharingOf, untilReads } from "../../support/note-places.ts";
import { startRelay, yjsRooms } from "../../support/relay.ts";
import { sdkPair } from "../../support/sdk-world.ts";
import { acceptAll, suggestedIn, suggestionsOf } from "../../support/suggested.ts";
import { deliver, withFiles } from "../../support/synced-folder.ts";
import { commentsIn } from "../../support/typist.ts";
import { YjsEditor } from "../../support/yjs-editor.ts";

/** Each list holds a sentence's original value, and two others that mixing would garble. */
const sentences: readonly (readonly [line: string, values: readonly string[][]])[] = [
  [
    "The whole group meets at _ in the old hall and pays _ euros for the evening.",
    [
      ["10:00", "11:00", "10:30"],
      ["20", "30", "25"],
    ],
  ],
  [
    "We plan to test the new pump for _ and will then write to _ about the result.",
    [
      ["one billing cycle", "six weeks", "two months"],
      ["ana@old.org", "bea@old.org", "ana@new.org"],
    ],
  ],
  [
    "Please ask _ whether the big tent can be back here by _ at the latest.",
    [
      ["Jo", "Joe", "Jon"],
      ["3 May", "4 May", "3 June"],
    ],
  ],
  [
    "Wir treffen uns alle am _ vor dem Rathaus und bringen die _ für das Fest mit.",
    [
      ["3.5.2027", "4.5.2027", "3.6.2027"],
      ["Stühle", "Klappstühle", "Stühlchen"],
    ],
  ],
  [
    "Die Miete für den großen Saal beträgt _ Euro und ist bis zum _ zu überweisen.",
    [
      ["1.200,50", "1.300,50", "1.200,90"],
      ["3. Mai", "4. Mai", "3. Juni"],
    ],
  ],
  [
    "来週の会議は_に始まり、参加する人の会費は_円になる予定です。",
    [
      ["10時00分", "11時00分", "10時30分"],
      ["二千", "三千", "二千五百"],
    ],
  ],
  [
    "私たちは来月_へ行って、駅の近くの店で新しい_を買うつもりです。",
    [
      ["東京", "北京", "東北"],
      ["テーブル", "ケーブル", "テープ"],
    ],
  ],
];

interface Story {
  readonly base: string[];
  /** The lines as the side that wins a conflict wrote them, and as the other did. */
  readonly winner: string[];
  readonly loser: string[];
  readonly merged: string[];
  readonly accepted: string[];
  readonly conflicts: number;
}

async function story(): Promise<Story> {
  const count = Number(process.env["SKEIN_MERGED_LINES"] ?? 3);
  const choice = fc.tuple(fc.nat(2), fc.nat(2));
  const choices = await fc.sample(fc.noBias(fc.tuple(choice, choice)), {
    numRuns: count * sentences.length,
    seed: inject("propertySeed"),
  });
  const linesOf = (pick: (wins: number, loses: number) => number): string[] =>
    choices.map((places, at) => {
      const [line, values] = sentences[at % sentences.length] as [string, string[][]];
      const words = places.map(([wins, loses], place) => values[place][pick(wins, loses)]);
      return `No${at}: ${words.reduce<string>((text, word) => text.replace("_", word), line)}`;
    });
  return {
    base: linesOf(() => 0),
    winner: linesOf((wins) => wins),
    loser: linesOf((_, loses) => loses),
    merged: linesOf((wins, loses) => wins || loses),
    accepted: linesOf((wins, loses) => loses || wins),
    conflicts: choices.flat().filter(([wins, loses]) => wins && loses && wins !== loses).length,
  };
}

async function linesIn(space: Space, note: DocumentId): Promise<string[]> {
  const open = await space.notes.open(note);
  const live = new LiveContent(noteContent(open.doc));
  const lines = live.content.map((block) => plainText([block]).replaceAll("\n", ""));
  live.close();
  await open.close();
  return lines.filter(Boolean);
}

async function expectRule(
  { merged, accepted, conflicts }: Story,
  space: Space,
  note: DocumentId,
  by: Space | undefined,
  against: Space | undefined,
): Promise<void> {
  await expect.poll(() => linesIn(space, note), eventually).toEqual(merged);
  const authors = { by: by?.core.me, crossing: { against: against?.core.me } };
  await expect
    .poll(() => suggestionsOf(space, note), eventually)
    .toMatchObject(Array.from({ length: conflicts }, () => authors));
  await acceptAll(space, note);
  expect(await linesIn(space, note)).toEqual(accepted);
}

const markdown = (lines: readonly string[]): string => `${lines.join("\n\n")}\n`;

it("a program's replacements stand against its base, and a member's become suggestions", async () => {
  const [told, { ana, bot }] = await Promise.all([story(), sdkPair()]);
  const { id } = await ana.createNote("Plan", markdown(told.base));
  await ana.updateNote(id, () => markdown(told.loser));
  await deliver(ana, bot);
  for (const _ of ["once", "again"])
    await bot.updateNote(id, markdown(told.winner), { base: markdown(told.base) });
  const [member, program] = [runtimeOf(ana).space, runtimeOf(bot).space];
  await expectRule(told, member, id as DocumentId, member, program);
});

it("a folder's save stands, and a member's replacements become suggestions", async () => {
  const told = await story();
  const folder = await withFiles({ "Plan.md": markdown(told.base) });
  await folder.space.updateNote("Plan", () => markdown(told.loser));
  folder.write("Plan.md", markdown(told.winner));
  await folder.sync();
  expect(folder.read("Plan.md")).toBe(markdown(told.merged));
  await expectRule(
    told,
    folder.live,
    folder.id("Plan"),
    folder.live,
    runtimeOf(folder.joined).space,
  );
});

async function withNote(lines: readonly string[]) {
  const world = new AppWorld();
  onTestFinished(() => world.end());
  world.relay();
  const rooms = await startRelay({ yjs: yjsRooms({ access: { mode: "token", token: "open" } }) });
  onTestFinished(() => rooms.close());
  world.rooms = `ws://127.0.0.1:${rooms.port}`;
  const [ana] = await together(world, "Ana");
  const place = { space: ana.space.tag, note: await ana.space.catalog.createNote("Plan") };
  await edit(ana, place, () => lines.map(paragraph));
  return { world, ana, place, port: rooms.port };
}

async function withGuest(lines: readonly string[]) {
  const { world, ana, place } = await withNote(lines);
  const link = await (await sharingOf(ana, place)).createLink("editor");
  const gus = await arrive(world, "Gus");
  const space = await joined(gus.tab, link);
  const copy = { space: space.tag, note: guestNoteId(space.tag) };
  await untilReads(gus, copy, ...lines);
  await untilIdle(ana.browser, gus.browser);
  return { ana, place, gus: { ...gus, space }, copy };
}

it("a member's words stand, and a guest's become suggestions that the guest sees too", async () => {
  const told = await story();
  const { ana, place, gus, copy } = await withGuest(told.base);
  const { platform, name } = ana.space.core.device;
  // The host merges only when both edits have arrived.
  await platform.locks.request(`${name}/copying/${place.note}`, async () => {
    await edit(ana, place, () => told.winner.map(paragraph));
    await edit(gus, copy, () => told.loser.map(paragraph));
    await untilReads(ana, copy, ...told.loser);
  });
  await untilReads(gus, copy, ...told.merged);
  await expect
    .poll(() => suggestionsOf(gus.space, copy.note), eventually)
    .toMatchObject(
      Array.from({ length: told.conflicts }, () => ({
        by: undefined,
        crossing: { against: undefined },
      })),
    );
  expect(await suggestedIn(gus.space, copy.note)).toEqual(await suggestedIn(ana.space, place.note));
  await expectRule(told, ana.space, place.note, undefined, ana.space);
  await untilReads(gus, copy, ...told.accepted);
  const guests = { space: spaceOf(ana.tab, copy.space), note: copy.note };
  await copyComments(guests, { space: ana.space, note: place.note }, guestHeader);
  expect(await suggestionsOf(ana.space, place.note)).toHaveLength(told.conflicts);
  expect(await commentsIn(ana.space, place.note)).toHaveLength(told.conflicts);
});

it.each(["guest", "member"])(
  "names only a member whose edit loses to an offline guest's, if the %s wrote last",
  async (last) => {
    const { ana, place, gus, copy } = await withGuest(["We meet at 10:00 in the hall."]);
    await gus.tab.app.setOffline(true);
    const guestEdits = () => edit(gus, copy, () => [paragraph("We meet at 10:30 in the hall.")]);
    if (last === "member") await guestEdits();
    await edit(ana, place, () => [paragraph("We meet at 11:00 in the hall.")]);
    await untilReads(ana, copy, "We meet at 11:00 in the hall.");
    if (last === "guest") await guestEdits();
    await gus.tab.app.setOffline(false);
    for (const [space, note] of [
      [ana.space, place.note],
      [gus.space, copy.note],
    ] as const) {
      await expect.poll(() => suggestedIn(space, note), eventually).toHaveLength(1);
      const [[standing, other]] = await suggestedIn(space, note);
      expect(new Set([standing, other])).toEqual(new Set(["10:30", "11:00"]));
      await expect
        .poll(() => linesIn(space, note), eventually)
        .toEqual([`We meet at ${standing} in the hall.`]);
    }
    const [[, lost]] = await suggestedIn(ana.space, place.note);
    const { me } = ana.space.core;
    const by = lost === "11:00" ? me : undefined;
    await expect
      .poll(() => suggestionsOf(ana.space, place.note), eventually)
      .toMatchObject([{ by, crossing: { against: undefined } }]);
  },
);

it("a member's words stand, and an external editor's become suggestions", async () => {
  const told = await story();
  const { ana, place, port } = await withNote(told.base);
  const { publishing, catalog } = ana.space;
  await publishing.publish(place.note, "open");
  const room = catalog.notes.get()[0]?.published?.address.room ?? "";
  onTestFinished(() => YjsEditor.closeAll());
  const [fred, witness] = await Promise.all(
    [0, 1].map(async () => {
      const { doc } = await new YjsEditor({ port, room, version: 3, token: "open" }).synced();
      return new LiveContent(doc.getXmlFragment("default"));
    }),
  );
  const untilShows = (live: LiveContent, lines: readonly string[]): Promise<void> =>
    expect.poll(() => plainText(live.content).split("\n"), eventually).toEqual(lines);
  await untilShows(fred, told.base);
  await ana.tab.app.setOffline(true);
  await expect
    .poll(() => publishing.bridges.get().get(place.note)?.kind, eventually)
    .toBe("connecting");
  await edit(ana, place, () => told.winner.map(paragraph));
  fred.put(told.loser.map(paragraph), undefined);
  await untilShows(witness, told.loser);
  await ana.tab.app.setOffline(false);
  await untilShows(fred, told.merged);
  await expectRule(told, ana.space, place.note, undefined, ana.space);
  await untilShows(fred, told.accepted);
});
