/** Checks relative links, images and anchors in the Markdown pages. External URLs are not fetched. */
import { existsSync, globSync, readFileSync } from "node:fs";
import { join, posix, sep } from "node:path";
import { expect, it } from "vitest";

const root = join(import.meta.dirname, "../..");
const pages = new Map(
  globSync(["*.md", "docs/**/*.md", "test/*/README.md"], { cwd: root }).map((path) => [
    path.split(sep).join("/"),
    readFileSync(join(root, path), "utf8"),
  ]),
);

const withoutFences = (text: string) => text.replaceAll(/^ *(`{3,}).*?^ *\1/gmsu, "");

/** Heading anchors as GitHub makes them: a repeated heading gets -1, -2 and so on. */
function anchorsOf(text: string): Set<string> {
  const anchors = new Set<string>();
  for (const [, heading = ""] of withoutFences(text).matchAll(/^#{1,6} +(.*\S)/gmu)) {
    const slug = heading
      .toLowerCase()
      .replaceAll(/\]\([^)]*\)|[^\p{L}\p{N}_ -]/gu, "")
      .replaceAll(" ", "-");
    let anchor = slug;
    for (let n = 1; anchors.has(anchor); n++) anchor = `${slug}-${n}`;
    anchors.add(anchor);
  }
  return anchors;
}

/** Inline links, reference definitions and HTML attributes, with paths from the root. */
function linksOf(page: string, text: string) {
  const prose = withoutFences(text).replaceAll(/(`+).+?\1/gu, "");
  const urls = prose.match(/(?<=\]\(|^\[[^\]^]+\]: |\b(?:src|href)=")[^\s)"]+/gmu) ?? [];
  return urls
    .filter((url) => !/^[a-z]+:/u.test(url))
    .map((url) => {
      const [file = "", anchor] = url.split("#").map((part) => decodeURIComponent(part));
      return { url, anchor, path: file === "" ? page : posix.join(posix.dirname(page), file) };
    });
}

function brokenLinks(texts: ReadonlyMap<string, string>): string[] {
  return [...texts].flatMap(([page, text]) =>
    linksOf(page, text)
      .filter(({ path, anchor }) => {
        const target = texts.get(path);
        if (target === undefined) return !existsSync(join(root, path));
        return anchor !== undefined && !anchorsOf(target).has(anchor);
      })
      .map(({ url }) => `${page}: ${url}`),
  );
}

it("every link leads to an existing file and heading", () => {
  expect([...pages.keys()]).toContain("docs/guide.md");
  expect(brokenLinks(pages)).toEqual([]);
});

it("every page in docs is reachable from the README", () => {
  const reached = new Set(["README.md"]);
  for (const page of reached) {
    for (const { path } of linksOf(page, pages.get(page) ?? "")) reached.add(path);
  }
  const docs = [...pages.keys()].filter((page) => page.startsWith("docs/"));
  expect(docs.filter((page) => !reached.has(page))).toEqual([]);
});

it("the link checker reports missing files and anchors, and ignores links inside code", () => {
  const text = [
    "[ok](../b.md#42-a-b) [ok](../b.md#42-a-b-1) [ok](../LICENSE) [ok](https://example.com)",
    "`[code](none.md)`",
    '[file](b.md) [anchor](../b.md#comment) [own](#top) <img src="none.png">',
    "[reference]: gone.md",
  ].join("\n");
  const texts = new Map([
    ["x/a.md", text],
    ["b.md", "## 4.2 A, `b`\n## 4.2 A, `b`\n```sh\n# comment\n[code](none.md)\n```"],
  ]);
  expect(brokenLinks(texts)).toEqual(
    ["b.md", "../b.md#comment", "#top", "none.png", "gone.md"].map((url) => `x/a.md: ${url}`),
  );
});

it.each(["index.html", "main.js"])(
  "docs/editors.md contains the exact %s of the tested CodeMirror example",
  (file) => {
    const example = readFileSync(join(root, "test/examples/codemirror", file), "utf8");
    expect(pages.get("docs/editors.md")).toContain(example);
  },
);
