import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { describe, expect, it } from "vitest";
import { importsOf, readSources, violations } from "./imports.ts";

const root = join(import.meta.dirname, "../..");

/** Returns the violations caused by one import in an otherwise empty source tree. */
function planted(path: string, code: string, others: Record<string, string> = {}): string[] {
  return violations(new Map(Object.entries({ ...others, [path]: code })));
}

describe("the import check", () => {
  it("finds no violation in the source tree", () => {
    const sources = readSources(root);
    expect(violations(sources)).toEqual([]);
    // The check would pass trivially if no files were found.
    expect(sources.has("shared/src/platform.d.ts")).toBe(true);
  });

  it("finds a planted violation in a file on disk", () => {
    const temporary = mkdtempSync(join(tmpdir(), "skein-house-"));
    const path = join(temporary, "shared/src/log/entry.ts");
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, 'import { session } from "../sync/session.ts";\n');
    try {
      expect(violations(readSources(temporary))).toEqual([
        "shared/src/log/entry.ts imports ../sync/session.ts: log stands below sync",
      ]);
    } finally {
      rmSync(temporary, { recursive: true });
    }
  });
});

describe("an import is refused", () => {
  const refused: [reason: string, path: string, code: string][] = [
    ["shared → server", "shared/src/log/a.ts", 'import { x } from "@skein/server/main.ts";'],
    ["shared → client", "shared/src/log/a.ts", 'import "../../../client/src/main.tsx";'],
    ["shared → Node", "shared/src/log/a.ts", 'import { readFileSync } from "node:fs";'],
    ["shared → Node, without the node: prefix", "shared/src/log/a.ts", 'import fs from "fs";'],
    ["shared → higher layer", "shared/src/bytes/a.ts", 'export * from "../log/entry.ts";'],
    [
      "shared → higher layer, by package name",
      "shared/src/id/a.ts",
      'import "@skein/shared/replica.ts";',
    ],
    ["feature → higher feature", "shared/src/note/a.ts", 'import { x } from "../chat/chat.ts";'],
    [
      "shared → type of a higher layer",
      "shared/src/id/a.ts",
      'import type { X } from "../log/log.ts";',
    ],
    [
      "dynamic import of a higher layer",
      "shared/src/id/a.ts",
      'const x = await import("../log/log.ts");',
    ],
    [
      "import() type of a higher layer",
      "shared/src/id/a.ts",
      'let x: import("../log/log.ts").Log;',
    ],
    ["computed specifier", "shared/src/id/a.ts", "const x = await import(name);"],
    [
      "multi-line import of a higher layer",
      "shared/src/id/a.ts",
      'import {\n  a,\n  type B,\n} from "../log/log.ts";',
    ],
    ["unknown folder", "shared/src/utils/a.ts", "export const a = 1;"],
    ["core → test suite", "shared/src/log/a.ts", 'import { x } from "./store.contract.ts";'],
    ["server → client", "server/src/main.ts", 'import "@skein/client/main.tsx";'],
    ["server → crypto", "server/src/main.ts", 'import "@skein/shared/crypto/entry-cipher.ts";'],
    ["server → crdt", "server/src/main.ts", 'import type { X } from "@skein/shared/crdt/crdt.ts";'],
    ["client → server", "client/src/main.tsx", 'import { a } from "@skein/server/room.ts";'],
    ["client → test", "client/src/main.tsx", 'import { a } from "@skein/test/a.ts";'],
    ["client → Node", "client/src/main.tsx", 'import { Buffer } from "node:buffer";'],
    ["page → headless peer", "client/src/main.tsx", 'import { x } from "./headless/options.ts";'],
    ["app → toy ciphers", "client/src/main.tsx", 'import "@skein/shared/simulated/toy-suite.ts";'],
    [
      "core → toy ciphers",
      "shared/src/replica.ts",
      'import { x } from "./simulated/toy-suite.ts";',
    ],
    ["lab → sockets", "client/src/lab/a.ts", 'import "../../../server/src/socket.ts";'],
  ];

  it.each(refused)("%s", (_, path, code) => {
    expect(planted(path, code)).toHaveLength(1);
  });

  it("when the server reaches encryption code through another module", () => {
    const between = {
      "shared/src/sync/a.ts": 'import { decrypt } from "../crypto/entry-cipher.ts";',
    };
    const found = planted("server/src/main.ts", 'import "@skein/shared/sync/a.ts";', between);
    expect(found).toHaveLength(1);
    expect(found[0]).toContain("shared/src/sync/a.ts imports shared/src/crypto/entry-cipher.ts");
  });
});

describe("an import is allowed", () => {
  const allowed: [reason: string, path: string, code: string][] = [
    ["shared → lower layer", "shared/src/log/a.ts", 'import { x } from "../bytes/reader.ts";'],
    ["same folder", "shared/src/log/a.ts", 'import { x } from "./entry.ts";'],
    ["library in shared", "shared/src/crdt/a.ts", 'import * as Y from "yjs";'],
    ["server → Node", "server/src/main.ts", 'import { createServer } from "node:http";'],
    ["server → shared", "server/src/main.ts", 'import { x } from "@skein/shared/log/entry.ts";'],
    ["headless peer → Node", "client/src/headless/a.ts", 'import { join } from "node:path";'],
    ["lab → relay", "client/src/lab/a.ts", 'import "../../../server/src/sync/relay.ts";'],
    ["lab → toy ciphers", "client/src/lab/a.ts", 'import "@skein/shared/simulated/toy-suite.ts";'],
    ["client → shared", "client/src/a.ts", 'import { x } from "@skein/shared/replica.ts";'],
    ["test → higher layer", "shared/src/id/a.test.ts", 'import "../log/log.ts";'],
    [
      "inside a block comment",
      "shared/src/id/a.ts",
      '/**\n * import { x } from "../log/log.ts";\n */',
    ],
    ["inside a line comment", "shared/src/id/a.ts", '// import "../log/log.ts";'],
  ];

  it.each(allowed)("%s", (_, path, code) => {
    expect(planted(path, code)).toEqual([]);
  });

  it("when the server reaches only the types of encryption code through another module", () => {
    const between = {
      "shared/src/sync/a.ts": 'import type { Cipher } from "../crypto/entry-cipher.ts";',
    };
    expect(planted("server/src/main.ts", 'import "@skein/shared/sync/a.ts";', between)).toEqual([]);
  });
});

describe("importsOf", () => {
  it("distinguishes type-only imports from runtime imports", () => {
    const code =
      'import type { A } from "./a.ts";\nexport type { B } from "./b.ts";\nimport "./c.ts";';
    expect(importsOf(code)).toEqual([
      { specifier: "./a.ts", typeOnly: true },
      { specifier: "./b.ts", typeOnly: true },
      { specifier: "./c.ts", typeOnly: false },
    ]);
  });
});
