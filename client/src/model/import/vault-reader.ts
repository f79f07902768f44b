/** Reads imported files (a "vault") as notes, attachments and remarks for the import report. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { clipped } from "@skein/shared/catalog/catalog-view.ts";
import { tagsMax } from "@skein/shared/catalog/note-view.ts";
import { t } from "../../language/t.ts";
import { splitName } from "../export/file-names.ts";
import type { SavedNode } from "../export/space-file.ts";
import type { Found } from "../export/surroundings.ts";
import { readSelection } from "./chats/selection.ts";
import { FileLedger } from "./file-ledger.ts";
import { encodingRemark } from "./file-remarks.ts";
import { fileNode, importedCharsMax, tagsInText, type TextHead } from "./foreign-text.ts";
import { type HiddenComments, withoutHiddenComments } from "./hidden-comments.ts";
import { bytesOfBase64, memoryFile, type NoteFormat, type SourceFile } from "./note-source.ts";
import { withPlainSyntax } from "./markdown-spaces.ts";
import { NestedNotes } from "./nested-notes.ts";
import type { Remark } from "./remarks.ts";
import type { Sheet, SheetOptions } from "./sheet-files.ts";
import { bases } from "./sources/bases.ts";
import { csv } from "./sources/csv.ts";
import { evernote } from "./sources/evernote.ts";
import { html } from "./sources/html.ts";
import { keep } from "./sources/keep.ts";
import { logseq } from "./sources/logseq.ts";
import { markdown } from "./sources/markdown.ts";
import { notion } from "./sources/notion.ts";
import { textBundle } from "./sources/textbundle.ts";
import { word } from "./sources/word.ts";
import { decodeText } from "../text/decode-text.ts";
import { isHiddenOrSystemFile, Unreadable, type Vault, type VaultFile } from "./vault-file.ts";
import { type Item, nameOf, VaultMap } from "./vault-map.ts";

/** The specific ones come before those that go by the file extension alone. */
const adapters = [word, keep, textBundle, logseq, notion, markdown, html, evernote, bases, csv];

/** Beyond this, unpacking a text again costs less than holding it in memory. */
const charsHeldMax = 30_000_000;

/** A larger hidden folder, such as `.git`, is reported as a whole. */
const hiddenNamedMax = 20;

const isMarkdown = (path: string): boolean => /\.(?:md|markdown|mdown)$/iu.test(path);

export interface VaultNote extends Item {
  readonly id: DocumentId;
  readonly file: SourceFile;
  readonly format: NoteFormat;
  readonly head: TextHead;
}

export interface NoteBody {
  /** A file node names its file by path. */
  readonly nodes: readonly SavedNode[];
  readonly tags: readonly string[];
}

/** Call `open`, then `readHead` for every file, then `readBody` for every note. */
export class VaultReader {
  /** By path. Reading a body adds the files that are embedded in it. */
  readonly files = new Map<string, SourceFile>();
  readonly notes = new Map<string, VaultNote>();
  /** By path, the comments that were taken out of the notes. */
  readonly hidden = new Map<string, HiddenComments>();
  /** The CSV files that become lists. */
  readonly sheets: Sheet[] = [];
  nested = new NestedNotes();
  readonly #keepsComments: boolean;
  readonly #signal: AbortSignal;
  readonly #newId: (source: string) => DocumentId;
  readonly #remarks = new Map<string, Remark>();
  readonly #texts = new Map<string, string>();
  #charsLeft = charsHeldMax;
  #maps: ReadonlyMap<string | undefined, VaultMap<Item>> | undefined;

  /**
   * @param newId Creates a note's id from a string that is the same in every import of it.
   * @param keepsComments Nobody else can read the notes, so hidden comments stay in them.
   */
  constructor(newId: (source: string) => DocumentId, signal: AbortSignal, keepsComments: boolean) {
    this.#keepsComments = keepsComments;
    this.#newId = newId;
    this.#signal = signal;
  }

