/** Implements the SDK's methods that list, create, read and update notes as Markdown. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { markInitialText } from "@skein/shared/note/initial-text.ts";
import type { Doc } from "yjs";
import { tagsMax } from "@skein/shared/catalog/note-view.ts";
import type { OnConflict } from "../model/content/conflicts.ts";
import { type Attributes, type Content, isEmptyLine } from "../model/content/content.ts";
import { LiveContent } from "../model/content/live-content.ts";
import { withLosses } from "../model/content/lost-changes.ts";
import { suggestionsFor, writeWithSuggestions } from "../model/suggestions/record-losses.ts";
import type { Found } from "../model/export/surroundings.ts";
import { parseFrontMatter } from "../model/import/front-matter.ts";
import { withPlainTasks } from "../model/import/markdown-spaces.ts";
import { bindAssignees, bindNewAssignees } from "../model/tasks/bind-assignees.ts";
import { checkUnlocked } from "../runtime/api/note-locked.ts";
import { rosterOf } from "../runtime/api/roster.ts";
import type { Space } from "../engine/space.ts";
import { announceEdit } from "../runtime/events/announce-edits.ts";
import { announceLosses } from "../runtime/notes/announce-losses.ts";
import { checkWritable } from "./channels.ts";
import { SkeinError } from "./errors.ts";
import type { Lifetime } from "./lifetime.ts";
import { checkName } from "./names.ts";
import { pick } from "./pick.ts";
import type { FullSpace } from "./types.ts";
import {
  digestsOf,
  isBaseOf,
  isOnlyWriter,
  type NoteBase,
  readBase,
  recoverBase,
  storeBase,
} from "./note-base.ts";
import {
  editedNote,
  elementsIn,
  mapElements,
  normalizeText,
  parseNote,
  printNote,
  textEdit,
} from "./note-text.ts";
import { inTurn } from "./turns.ts";
import { noteOf, noteRows } from "./note-tree.ts";

type Notes = Pick<FullSpace, "notes" | "createNote" | "readNote" | "updateNote">;

export const markdownBytesMax = 2_000_000;

export function notesFacade(space: Space, life: Lifetime): Notes {
  const { core } = space;
  const rows = (): ReturnType<typeof noteRows> => noteRows(space, false);
  const withNote = async <Result>(
    id: DocumentId,
    task: (live: LiveContent, isReadOnly: boolean, doc: Doc) => Result | Promise<Result>,
  ): Promise<Result> => {
    await space.notes.crossings.settle(id);
    const open = await space.notes.open(id);
    const live = new LiveContent(open.doc.getXmlFragment(open.fragment));
    try {
      return await task(live, open.readOnly.get(), open.doc);
    } finally {
      live.close();
      await open.close();
      await core.untilApplied(core.head.get());
    }
  };
  const find = async (note: string): Promise<DocumentId> => pick("note", await rows(), note).id;
  const write = <Result>(task: () => Promise<Result>): Promise<Result> =>
    life.write(() => inTurn(space, life, task));
  return {
    notes: () =>
      life.read(space, async () =>
        (await rows()).map(({ id }) => noteOf(space.catalog.tree.get(), id)),
      ),
    readNote: (note) =>
      life.read(space, async () => {
        const id = await find(note);
        const markdown = await withNote(id, ({ content }) => markdownOf(content));
        const known = await readBase(core, id);
        if (!known?.hasRead || !isBaseOf(known, markdown))
          await storeBase(core, id, { lines: digestsOf(markdown), hasRead: true });
        return markdown;
      }),
    createNote: (title, markdown = "") =>
      write(async () => {
        checkWritable(space);
        checkName(title);
        const content = parse(markdown, []);
        const { tags, icon, template, archived, createdMs } = parseFrontMatter(
          normalizeText(markdown),
        ).front;
        const id = await space.catalog.createNote(title, {
          tags: tags.slice(0, tagsMax),
          icon,
          template,
          archived,
          createdMs,
        });
        const written = await withNote(id, (live, _, doc) => {
          live.put(bindAssignees(content, rosterOf(space)), undefined);
          if (markdown !== "") markInitialText(doc);
          return markdownOf(live.content);
        });
        await storeBase(core, id, { lines: digestsOf(written), hasRead: false });
        return { id, title };
      }),
    updateNote: (note, markdown, { base, overwrite = false } = {}) =>
      write(async () => {
        checkWritable(space);
        if (overwrite && base !== undefined)
          throw new SkeinError("invalid-input", "`overwrite` cannot be combined with `base`.");
        const id = await find(note);
        const known = await readBase(core, id);
        const written = await withNote(id, async (live, isReadOnly, doc) => {
          checkUnlocked(space.catalog.tree.get(), id);
          if (isReadOnly) throw new SkeinError("read-only", "Update Skein to edit this note.");
          const isText = typeof markdown === "string";
          const isRelative = isText && !overwrite && base === undefined;
          // A job that generates a note starts from a new or restored folder each time.
          const isOwn = isRelative && !known?.hasRead && (await isOnlyWriter(core, id));
          const { content } = live;
          const current = markdownOf(content);
          const isRead = known !== undefined && isBaseOf(known, current);
          const given = parse(isText ? markdown : markdown(current), content);
          const isImplied = isRelative && !isOwn && !isRead;
          const from = isImplied ? impliedBase(known, given, content, current) : base;
          const { content: next, losses } = withLosses((onConflict) => ({
            content: merged(space, content, given, from ?? current, (dispute) => {
              if (isImplied && dispute.kind === "words") throw changedByBoth();
              onConflict(dispute);
            }),
          }));
          const atMs = core.device.env.clock.now();
          const lost = suggestionsFor(doc, losses, { side: "mine", member: core.me, atMs });
          const suggestions = writeWithSuggestions(doc, [lost], undefined, () =>
            live.put(next, undefined, textEdit),
          );
          const edited = live.content;
          const result = (from ?? current) === current ? edited : given;
          await announceLosses(core, { id, doc }, suggestions);
          await announceEdit(space, id, [content, edited]);
          // A text that the program read earlier still lacks what others have written since.
          if (!isText && !isRead) return undefined;
          return result === content ? current : markdownOf(result);
        });
        if (written !== undefined)
          await storeBase(core, id, {
            lines: digestsOf(written),
            hasRead: known?.hasRead ?? false,
          });
      }),
  };
}

/** Applies the difference between `base` and `given` to a note's content. */
function merged(
  space: Space,
  content: Content,
  given: Content,
  base: string,
  onConflict: OnConflict,
): Content {
  const next = editedNote(content, {
    given,
    base: parse(base, content),
    print: markdownOf,
    roundTrip: (each) => parse(markdownOf(each), content),
    memberNames: space.people.authors().map(({ name }) => name),
    onConflict,
  });
  return bindNewAssignees(content, next, rosterOf(space));
}

