import type { DocumentId } from "@skein/shared/id/id.ts";
import {
  answerKey,
  type LeadTime,
  leadTimeValue,
  silenced,
} from "../../model/reminders/reminder-settings.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";

/**
 * Going or Maybe turns on a reminder. Withdrawing them, or Not going, silences the occurrence.
 * @param card the card's name, which follows its occurrence to other days, or else that one's key.
 */
export function remindAfterAnswer(
  app: Engine,
  space: Space,
  note: DocumentId,
  card: string,
  answer: "going" | "maybe" | "not going",
  { isWithdrawn = false, leadTime = "60" }: { isWithdrawn?: boolean; leadTime?: LeadTime } = {},
): Promise<void> {
  const key = answerKey(space, note, card);
  if (answer === "not going") return app.setSetting(key, isWithdrawn ? "" : silenced);
  return app.setSetting(key, isWithdrawn ? silenced : leadTimeValue(leadTime));
}
