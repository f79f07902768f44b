/** Creates a list with a few common columns, and opens it with the caret in its title. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import { t } from "../../language/t.ts";
import { attempt } from "../../ui/attempt.ts";
import type { AppNavigation } from "../common/app-context.ts";
import { openFresh } from "../common/fresh-note.ts";

export function newList(space: Space, go: AppNavigation["go"], parent?: DocumentId): void {
  const create = async (): Promise<void> => {
    const statuses = [t("To do", { context: "note title" }), t("In progress"), t("Finished")];
    const created = await (
      await space.lists()
    ).create({
      title: "",
      parent,
      titleLabel: t("Name"),
      columns: [
        { label: t("Status"), type: "choice", choices: statuses },
        { label: t("Member"), type: "member" },
        { label: t("Date"), type: "date" },
      ],
      views: [{ name: t("Table") }],
    });
    if (created.kind !== "saved") throw new Error(created.kind);
    openFresh(go, space.tag, created.list);
  };
  attempt(create(), t("The note could not be created. Please try again."));
}
