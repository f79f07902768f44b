/** Remembers how far a note's updates were searched for crossings. Losing it only repeats the search. */
import { stores } from "@skein/shared/device/stores.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import type { EditContext } from "@skein/shared/note/edit-context.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

export interface Examined {
  /** The number of the last update that was examined. */
  readonly upTo: number;
  /** The devices whose further edits cross nothing until they record a context. Not stored. */
  readonly inStep?: ReadonlySet<ReplicaId>;
  /** The contexts in the snapshot with these log positions, which are slow to read. Not stored. */
  readonly inSnapshot?:
    | { readonly positions: string; readonly contexts: ReadonlyMap<number, EditContext> }
    | undefined;
}

interface Row {
  readonly form: number;
  readonly value: Examined;
}

const form = 1;

/** Beside the note's history, so that it is erased with the note and with the space. */
const keyOf = ({ tag }: SpaceCore, note: DocumentId): string[] => [tag, note, "examined"];

export async function readExamined(core: SpaceCore, note: DocumentId): Promise<Examined> {
  const row = (await core.device.kv.read([stores.versions], (tx) =>
    tx.get(stores.versions, keyOf(core, note)),
  )) as Row | undefined;
  return row?.form === form ? row.value : { upTo: 0 };
}

export function storeExamined(core: SpaceCore, note: DocumentId, value: Examined): Promise<void> {
  return core.device.kv.write([stores.versions], "relaxed", async (tx) => {
    tx.put(stores.versions, keyOf(core, note), { form, value } satisfies Row);
  });
}
