/** Finds where a calendar file was imported before, which is where its newer export belongs. */
import type { Space } from "../../engine/space.ts";
import type { NoteAudience } from "../audiences/api.ts";
import type { CalendarImportOptions } from "./api.ts";

/** The writable audience that has the most of the file's events. Private notes win a tie. */
export async function calendarHome(
  spaces: readonly Space[],
  text: string,
  { fromMs, zone }: Pick<CalendarImportOptions, "fromMs" | "zone">,
): Promise<NoteAudience | undefined> {
  let home: NoteAudience | undefined;
  let most = 0;
  for (const audience of spaces.flatMap(({ audiences }) => audiences.get())) {
    const { kind, space } = audience;
    if (!space.core.mayWrite || space.guestNote.get() !== undefined) continue;
    const count = await (await space.events()).countImported(text, { fromMs, zone });
    if (count > most || (count > 0 && count === most && kind === "me"))
      [home, most] = [audience, count];
  }
  return home;
}