  /** Each names the note that its file became, if any. */
  get remarks(): Remark[] {
    return Array.from(this.#remarks.values(), (remark) => ({
      ...remark,
      note: this.notes.get(remark.of)?.id,
    }));
  }

  readonly remark = (kind: Remark["kind"], of: string, words: string): void => {
    this.#remarks.set(`${kind}\n${of}\n${words}`, { kind, of, words });
  };

  async open(vault: Vault, { roster, sheets }: SheetOptions): Promise<void> {
    const { remark } = this;
    const confirm = (guess: () => Sheet): Sheet => {
      const sheet = sheets?.[this.sheets.length] ?? guess();
      this.sheets.push(sheet);
      return sheet;
    };
    this.nested = new NestedNotes(vault.notes);
    const { name, files: all, leftOut } = (await readSelection(vault, this.#signal)).notes;
    const ledger = new FileLedger(all);
    const hidden = all.filter(({ path }) => isHiddenOrSystemFile(path));
    for (const [folder, inside] of Map.groupBy(
      hidden,
      ({ path }) => /^(?:.*?\/)??(?:\.[^/]+|__MACOSX)\//u.exec(path)?.[0],
    )) {
      const isLarge = folder !== undefined && inside.length > hiddenNamedMax;
      if (isLarge)
        remark(
          "left out",
          folder,
          t("is a hidden folder with {count, plural, one {# file} other {# files}}", {
            count: inside.length,
            context: "remark after a file name",
          }),
        );
      for (const file of inside) {
        if (isLarge && !/\/(?!\._)[^/]+\.md$/iu.test(file.path)) ledger.use(file);
        else
          ledger.skip(
            file,
            folder
              ? t("is in a hidden folder", { context: "remark after a file name" })
              : t("is a system file", { context: "remark after a file name" }),
          );
      }
    }
    const shown = all.filter(({ path }) => !isHiddenOrSystemFile(path));
    let files: readonly SourceFile[] = shown.filter(({ isAttachment }) => !isAttachment);
    for (const adapt of adapters)
      files = await adapt(files, { name, signal: this.#signal, remark, ledger, roster, confirm });
    files = [...files, ...shown.filter(({ isAttachment }) => isAttachment)];
    for (const file of files) ledger.use(file);
    for (const { path, reason } of [
      ...leftOut,
      ...ledger.leftOut(
        t("has nothing that Skein can import", { context: "remark after a file name" }),
      ),
    ])
      remark("left out", path, reason);
    for (const file of files) {
      const path = this.#add(file);
      if (path !== file.path)
        remark(
          "changed",
          path,
          t("was renamed, because two files had its name", { context: "remark after a file name" }),
        );
      if (file.nameEncoding)
        remark(
          "letters",
          path,
          t("has a name that was read as {encoding}", {
            encoding: file.nameEncoding,
            context: "remark after a file name",
          }),
        );
    }
  }

  /** Titles come before any body, because notes link to each other. */
  async readHead(file: SourceFile): Promise<void> {
    const { path, format } = file;
    const whole = format && (await this.#textOf(file));
    if (format === undefined || whole === undefined) return;
    const text = this.#shownText(path, whole);
    if (text.length <= this.#charsLeft) {
      this.#charsLeft -= text.length;
      this.#texts.set(path, text);
    }
    const head = format.head(path, text);
    if (head.hasBrokenFront)
      this.remark(
        "properties",
        path,
        t("has invalid YAML, kept as typed", { context: "remark after a file name" }),
      );
    if (clipped(head.title) !== head.title)
      this.remark(
        "changed",
        path,
        t("has a title that was shortened", { context: "remark after a file name" }),
      );
    const aliases = [head.title, ...head.front.aliases];
    const inArchive = file.root === undefined ? path : path.slice(file.root.length + 1);
    const id = this.#newId([inArchive, head.front.yaml, file.revision, whole].join("\0"));
    this.nested.add(file, text);
    this.notes.set(path, { path, isNote: true, aliases, id, file, format, head });
  }

  async textOf({ path, file }: VaultNote): Promise<string> {
    return this.#texts.get(path) ?? this.#shownText(path, (await this.#textOf(file)) ?? "");
  }

  async readBody(note: VaultNote): Promise<NoteBody> {
    const { path, file, format, head } = note;
    const text = await this.textOf(note);
    this.#texts.delete(path);
    const lookUp = (address: string, isName: boolean) => this.#find(address, isName, file);
    const nodes = format.read(path, text, head, {
      lookUp,
      find: (address, isName) => {
        const found = lookUp(address, isName);
        const isRelative = isName || !/^(?:[a-z][a-z\d+.-]*:|$)/iu.test(address);
        if (found === undefined && isRelative) this.remark("links", path, address);
        return found;
      },
      remark: (kind, words) => this.remark(kind, path, words),
    });
    if (nodes === undefined)
      this.remark(
        "long",
        path,
        t("is nested too deeply for a note, and came as a file", {
          context: "remark after a file name",
        }),
      );
    const inline = format.hasInlineTags && !head.front.isExported ? tagsInText(nodes ?? []) : [];
    const tags = [...new Set([...head.front.tags, ...inline])];
    if (tags.length > tagsMax)
      this.remark(
        "kept",
        path,
        t("has more than {count, plural, one {# tag} other {# tags}}; the rest are only text", {
          count: tagsMax,
          context: "remark after a file name",
        }),
      );
    return { nodes: nodes ?? [fileNode(path)], tags: tags.slice(0, tagsMax) };
  }

  /** Undefined, with a remark, if it cannot be read. */
  async blobOf({ path, open }: VaultFile): Promise<Blob | undefined> {
    try {
      return await open(this.#signal);
    } catch (error) {
      this.#signal.throwIfAborted();
      this.remark(
        "left out",
        path,
        error instanceof Unreadable
          ? error.message
          : t("cannot be read", { context: "remark after a file name" }),
      );
      return undefined;
    }
  }

  /** Returns its path, which is numbered if it was taken. */
  #add(file: SourceFile): string {
    const [base, ending] = splitName(file.path);
    let { path } = file;
    for (let number = 2; this.files.has(path); number++) path = `${base} ${number}${ending}`;
    this.files.set(path, { ...file, path });
    return path;
  }

  #find(address: string, isName: boolean, from: SourceFile): Found | undefined {
    const path = this.#pathOf(address, isName, from);
    if (path === undefined) return undefined;
    const note = this.notes.get(path);
    return note === undefined
      ? { kind: "file", file: { file: path, name: nameOf(path) } }
      : { kind: "note", note: note.id, title: note.head.title };
  }

  #pathOf(address: string, isName: boolean, from: SourceFile): string | undefined {
    if (isName ? address === "" : address.startsWith("#")) return from.path;
    const [prefix, type] = /^data:\w+\/(\w+)[^,]*;base64,/u.exec(address) ?? [];
    const bytes = prefix && bytesOfBase64(address.slice(prefix.length));
    if (bytes) return this.#add(memoryFile(`${from.path}/embedded.${type}`, new Blob([bytes])));
    // Links never lead from one chosen archive into another.
    this.#maps ??= new Map(
      Array.from(
        Map.groupBy(this.files.values(), ({ root }) => root),
        ([root, files]) => {
          const items = files.map(
            ({ path }) => this.notes.get(path) ?? { path, isNote: false, aliases: [] },
          );
          return [root, new VaultMap<Item>(items)];
        },
      ),
    );
    return this.#maps.get(from.root)?.find(address, from.linksFrom ?? from.path, isName)?.path;
  }

  /** Returns undefined if the file cannot be a note. It is then attached instead. */
  async #textOf(file: SourceFile): Promise<string | undefined> {
    const { path, size, format } = file;
    const charsMax = format?.charsMax ?? importedCharsMax;
    const attach = (remark: string): undefined => {
      this.remark("long", path, remark);
    };
    if (size > charsMax * 4)
      return attach(
        t("is too long for a note, and came as a file", { context: "remark after a file name" }),
      );
    const blob = await this.blobOf(file);
    if (blob === undefined) return undefined;
    const read = await decodeText(
      new Uint8Array(await blob.arrayBuffer()),
      /\.x?html?$/iu.test(path),
    );
    if (read === undefined)
      return attach(t("is no text, and came as a file", { context: "remark after a file name" }));
    if (read.text.length > charsMax)
      return attach(
        t("is too long for a note, and came as a file", { context: "remark after a file name" }),
      );
    if (read.guessed !== undefined) this.remark("letters", path, encodingRemark(read.guessed));
    return isMarkdown(path) ? withPlainSyntax(read.text) : read.text;
  }

  #shownText(path: string, text: string): string {
    if (this.#keepsComments || !isMarkdown(path)) return text;
    const { text: shown, comments } = withoutHiddenComments(text);
    if (comments.length === 0) return shown;
    this.hidden.set(path, { path, comments });
    this.remark(
      "changed",
      path,
      t("has hidden comments, which went to a private note", {
        context: "remark after a file name",
      }),
    );
    return shown;
  }
}
