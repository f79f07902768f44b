/** Converting a first-load chunk to a classic script must preserve its behaviour, or fail. */
import { createContext, runInContext } from "node:vm";
import { afterEach, describe, expect, it, vi } from "vitest";
import { type Split, splitModule } from "../../client/classic-first-load.ts";

afterEach(() => void vi.unstubAllGlobals());

/** Runs the chunks' scripts in one page, and imports the last chunk's module wrapper. */
async function load(codeByName: Readonly<Record<string, string>>): Promise<object> {
  const currentScript = { src: "" };
  const page = createContext({ document: { currentScript } });
  const converted: Split[] = [];
  for (const [name, code] of Object.entries(codeByName)) {
    const split = splitModule(`assets/${name}`, code, false, converted);
    currentScript.src = `https://skein.example/assets/${name}`;
    runInContext(split.script, page);
    converted.push(split);
  }
  const last = converted.at(-1)?.module ?? "";
  expect(Object.keys(page)).toEqual(["document", "skeinChunks"]);
  vi.stubGlobal("skeinChunks", page["skeinChunks"]);
  return { ...((await import(`data:text/javascript,${encodeURIComponent(last)}`)) as object) };
}

describe("a chunk converted to a classic script", () => {
  it("keeps its imports and exports, including renamed ones", async () => {
    const exported = await load({
      "a.js": `var e="é😀",t=2;export{e as do,t};`,
      "b.js": `import{do as n,t}from"./a.js";var e=n.repeat(t);export{e as in,t as n};`,
    });
    expect(exported).toEqual({ in: "é😀é😀", n: 2 });
  });

  it("runs in strict mode and keeps import.meta.url", async () => {
    const code = `var e=import.meta.url,t="import.meta",n=(function(){return this})();export{e,t,n};`;
    expect(await load({ "c.js": code })).toEqual({
      e: "https://skein.example/assets/c.js",
      t: "import.meta",
      n: undefined,
    });
  });

  it("exports the right value when a function parameter shadows the exported variable", async () => {
    const code = `var e;e=1;function t(e){e++}t(e);export{e};`;
    expect(await load({ "d.js": code })).toEqual({ e: 1 });
  });

  it("waits for an earlier script that awaits", async () => {
    const page = createContext({ document: { currentScript: {} } });
    const converted: Split[] = [];
    for (const [name, code] of [
      ["a.js", `await 0;await 0;var e=await 7;export{e};`],
      ["b.js", `import{e}from"./a.js";globalThis.seen=e;`],
    ] as const) {
      const split = splitModule(name, code, true, converted);
      runInContext(split.script, page);
      converted.push(split);
    }
    await runInContext("skeinChunks.running", page);
    expect(page["seen"]).toBe(7);
  });

  it.each([
    [`var e=0;function t(){e++}export{e,t};`, "exports e, which changes later"],
    [`var e,t=()=>{[e]=[1]};export{e,t};`, "exports e, which changes later"],
    [`var e=await 1;export{e};`, "is not a valid classic script"],
    [`import*as e from"./a.js";`, "must use a named import for e"],
    [`import{e}from"./a.js";`, "imports e, which no script has"],
    [`export{e}from"./a.js";`, "must export only through a list"],
    [`export const e=1;`, "must export only through a list"],
  ])("fails the build if its code is %s", (code, words) => {
    expect(() => splitModule("x.js", code, false)).toThrow(words);
  });
});
