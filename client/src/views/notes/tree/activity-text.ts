/** Describes a change to the note tree, to follow a member's name: "moved “Beds” to “Garden”". */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { NoteGesture } from "@skein/shared/catalog/catalog-history.ts";
import { isLockField } from "@skein/shared/catalog/note-lock.ts";
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { t } from "../../../language/t.ts";
import { shownTitle } from "../../../model/note/note-labels.ts";

/** "Ana archived “Bees”", or "archived “Bees”" without a member. */
export const describeActivity = (gesture: NoteGesture, tree: NoteTree, member = ""): string =>
  sentenceFor(gesture, tree, member).trimStart();

/** Such a change has no Undo, because not every member may unlock. */
export const isAboutLock = ({ notes }: NoteGesture): boolean =>
  notes.some(({ fields }) => fields.some(({ name }) => isLockField(name)));

const titleOf = (title: unknown): string => shownTitle(typeof title === "string" ? title : "");

function sentenceFor({ notes }: NoteGesture, tree: NoteTree, member: string): string {
  const [first] = notes;
  if (first === undefined) return "";
  const { id, isNew, fields } = first;
  const note = titleOf(tree.get(id)?.title);
  const field = (sought: string) => fields.find((each) => each.name === sought);
  if (isNew) {
    return notes.length > 1
      ? t("{member} created {count, plural, one {# note} other {# notes}}", {
          member,
          count: notes.length,
        })
      : t("{member} created “{note}”", { member, note });
  }
  const locked = field("locked");
  if (locked !== undefined) {
    return locked.after === undefined
      ? t("{member} unlocked “{note}”", { member, note })
      : t("{member} locked “{note}”", { member, note });
  }
  if (field("lockSeen") !== undefined)
    return t("{member} accepted the changes to “{note}”", { member, note });
  const trashed = field("trashed");
  if (trashed !== undefined) {
    return trashed.after === true
      ? t("{member} moved “{note}” to the trash", { member, note })
      : t("{member} restored “{note}”", { member, note });
  }
  const archived = field("archived");
  if (archived !== undefined) {
    return archived.after === true
      ? t("{member} archived “{note}”", { member, note })
      : t("{member} unarchived “{note}”", { member, note });
  }
  const parent = field("parent");
  if (parent !== undefined) {
    const { after } = parent;
    if (after === undefined)
      return t("{member} moved “{note}” out of its folder", { member, note });
    const folder = titleOf(tree.get(after as DocumentId)?.title);
    return t("{member} moved “{note}” to “{folder}”", { member, note, folder });
  }
  const title = field("title");
  if (title !== undefined) {
    const [before, after] = [titleOf(title.before), titleOf(title.after)];
    return t("{member} renamed “{before}” to “{after}”", { member, before, after });
  }
  if (field("order") !== undefined) return t("{member} reordered “{note}”", { member, note });
  if (field("icon") !== undefined)
    return t("{member} changed the icon of “{note}”", { member, note });
  const template = field("template");
  if (template !== undefined) {
    return template.after === true
      ? t("{member} made “{note}” a template", { member, note })
      : t("{member} removed “{note}” from templates", { member, note });
  }
  const tags = fields.filter((each) => each.name.startsWith("#"));
  if (tags.length > 0) {
    const list = tags.map(({ name: tag, after }) =>
      after === true ? tag : t("no {tag}", { tag }),
    );
    return t("{member} tagged “{note}”: {tags}", { member, note, tags: list.join(", ") });
  }
  return field("published") === undefined
    ? t("{member} changed “{note}”", { member, note })
    : t("{member} changed the publishing settings of “{note}”", { member, note });
}
