/** Makes members act while apart, and compacts what their devices have stored. */
import { stores } from "@skein/shared/device/stores.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { noteSnapshot } from "@skein/client/runtime/notes/note-snapshot.ts";
import { storeNoteHistory } from "@skein/client/runtime/notes/past.ts";
import type { Person } from "./app-people.ts";
import { untilIdle } from "./idle.ts";

export const idle = (...people: readonly Pick<Person, "browser">[]): Promise<unknown> =>
  untilIdle(...people.map(({ browser }) => browser));

/** Runs `act` while all are offline. They then reconnect one by one, in this order. */
export async function apart(people: readonly Person[], act: () => Promise<unknown>): Promise<void> {
  await idle(...people);
  for (const { tab } of people) await tab.app.setOffline(true);
  await act();
  for (const person of people) {
    await person.tab.app.setOffline(false);
    await idle(person);
  }
  await idle(...people);
}

/** Compacts a note, or else the catalog. */
export async function compact({ space }: Person, note?: DocumentId): Promise<void> {
  const { core, tag, catalog } = space;
  const { kv, store } = core.device;
  if (note !== undefined) await storeNoteHistory(core, note, undefined);
  const epoch = await kv.read([stores.leadership], (tx) => tx.get(stores.leadership, "epoch"));
  const snapshot = await (note === undefined ? catalog.snapshot() : noteSnapshot(core, note));
  if (snapshot === undefined) throw new Error("no snapshot");
  const document = note ?? core.documents.catalog;
  await store.replaceTail(tag, epoch as number, document, snapshot.bytes, snapshot.upTo);
}
