import type { DocumentId } from "@skein/shared/id/id.ts";
import {
  eventReminderKey,
  leadTimeValue,
  silencedKey,
} from "../../model/reminders/reminder-settings.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";

/**
 * Going or Maybe turns on the series' reminder, unless the user has made a choice. Not going
 * silences the occurrence `key` until that answer is changed or withdrawn.
 */
export async function remindAfterAnswer(
  app: Engine,
  space: Space,
  note: DocumentId,
  key: string,
  answer: "going" | "maybe" | "not going" | undefined,
): Promise<void> {
  const [series, silenced] = [eventReminderKey(space, note), silencedKey(space, note, key)];
  if (answer === "not going") return app.setSetting(silenced, "1");
  if (app.setting(silenced).get()) await app.setSetting(silenced, "");
  if (answer !== undefined && !app.setting(series).get())
    await app.setSetting(series, leadTimeValue("60"));
}
