/** Describes a change to the note tree, to follow a member's name: "moved “Beds” to “Garden”". */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { NoteGesture } from "@skein/shared/catalog/catalog-history.ts";
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { counted } from "../../../model/text/list-words.ts";

export function describeActivity({ notes }: NoteGesture, tree: NoteTree): string {
  const quoted = (title: unknown) =>
    `“${typeof title === "string" && title.trim() !== "" ? title.trim() : "Untitled"}”`;
  const [first] = notes;
  if (first === undefined) return "";
  const { id, isNew, fields } = first;
  const name = quoted(tree.get(id)?.title);
  const field = (sought: string) => fields.find((each) => each.name === sought);
  if (isNew) {
    return notes.length > 1 ? `created ${counted(notes.length, "note")}` : `created ${name}`;
  }
  const trashed = field("trashed");
  if (trashed !== undefined) {
    return trashed.after === true ? `moved ${name} to the trash` : `restored ${name}`;
  }
  const archived = field("archived");
  if (archived !== undefined) {
    return archived.after === true ? `archived ${name}` : `unarchived ${name}`;
  }
  const parent = field("parent");
  if (parent !== undefined) {
    const { after } = parent;
    if (after === undefined) return `moved ${name} out of its folder`;
    return `moved ${name} to ${quoted(tree.get(after as DocumentId)?.title)}`;
  }
  const title = field("title");
  if (title !== undefined) return `renamed ${quoted(title.before)} to ${quoted(title.after)}`;
  if (field("order") !== undefined) return `reordered ${name}`;
  if (field("icon") !== undefined) return `changed the icon of ${name}`;
  const template = field("template");
  if (template !== undefined) {
    return template.after === true ? `made ${name} a template` : `removed ${name} from templates`;
  }
  const tags = fields.filter((each) => each.name.startsWith("#"));
  if (tags.length > 0) {
    const list = tags.map((tag) => `${tag.after === true ? "" : "no "}${tag.name}`).join(", ");
    return `tagged ${name}: ${list}`;
  }
  return field("published") === undefined
    ? `changed ${name}`
    : `changed the publishing settings of ${name}`;
}

/** @public Former names, for programs written against earlier releases. */
export { describeActivity as activityWords };
