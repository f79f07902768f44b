/** The `skein admin` commands that list a relay's spaces, delete and block one, and unblock it. */
import { type SpaceTag, spaceTag } from "@skein/shared/id/id.ts";
import { AdminError, type AdminStore, type SpaceSize } from "./admin-store.ts";
import { type Context, openStore, plural, type Report, withStore } from "./context.ts";
import { blockedSpaces, type Cell, spaceActivity, sponsoredSpaces, type Table } from "./tables.ts";

interface SpaceInfo extends SpaceSize {
  /** Null if no device has connected since the relay began to record it. */
  readonly lastActivity: string | null;
  readonly blockedAt: string | null;
  /** The space whose member created this one on a private relay. */
  readonly sponsor: SpaceTag | null;
}

export async function listSpaces(context: Context): Promise<Report> {
  const spaces = await withStore(openStore(context, "read"), readSpaces);
  return { text: spaces.length === 0 ? "No spaces." : formatTable(spaces), json: { spaces } };
}

export function deleteSpace(
  context: Context,
  tag: string,
  withSponsored: boolean,
): Promise<Report> {
  return withStore(openStore(context, "live"), async (store) => {
    const all = await readSpaces(store);
    const named = find(all, tag);
    const sponsored = all.filter(({ sponsor }) => sponsor === named.space);
    const chosen = withSponsored ? [named, ...sponsored] : [named];
    await context.confirm(
      `${formatTable(chosen)}\n\nThis deletes and blocks ${plural(chosen.length, "space")} in ` +
        `${store.location}. Members keep the copies on their devices.`,
    );
    const deleted = chosen.map(({ space }) => space);
    for (const space of deleted) {
      await store.block(space, Date.now());
      await store.purge(space);
    }
    const remaining = withSponsored ? [] : sponsored.map(({ space }) => space);
    const lines = deleted.map((space) => `Deleted and blocked ${space}.`);
    if (remaining.length > 0) {
      lines.push(
        `Its members created ${plural(remaining.length, "more space")} (conversations and ` +
          `personal spaces). Add --sponsored to delete those too.`,
      );
    }
    return { text: lines.join("\n"), json: { deleted, remainingSponsored: remaining } };
  });
}

export function unblockSpace(context: Context, tag: string): Promise<Report> {
  return withStore(openStore(context, "live"), async (store) => {
    const { space, blockedAt } = find(await readSpaces(store), tag);
    if (blockedAt === null) throw new AdminError(`${space} is not blocked.`);
    // An interrupted deletion leaves partial logs, which devices could not sync with.
    await store.purge(space);
    await store.unblock(space);
    const text = `Unblocked ${space}. Its members can upload it again.`;
    return { text, json: { unblocked: space } };
  });
}

function find(spaces: readonly SpaceInfo[], tag: string): SpaceInfo {
  const found = spaces.find(({ space }) => space === tag.toLowerCase());
  if (found !== undefined) return found;
  throw new AdminError(`There is no space ${tag}. \`skein admin spaces\` lists them.`);
}

/** Largest first. */
async function readSpaces(store: AdminStore): Promise<SpaceInfo[]> {
  const activity = await readPairs(store, spaceActivity);
  const blocks = await readPairs(store, blockedSpaces);
  const sponsors = await readPairs(store, sponsoredSpaces);
  const sizes = new Map((await store.sizes()).map((size) => [size.space, size]));
  return [...new Set([...sizes.keys(), ...blocks.keys()])]
    .toSorted()
    .map((space) => {
      const { entries = 0, bytes = 0, fileBytes = 0 } = sizes.get(space) ?? {};
      const cell = sponsors.get(space);
      const sponsor = cell instanceof Uint8Array ? spaceTag(cell) : null;
      return {
        space,
        entries,
        bytes,
        fileBytes,
        lastActivity: isoTime(activity.get(space)),
        blockedAt: isoTime(blocks.get(space)),
        sponsor: sponsor === space ? null : sponsor,
      };
    })
    .toSorted((a, b) => b.bytes + b.fileBytes - a.bytes - a.fileBytes);
}

/** The second column of a table, by the space in its first. */
export async function readPairs(store: AdminStore, table: Table): Promise<Map<SpaceTag, Cell>> {
  const pairs = new Map<SpaceTag, Cell>();
  for await (const batch of store.read(table)) {
    for (const [tag, value = null] of batch) pairs.set(spaceTag(tag as Uint8Array), value);
  }
  return pairs;
}

const isoTime = (ms: Cell | undefined): string | null =>
  typeof ms === "number" ? new Date(ms).toISOString() : null;

function formatTable(spaces: readonly SpaceInfo[]): string {
  const widths = [-32, 10, 10, 10, -19];
  const rows = spaces.map((each) => [
    each.space,
    each.entries.toLocaleString("en"),
    formatBytes(each.bytes),
    formatBytes(each.fileBytes),
    each.lastActivity?.slice(0, 16).replace("T", " ") ?? "-",
    each.blockedAt ? "blocked" : each.sponsor ? `sponsored by ${each.sponsor.slice(0, 8)}` : "",
  ]);
  const pad = (cell: string, width = 0): string =>
    width < 0 ? cell.padEnd(-width) : cell.padStart(width);
  return [["SPACE", "ENTRIES", "DATA", "FILES", "LAST ACTIVITY (UTC)"], ...rows]
    .map((row) =>
      row
        .map((cell, at) => pad(cell, widths[at]))
        .join("  ")
        .trimEnd(),
    )
    .join("\n");
}

function formatBytes(bytes: number): string {
  if (bytes < 1_024) return `${bytes} B`;
  const power = Math.floor(Math.log2(bytes) / 10);
  return `${(bytes / 1_024 ** power).toFixed(1)} ${"KMGTP".charAt(power - 1)}iB`;
}
