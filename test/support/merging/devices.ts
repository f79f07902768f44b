/** The devices of merging stories, and their connections. */
import { Lifetime } from "@skein/client/sdk/lifetime.ts";
import { notesFacade } from "@skein/client/sdk/notes.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { vi } from "vitest";
import type { Person } from "../app-people.ts";
import { untilIdle } from "../idle.ts";
import type { Outcome } from "./checker.ts";
import { OpenEditor } from "./open-editor.ts";

export const setOffline = async (isOffline: boolean, ...people: readonly Person[]) =>
  void (await Promise.all(people.map(({ tab }) => tab.app.setOffline(isOffline))));

export const idle = (...people: readonly Person[]): Promise<void> =>
  untilIdle(...people.map(({ browser }) => browser));

/** Exchanges edits with the relay, and disconnects before the device has settled them. */
export async function visitBriefly(person: Person): Promise<void> {
  const { core } = person.space;
  const head = core.head.get();
  await setOffline(false, person);
  const isDone = () => core.catchUp.isInSync.get() && core.sent.get().sentTo >= head;
  await vi.waitUntil(isDone, { interval: 2, timeout: 30_000 });
  await setOffline(true, person);
}

/** Makes a paragraph of each line. */
export async function createNote({ space }: Person, text: string): Promise<DocumentId> {
  const notes = notesFacade(space, Object.assign(new Lifetime(), { catchUpMs: 0 }));
  return (await notes.createNote("Plan", text.replaceAll("\n", "\n\n"))).id as DocumentId;
}

/** What the person finds on opening the note. */
export async function readNote({ space }: Person, note: DocumentId): Promise<Outcome> {
  const editor = await OpenEditor.open(space, note);
  await space.notes.crossings.settle(note);
  const { outcome } = editor;
  await editor.close();
  return outcome;
}
