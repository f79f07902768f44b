/** Reading, editing and sharing notes in any audience. */
import { expect, vi } from "vitest";
import { type Content, Element, plainText, Text } from "@skein/client/model/content/content.ts";
import { LiveContent } from "@skein/client/model/content/live-content.ts";
import { createFileDownloader } from "@skein/client/runtime/api/file-downloader.ts";
import type { NotePlace, NoteSharing } from "@skein/client/runtime/audiences/sharing-api.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { NoteFiles } from "@skein/client/runtime/files/note-files.ts";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import { eventually, spaceOf } from "./app-people.ts";
import type { Tab } from "./app-world.ts";

interface User {
  readonly tab: Tab;
}

export const paragraph = (text: string): Element =>
  new Element("paragraph", {}, [new Text([{ text, marks: {} }])]);

/** Resolves with the content afterwards. */
export async function edit(
  { tab }: User,
  { space, note }: NotePlace,
  change = (now: Content) => now,
): Promise<Content> {
  const open = await spaceOf(tab, space).notes.loaded.carry(note);
  const live = new LiveContent(open.doc.getXmlFragment(open.fragment));
  live.put(change(live.content), undefined);
  const { content } = live;
  live.close();
  await open.close();
  return content;
}

export const append = (user: User, place: NotePlace, block: string | Element): Promise<Content> =>
  edit(user, place, (now) => [...now, typeof block === "string" ? paragraph(block) : block]);

export async function written(
  user: User,
  space: Space,
  title: string,
  text: string,
): Promise<NotePlace> {
  const place = { space: space.tag, note: await space.catalog.createNote(title) };
  await append(user, place, text);
  return place;
}

export const linesOf = async (user: User, place: NotePlace): Promise<string[]> =>
  plainText(await edit(user, place))
    .split("\n")
    .filter(Boolean);

export const untilReads = (user: User, place: NotePlace, ...lines: string[]): Promise<void> =>
  vi.waitFor(async () => expect(await linesOf(user, place)).toEqual(lines), {
    ...eventually,
    interval: 100,
  });

export const sharingOf = ({ tab }: User, { space, note }: NotePlace): Promise<NoteSharing> =>
  tab.app.sharing.open(space, note);

/** Resolves with the file's name in the text. */
export async function attach(user: User, place: NotePlace, text: string): Promise<string> {
  const space = spaceOf(user.tab, place.space);
  const files = await space.files();
  const object = await files.keep(new Blob([text]), () => {}, new AbortController().signal);
  const file = { name: "a.txt", object, preview: undefined };
  await files.say([file]);
  await new NoteFiles(space.core, place.note).attach([file]);
  await append(
    user,
    place,
    new Element("file", { file: nameOfObject(object), name: file.name }, []),
  );
  return nameOfObject(object);
}

export async function fileText(
  { tab }: User,
  place: NotePlace,
  name: string,
): Promise<string | undefined> {
  const space = spaceOf(tab, place.space);
  const [files, file] = [
    await space.files(),
    await new NoteFiles(space.core, place.note).find(name),
  ];
  if (file === undefined || !(await createFileDownloader()(files, file.object))) return undefined;
  return (await files.open(file.object, ""))?.text();
}
