/** Two members who have each edited one note offline, in complete apps with in-memory disks. */
import { setImmediate as nextTurn, setTimeout as pause } from "node:timers/promises";
import type { TailUpdate } from "@skein/shared/device/tail-rows.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { flushIntervalMs } from "@skein/shared/note/note-session.ts";
import { arrive, joined, type Person, spaceOf } from "../../support/app-people.ts";
import type { AppWorld } from "../../support/app-world.ts";
import { createNote, idle, setOffline } from "../../support/merging/devices.ts";
import { OpenEditor } from "../../support/merging/open-editor.ts";
import { article, planDay, typeDay } from "./day.ts";

/** At seven keys a second, three keys share an update. */
const keyMs = Math.ceil(flushIntervalMs / 3);

export interface Apart {
  readonly ana: Person;
  readonly ben: Person;
  readonly note: DocumentId;
  /** The updates that both had, and those that each wrote afterwards. */
  readonly base: readonly TailUpdate[];
  readonly edits: readonly TailUpdate[];
}

export async function editApart(world: AppWorld, count: number): Promise<Apart> {
  const [ana, ben] = await twoMembers(world);
  const text = article();
  const note = await createNote(ana, text);
  await idle(ana, ben);
  await setOffline(true, ana, ben);
  const base = await storedUpdates(ana, note);
  const edits: TailUpdate[] = [];
  for (const [at, day] of planDay(text, count).entries()) {
    const person = [ana, ben][at];
    const editor = await OpenEditor.open(person.space, note);
    if (editor.text !== text) throw new Error("the note is not the article");
    editor.afterKey = async () => {
      world.aheadMs += keyMs;
      do await nextTurn();
      while (person.space.core.pending > 0);
    };
    await typeDay(editor, day);
    await editor.close();
    edits.push(...(await storedUpdates(person, note)).slice(base.length));
  }
  return { ana, ben, note, base, edits };
}

async function twoMembers(world: AppWorld): Promise<readonly [Person, Person]> {
  world.relay();
  const [ana, ben] = [await arrive(world, "Ana"), await arrive(world, "Ben")];
  const space = spaceOf(ana.tab, await ana.tab.app.createSpace("Garden"));
  while (space.sync.get().network.kind !== "connected") await pause(10);
  const invite = await space.createInvite({
    role: "editor",
    expiresMs: undefined,
    uses: undefined,
  });
  if (invite.kind !== "link") throw new Error(invite.detail);
  return [
    { ...ana, space },
    { ...ben, space: await joined(ben.tab, invite.url) },
  ];
}

async function storedUpdates({ space }: Person, note: DocumentId): Promise<readonly TailUpdate[]> {
  const { core } = space;
  await core.untilApplied(core.head.get());
  const { snapshot, updates } = await core.device.models.document(core.tag, note);
  if (snapshot !== undefined) throw new Error("the note was compacted before it was read");
  return updates;
}
