/** Saves a single note in each export format, and reads the result back. */
import { beforeEach, expect, it } from "vitest";
import * as Y from "yjs";
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { LiveContent } from "../../model/content/live-content.ts";
import { readChosen } from "../import/read-archive.ts";
import type { Space } from "../../engine/space.ts";
import { copiedMarkdown, savedMarkdown, savedPage, savedText } from "./save-note.ts";
import { contentOf, type SavedNode } from "../../model/export/space-file.ts";

const id = "00000000000000aa" as DocumentId;
const pictureBase64 =
  "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==";
const picture = Uint8Array.from(atob(pictureBase64), (letter) => letter.charCodeAt(0));

const node = (
  type: string,
  attrs: NonNullable<SavedNode["attrs"]>,
  ...content: SavedNode[]
): SavedNode => ({
  ...{ type, attrs, content },
});
const words = (text: string, mark?: string): SavedNode => ({
  ...{ type: "text", text, ...(mark !== undefined && { marks: [{ type: mark }] }) },
});
const fileOf = (file: string, name: string) =>
  node("file", { file, name, alt: "", caption: "Wax", width: 100, pictureWidth: 1 });

const text = [
  node("heading", { level: 2 }, words("Where")),
  node("paragraph", {}, words("Bees <fly> "), words("far", "bold")),
  node("paragraph", {}, node("noteLink", { note: "00000000000000bb", title: "Honey" })),
];

/** The minimal space needed to save a note. `here` lists the files stored on this device. */
function spaceWith(nodes: readonly SavedNode[], here: readonly string[] = []): Space {
  const doc = new Y.Doc();
  new LiveContent(doc.getXmlFragment("content")).put(contentOf(nodes), undefined);
  const find = async (name: string) =>
    ({ name: `${name}.png`, object: name }) as unknown as AttachedFile;
  const open = async (name: string) => (here.includes(name) ? new Blob([picture]) : undefined);
  const head = { title: "Bees: a list", createdMs: 0, icon: "🐝", tags: ["garden"] };
  return {
    tag: "11".repeat(16) as SpaceTag,
    notes: {
      open: async () => ({ doc, fragment: "content", files: { find }, close: async () => {} }),
    },
    catalog: {
      tree: { get: () => Object.assign(new Map([[id, head]]), { listOf: () => undefined }) },
    },
    files: async () => ({ open }),
  } as unknown as Space;
}

beforeEach(() => {
  location.hash = "";
});

it("copies a note as Markdown that can be imported again", async () => {
  expect(await copiedMarkdown(spaceWith([...text, fileOf("comb", "comb.png")]), id)).toBe(
    '# Bees: a list\n\n## Where\n\nBees \\<fly> **far**\n\n[Honey](note:00000000000000bb)\n\n![comb.png](comb.png "Wax")\n',
  );
});

it("saves a note without attachments as one Markdown file, with links back to the app", async () => {
  const { name, blob, missing } = await savedMarkdown(spaceWith(text), id);
  expect([name, missing]).toEqual(["Bees a list.md", 0]);
  const saved = await blob.text();
  expect(saved).toMatch(
    /^---\ntitle: "Bees: a list"\ncreated: 1970-.*\ntags: \["garden"\]\nicon: "🐝"\n---\n\n# Bees/u,
  );
  expect(saved).toMatch(/\[Honey\]\(https?:\/\/[^)]+#[^)]*00000000000000bb\)/u);
});

it("saves a note with attachments as an archive, and reports missing files", async () => {
  const blocks = [...text, fileOf("comb", "comb.png"), fileOf("away", "away.png")];
  const { name, blob, missing } = await savedMarkdown(spaceWith(blocks, ["comb"]), id);
  expect([name, missing]).toEqual(["Bees a list.zip", 1]);
  const { files } = await readChosen([new File([blob], "x.zip")]);
  const { signal } = new AbortController();
  const saved = new Map(
    await Promise.all(files.map(async ({ path, open }) => [path, await open(signal)] as const)),
  );
  expect([...saved.keys()]).toEqual(["Bees a list.md", "files/comb.png"]);
  const markdown = await saved.get("Bees a list.md")?.text();
  expect(markdown).toContain('![comb.png](files/comb.png "Wax")');
  expect(markdown).toContain("*away.png is missing*");
  expect(await saved.get("files/comb.png")?.bytes()).toEqual(picture);
});

it("saves a note as one HTML page with embedded images and no scripts", async () => {
  const blocks = [...text, fileOf("comb", "comb.png"), fileOf("away", "away.png")];
  const { name, blob, missing } = await savedPage(spaceWith(blocks, ["comb"]), id);
  expect([name, missing, blob.type]).toEqual(["Bees a list.html", 1, "text/html"]);
  const page = new DOMParser().parseFromString(await blob.text(), "text/html");
  expect([...page.querySelectorAll("h1, h2, p, figure")].map((each) => each.textContent)).toEqual([
    ...["Bees: a list", "Where", "Bees <fly> far", "Honey", "Wax", "away.pngWax"],
  ]);
  expect(page.querySelector("strong")?.textContent).toBe("far");
  expect(page.querySelector("img")?.src).toBe(`data:image/png;base64,${pictureBase64}`);
  expect(page.querySelector("a")?.href).toContain("00000000000000bb");
  expect(page.querySelector("script, fly")).toBeNull();
});

it("saves a note as plain text", async () => {
  const { name, blob } = await savedText(spaceWith([...text, fileOf("comb", "comb.png")]), id);
  expect(name).toBe("Bees a list.txt");
  expect(await blob.text()).toBe("Bees: a list\n\nWhere\nBees <fly> far\nHoney\n[comb.png]\n");
});
