/** Keeps exported private conversations out of imported notes, which everyone in the space can read. */
import { t } from "../../language/t.ts";
import { conversationFileName } from "../export/private-layout.ts";
import { spaceFileName } from "../export/space-file.ts";
import type { LeftOut, Vault } from "./vault-file.ts";

export const marksConversation = (path: string): boolean =>
  `/${path}`.endsWith(`/${conversationFileName}`);

/** The import report is a note too, so it names no conversation. */
export const privateLeftOut: LeftOut = {
  path: t("Private conversations"),
  reason: t("are left out, because everyone in the space could read them", {
    context: "remark after “Private conversations”",
  }),
};

/** At any depth: an export may lie in a folder with other things. */
export function withoutConversations(vault: Vault): Vault {
  const folders = [...vault.files, ...vault.leftOut]
    .filter(({ path }) => marksConversation(path))
    .map(({ path }) => path.slice(0, -conversationFileName.length));
  if (folders.length === 0) return vault;
  const isOpen = ({ path }: { readonly path: string }): boolean =>
    !folders.some((folder) => path.replace(/^__MACOSX\//u, "").startsWith(folder));
  return {
    ...vault,
    files: vault.files.filter(isOpen),
    leftOut: [privateLeftOut, ...vault.leftOut.filter(isOpen)],
    privateParts: folders
      .map((folder) => partIn(vault, folder))
      .filter(({ files }) => files.some(({ path }) => path.startsWith("notes/"))),
  };
}

function partIn({ name, files, leftOut }: Vault, folder: string): Vault {
  const inside = <T extends { readonly path: string }>(items: readonly T[]): T[] =>
    items
      .filter(({ path }) => path.startsWith(folder))
      .map((item) => {
        const path = item.path.slice(folder.length);
        return { ...item, path: path === conversationFileName ? spaceFileName : path };
      });
  return { name: folder.split("/").at(-2) ?? name, files: inside(files), leftOut: inside(leftOut) };
}
