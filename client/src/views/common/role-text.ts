/** The display names of member roles. */
import { t } from "../../language/t.ts";
import type { Role } from "../../engine/api/members.ts";

const words: Readonly<Record<Role, string>> = {
  owner: t("Owner"),
  editor: t("Can write"),
  reader: t("Reader"),
};

export const roleWords = (role: Role): string => words[role];