/**
 * The Markdown that `edited` came from, if the note is not as the program last saw it. Throws if
 * writing it could erase others' changes.
 */
function impliedBase(
  known: NoteBase | undefined,
  edited: Content,
  content: Content,
  current: string,
): string {
  const given = markdownOf(edited);
  if (given === current) return current;
  if (known === undefined) {
    if (content.every(isEmptyLine)) return current;
    throw new SkeinError(
      "conflict",
      `Others have written in the note, and this device folder has not read it. ${remedy}`,
    );
  }
  const base = recoverBase(known, given, current);
  if (base === undefined) throw changedByBoth();
  return base;
}

const remedy =
  "Nothing was written. Read the note and repeat your change, or use the overwrite option to replace its text.";

const changedByBoth = (): SkeinError =>
  new SkeinError(
    "conflict",
    `Someone else has changed the same line since this device folder last read the note. ${remedy}`,
  );

const markdownOf = (content: Content): string =>
  printNote(content, { note: (id) => `note:${id}`, file: fileAddress });

const fileAddress = (id: unknown): string => `files/${String(id)}`;

/** @param note supplies the attachments and links that the Markdown refers to. */
function parse(markdown: string, note: Content): Content {
  if (typeof markdown !== "string" || Buffer.byteLength(markdown) > markdownBytesMax) {
    throw new SkeinError(
      "invalid-input",
      `\`markdown\` must be a string of at most ${markdownBytesMax / 1e6} MB.`,
    );
  }
  const files = new Map(
    elementsIn(note, "file").map(({ attributes: file }) => [
      fileAddress(file["file"]),
      { kind: "file", file } as Found,
    ]),
  );
  // A link's text does not say whether it is the title or a label.
  const shown = ({ note: id, anchor, label, title }: Attributes): string =>
    JSON.stringify([id, anchor, label || title]);
  const links = new Map(
    elementsIn(note, "noteLink").map(({ attributes }) => [shown(attributes), attributes]),
  );
  return mapElements(
    parseNote(withPlainTasks(markdown), {
      find: (address) => files.get(address.replace(/#.*/su, "")),
    }),
    ({ name, attributes }) => (name === "noteLink" && links.get(shown(attributes))) || attributes,
  );
}
