/** Notes as Markdown. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { type Content, Element } from "../model/content/content.ts";
import { LiveContent } from "../model/content/live-content.ts";
import { merge } from "../model/content/merge.ts";
import { noteMarkdown } from "../model/export/note-markdown.ts";
import { readMarkdown } from "../model/export/read-markdown.ts";
import { contentOf, type SavedNode } from "../model/export/space-file.ts";
import type { Found } from "../model/export/surroundings.ts";
import { restoreMentions } from "./restore-mentions.ts";
import type { LiveSpace } from "../runtime/compose/space.ts";
import { checkWritable } from "./channels.ts";
import { SkeinError } from "./errors.ts";
import type { Lifetime } from "./lifetime.ts";
import { checkName, pick } from "./names.ts";
import type { SkeinSpace } from "./types.ts";
import { applyEdit } from "../model/content/apply-edit.ts";
import { inTurn } from "./turns.ts";

type Notes = Pick<SkeinSpace, "notes" | "createNote" | "readNote" | "updateNote">;

export const markdownBytesMax = 2_000_000;

export function notesFacade(space: LiveSpace, life: Lifetime): Notes {
  const rows = async (): Promise<{ id: DocumentId; name: string }[]> => {
    await space.core.ready;
    await space.catalog.untilCurrent();
    return space.notes
      .get()
      .flatMap(({ id, title, trashed }) => (trashed ? [] : [{ id, name: title }]));
  };
  const withNote = async <Result>(
    id: DocumentId,
    task: (live: LiveContent, isReadOnly: boolean) => Result,
  ): Promise<Result> => {
    const open = await space.openNote(id);
    const live = new LiveContent(open.doc.getXmlFragment(open.fragment));
    try {
      return task(live, open.readOnly.get());
    } finally {
      live.close();
      await open.close();
      await space.core.untilApplied(space.core.head.get());
    }
  };
  const find = async (note: string): Promise<DocumentId> => pick("note", await rows(), note).id;
  const write = <Result>(task: () => Promise<Result>): Promise<Result> =>
    life.write(() => inTurn(space, life, task));
  return {
    notes: () => life.run(async () => (await rows()).map(({ id, name }) => ({ id, title: name }))),
    readNote: (note) =>
      life.run(async () => withNote(await find(note), ({ content }) => markdownOf(content))),
    createNote: (title, markdown = "") =>
      write(async () => {
        checkWritable(space);
        checkName(title);
        const content = parse(markdown, []);
        const id = await space.createNote(title);
        await withNote(id, (live) => live.put(content, undefined));
        return { id, title };
      }),
    updateNote: (note, markdown, { base } = {}) =>
      write(async () => {
        checkWritable(space);
        await withNote(await find(note), (live, isReadOnly) => {
          if (isReadOnly) throw new SkeinError("read-only", "Update Skein to edit this note.");
          const text = typeof markdown === "string" ? markdown : markdown(markdownOf(live.content));
          const { content } = live;
          const names = space.authors().map(({ name }) => name);
          const next = restoreMentions(content, edited(content, text, base), names);
          live.put(next, undefined, { movesLines: true });
        });
      }),
  };
}

function edited(content: Content, markdown: string, base: string | undefined): Content {
  const current = parse(markdownOf(content), content);
  const given = parse(markdown, content);
  const wanted = base === undefined ? given : merge(parse(base, content), given, current);
  return applyEdit(content, current, wanted);
}

const markdownOf = (content: Content): string =>
  noteMarkdown("", content, { note: (id) => `note:${id}`, file: fileAddress });

const fileAddress = (id: unknown): string => `files/${String(id)}`;

/** @param note supplies the attachments that the Markdown refers to. */
function parse(markdown: string, note: Content): Content {
  if (typeof markdown !== "string" || Buffer.byteLength(markdown) > markdownBytesMax) {
    throw new SkeinError(
      "invalid-input",
      `A note must be a string of at most ${markdownBytesMax / 1e6} MB.`,
    );
  }
  const files = new Map(filesIn(note));
  const doc = readMarkdown(markdown.replace(/^\uFEFF/, ""), {
    find: (address) => files.get(address),
  });
  return contentOf((doc.toJSON() as SavedNode).content ?? []);
}

function* filesIn(content: Content): Generator<[string, Found]> {
  for (const piece of content) {
    if (!(piece instanceof Element)) continue;
    const { attributes } = piece;
    if (piece.name === "file")
      yield [fileAddress(attributes["file"]), { kind: "file", file: attributes } as Found];
    else yield* filesIn(piece.children);
  }
}
