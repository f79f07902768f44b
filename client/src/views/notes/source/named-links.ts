/** Resolves `[[name]]` in properties and other source text, so that such links survive renames. */
import type { Editor } from "@tiptap/core";
import type { Transaction } from "@tiptap/pm/state";
import { ySyncPluginKey } from "@tiptap/y-tiptap";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { folderPath, linkLabel } from "../../../model/note/note-labels.ts";
import { propertiesLanguage, stringOf } from "../../../model/note/source-syntax.ts";
import type { Space } from "../../../engine/space.ts";
import { findAliases } from "./aliases.ts";
import { partsIn } from "./source-parts.ts";
import { linkableNotes, type LinkableNotes, linkTarget } from "../../../runtime/audiences/api.ts";

/** How many changes of the note tree are searched for a former title. */
const changesMax = 5_000;

/** A link may give a path before the title. */
const names = (link: string, title: unknown): boolean =>
  typeof title === "string" && `/${link.toLowerCase()}`.endsWith(`/${title.trim().toLowerCase()}`);

export function byTitle(linkable: LinkableNotes, link: string): DocumentId | undefined {
  const tree = linkable.tree.get();
  const found = linkable.notes
    .get()
    .filter(
      ({ id, title, trashed }) =>
        !trashed && (names(link, title) || names(link, linkLabel(tree, id))),
    );
  return (
    found.find(({ id, title }) => names(link, `${folderPath(tree, id)}/${title}`)) ?? found[0]
  )?.id;
}

/** For links without a stored target: older apps store none, and a link can precede its note. */
async function byFormerTitle(space: Space, link: string): Promise<DocumentId | undefined> {
  const changed = (await space.catalog.activity(changesMax)).flatMap(({ notes }) => notes);
  return changed.find(
    ({ id, fields }) =>
      space.catalog.tree.get().get(id)?.kind === "page" &&
      fields.some(({ name, before }) => name === "title" && names(link, before)),
  )?.id;
}

/**
 * @param stored the link's entry in the `targets` attribute.
 * @param outer the space around a private note's audience.
 */
export async function noteNamed(
  space: Space,
  link: string,
  stored?: string,
  outer = space,
): Promise<DocumentId | undefined> {
  const target = stored === undefined ? undefined : linkTarget(outer, stored as DocumentId)?.row;
  if (target?.trashed === false) return target.id;
  const found =
    byTitle(linkableNotes(space, outer), link) ??
    target?.id ??
    (await findAliases(space, link)).find(({ alias }) => names(link, alias))?.note ??
    (await byFormerTitle(space, link)) ??
    (outer === space ? undefined : await byFormerTitle(outer, link));
  return found && (linkTarget(outer, found)?.row.id ?? found);
}

/** Stores link targets when this user edits properties. Returns a function that stops it. */
export function storeLinkTargets(editor: Editor, space: Space, outer = space): () => void {
  const linkable = linkableNotes(space, outer);
  const store = ({ transaction }: { readonly transaction: Transaction }): void => {
    if (transaction.getMeta(ySyncPluginKey) !== undefined || editor.view.composing) return;
    const { doc, tr } = editor.state;
    doc.forEach((block, at) => {
      if (block.attrs["language"] !== propertiesLanguage) return;
      if (transaction.before.children.includes(block)) return;
      const lines = partsIn(block).flatMap(({ kind, body, note }) => {
        const target = kind === "name" && body !== "" && (note ?? byTitle(linkable, body));
        return target ? `${target} ${body}` : [];
      });
      const targets = [...new Set(lines)].join("\n");
      if (targets !== stringOf(block.attrs["targets"]))
        tr.setNodeAttribute(at, "targets", targets || null);
    });
    if (tr.docChanged) editor.view.dispatch(tr);
  };
  editor.on("update", store);
  return () => void editor.off("update", store);
}
