/** The title of each side panel. */
import { t } from "../language/t.ts";
import type { Side } from "../views/common/app-context.ts";

export function sideTitle(side: Side): string {
  switch (side.kind) {
    case "members":
      return t("Members");
    case "sync":
      return t("Sync");
    case "files":
      return t("Files");
    case "history":
      return t("History");
    case "comments":
      return t("Comments");
    case "mentions":
      return t("Links to this note");
    case "thread":
      return t("Thread");
    case "message":
      return t("Message info");
  }
}
