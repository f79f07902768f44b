/**
 * These stylesheets are separate from the components that they style, so a renamed
 * class would go unnoticed.
 */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";

const source = join(import.meta.dirname, "../../client/src");
const apart = ["ui/forced-colours.css", "ui/low-window.css", "ui/screen-keyboard.css"];

function classesIn(sheet: string): string[] {
  const rules = readFileSync(join(source, sheet), "utf8").replaceAll(/\/\*.*?\*\//gsu, "");
  return rules.match(/\.[a-z][\w-]*/gu) ?? [];
}

it.each(apart)(
  "every CSS class that %s overrides is also used in a component's own stylesheet",
  (sheet) => {
    const own = globSync("**/*.css", { cwd: source }).filter((file) => !apart.includes(file));
    const known = new Set(own.flatMap(classesIn));
    expect(classesIn(sheet)).not.toEqual([]);
    expect(classesIn(sheet).filter((name) => !known.has(name))).toEqual([]);
  },
);
