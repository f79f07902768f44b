/** The title of each side panel. */
import type { Side } from "../features/common/app-context.ts";

export function sideTitle(side: Side): string {
  switch (side.kind) {
    case "members":
      return "Members";
    case "sync":
      return "Sync";
    case "files":
      return "Files";
    case "history":
      return "History";
    case "comments":
      return "Comments";
    case "mentions":
      return "Links to this note";
    case "thread":
      return "Thread";
    case "message":
      return "Message info";
  }
}
