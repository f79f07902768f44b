/**
 * Checks that merges keep what writers meant. Every cell and task holds unique tokens, and the oracle
 * records where their writer saw them. It reads only what editors show, and knows nothing of Yjs or of
 * how a note is stored.
 */
import type { Node } from "./headless-writer.ts";

export interface SeenCell {
  readonly at: number;
  readonly node: Node;
  /** Positions, qualified by the table. */
  readonly row: string;
  readonly column: string;
  readonly isMerged: boolean;
  readonly tokens: readonly string[];
}

export interface Seen {
  readonly tokens: readonly string[];
  readonly cells: readonly SeenCell[];
  /** By the token in a task's first line. */
  readonly ticks: ReadonlyMap<string, boolean>;
}

const tokensIn = (node: Node | null): string[] => node?.textContent.match(/t\d+/gu) ?? [];

export function look(doc: Node): Seen {
  const cells: SeenCell[] = [];
  const ticks = new Map<string, boolean>();
  doc.descendants((node, start) => {
    if (node.type.name === "taskItem") {
      for (const token of tokensIn(node.firstChild))
        ticks.set(token, node.attrs["checked"] === true);
    }
    if (node.type.name !== "table") return true;
    const covered = new Set<string>();
    node.forEach((row, rowOffset, y) => {
      let x = 0;
      row.forEach((cell, offset) => {
        const { colspan, rowspan } = cell.attrs as { colspan: number; rowspan: number };
        while (covered.has(`${y} ${x}`)) x++;
        for (let at = 0; at < colspan * rowspan; at++) {
          covered.add(`${y + Math.floor(at / colspan)} ${x + (at % colspan)}`);
        }
        cells.push({
          at: start + rowOffset + offset + 2,
          node: cell,
          row: `${start}/${y}`,
          column: `${start}/${x}`,
          isMerged: colspan * rowspan > 1,
          tokens: tokensIn(cell),
        });
      });
    });
    return false;
  });
  return { tokens: tokensIn(doc), cells, ticks };
}

const axes = ["row", "column"] as const;
export type Axis = (typeof axes)[number];
/** A row or column is named after its first token. Undefined where a writer could not tell. */
type Home = Partial<Record<Axis, string | undefined>>;

type Fact =
  | { readonly kind: "typed" | "deleted" | "restored"; readonly token: string }
  | {
      readonly kind: "tick";
      readonly token: string;
      readonly value: boolean;
      readonly after: Known;
    };

/** What one writer has done or received. */
export type Known = Set<Fact>;

export class Oracle {
  readonly #homes = new Map<string, Home>();
  /** Merging cells moves their text on purpose. */
  readonly #merged: Home[] = [];

  /** @param fresh The axes on which the writer has just created the cell's row or column. */
  place(token: string, cell: SeenCell, seen: Seen, fresh: readonly Axis[]): void {
    if (cell.isMerged || cell.tokens.some((each) => each !== token && !this.#homeOf(each))) return;
    const home = this.#around(cell, seen);
    for (const axis of fresh) home[axis] ??= token;
    this.#homes.set(token, home);
  }

  merge(cells: readonly SeenCell[], seen: Seen): void {
    this.#merged.push(...cells.map((cell) => this.#around(cell, seen)));
  }

  /** Throws on the first result that no writer intended. */
  check(seen: Seen, known: Known): void {
    for (const [token, facts] of Map.groupBy(known, (fact) => fact.token)) {
      const has = (kind: Fact["kind"]) => facts.filter((fact) => fact.kind === kind).length;
      const count = seen.tokens.filter((each) => each === token).length;
      const least = has("deleted") > 0 ? 0 : 1;
      if (count < least || count > least + has("restored")) {
        throw new Error(`${token} is there ${count} times`);
      }
      const ticks = facts.filter((fact) => fact.kind === "tick");
      const latest = ticks.filter((tick) => !ticks.some(({ after }) => after.has(tick)));
      if (
        count > 0 &&
        ticks.length > 0 &&
        !latest.some(({ value }) => value === seen.ticks.get(token))
      ) {
        throw new Error(`${token} has the wrong tick`);
      }
    }
    for (const axis of axes) {
      const pairs = new Map<string, string>();
      for (const { tokens, [axis]: position } of seen.cells) {
        for (const token of tokens) {
          const name = this.#homeOf(token)?.[axis];
          if (name === undefined) continue;
          if (
            (pairs.get(name) ?? position) !== position ||
            (pairs.get(position) ?? name) !== name
          ) {
            throw new Error(`${token} is in the wrong ${axis}`);
          }
          pairs.set(name, position).set(position, name);
        }
      }
    }
    const inCells = new Set(seen.cells.flatMap(({ tokens }) => tokens));
    const stray = seen.tokens.find((token) => this.#homes.has(token) && !inCells.has(token));
    if (stray) throw new Error(`${stray} has left its table`);
  }

  #around(cell: SeenCell, { cells }: Seen): Home {
    const [row, column] = axes.map((axis) =>
      cells
        .flatMap((each) => (each[axis] === cell[axis] ? each.tokens : []))
        .map((token) => this.#homeOf(token)?.[axis])
        .find(Boolean),
    );
    return { row, column };
  }

  #homeOf(token: string): Home | undefined {
    const home = this.#homes.get(token);
    const mayBe = (other: Home) =>
      axes.every((axis) => !home?.[axis] || !other[axis] || home[axis] === other[axis]);
    return this.#merged.some(mayBe) ? undefined : home;
  }
}
