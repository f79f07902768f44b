import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import { t } from "../../language/t.ts";
import { attempt } from "../../ui/attempt.ts";

/** Ends a conflict between titles that members set at the same time. */
export const chooseTitle = ({ catalog }: Space, note: DocumentId, title: string): void =>
  attempt(catalog.chooseTitle(note, title), t("The note could not be renamed."));
