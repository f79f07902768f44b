/**
 * Bugs that the checks must find, most of which the app once had. A module hook rewrites the correct
 * expressions as they load, so the product needs no switch for them.
 */
import { type ModuleSource, registerHooks } from "node:module";

interface Reversal {
  /** The end of the file's path. */
  readonly file: string;
  /** An expression that occurs exactly once in the file. */
  readonly fixed: string;
  readonly reverted: string;
}

export const plantedBugs: Readonly<Record<string, readonly Reversal[]>> = {
  "a blocked conversation's note says Only me": [
    {
      file: "/describe-space.ts",
      fixed: "describeSpace(core, set)",
      reverted: `describeSpace(core, set).isBlocked
        ? { ...describeSpace(core, set), kind: "private notes", others: [] }
        : describeSpace(core, set)`,
    },
  ],
  "an export omits a blocked conversation": [
    {
      file: "/export-private.ts",
      fixed: "space.innerSpaces.get()",
      reverted: "space.innerSpaces.get().filter(({ isBlocked }) => !isBlocked)",
    },
  ],
  "a closed guest link is offered": [
    {
      file: "/invite-text.ts",
      fixed: `inviteState(invite, nowMs) === "open"`,
      // The list of ordinary invites, which have no expiry here, was right.
      reverted: `invite.expiresMs !== undefined || inviteState(invite, nowMs) === "open"`,
    },
  ],
  "editors control an announcement channel": [
    { file: "/catalog/catalog.ts", fixed: "rules.isAnnouncementOnly(channel)", reverted: "false" },
    { file: "/channel-rules.ts", fixed: "this.restricted.get(channel)?.fields", reverted: "[]" },
    {
      file: "/channel-amendments.ts",
      fixed: "channel !== undefined && core.rules.isRefused(channel, operation)",
      reverted: "false",
    },
    {
      file: "/channel-amendments.ts",
      fixed: "all.filter((each) => !this.isRefused(each))",
      reverted: "all",
    },
  ],
  "an old revocation closes a new guest link": [
    {
      file: "/await-revocations.ts",
      fixed: "new OwnRevocations(personal).concerning(core)",
      reverted: "[]",
    },
  ],
  "the relay drops a note's content": [
    {
      file: "/notes/note.ts",
      fixed: "core.append(document, build)",
      // The order is due once the other devices have their copies.
      reverted: `core.append(document, build).then(async (written) => {
        const { putRelayErasure } = await import("@skein/shared/read-models/expiry-queue.ts");
        const order = { ...written.head, seq: written.head.to, dueMs: Date.now() + 30000 };
        await core.device.kv.write(["expiries"], "relaxed", async (tx) => putRelayErasure(tx, core.tag, order));
        return written;
      })`,
    },
  ],
  "the relay forgets an absent member's certificate": [
    { file: "/certificate-history.ts", fixed: "found.length > 0", reverted: "false" },
  ],
  "old keys are not archived": [
    {
      file: "/archive-pages.ts",
      fixed: "registerStore.setKeyPage(page, value)",
      reverted: "undefined",
    },
  ],
  "an allowed action is always refused": [
    {
      file: "/space-chat.ts",
      fixed: "catalog.describeChannel(channel, description)",
      reverted: `Promise.reject(new Error("Only owners can change this channel."))`,
    },
  ],
  "a deleted message stays on disk": [
    {
      file: "/read-models/erasing.ts",
      fixed: "eraseEntryBody(tx, suite, space, replica, seq, hash)",
      reverted: "undefined",
    },
  ],
  "concurrent moves mix an event's times": [
    {
      file: "/write-content.ts",
      fixed: "writer.wholeProperties && isProperties",
      reverted: "false",
    },
  ],
  "a cell hides one of two concurrent values": [
    { file: "/list-reader.ts", fixed: "cell.length > 2", reverted: "false" },
  ],
  "a moved list leaves its rows behind": [
    { file: "/move-note.ts", fixed: "rowsMovingWith(from)", reverted: "[]" },
  ],
  "the original of a note that moved to fewer readers stays": [
    { file: "/retire-original.ts", fixed: "isNarrowing && space.core.mayWrite", reverted: "false" },
  ],
  "a demoted member's version of a note is not kept": [
    {
      file: "/unaccepted-changes.ts",
      fixed: "keepPrivately(held, { space, note: id }, title, hasComments)",
      reverted: "undefined",
    },
  ],
  "a deleted note's title stays in the catalog": [
    {
      file: "/catalog/item-fields.ts",
      fixed: `read?.group === "texts" ? read.item : undefined`,
      reverted: "undefined",
    },
  ],
};

const switchName = "skeinPlantedBug";
const applied = new Set<Reversal>();

/** Call it before the product's modules load. They behave as shipped until `plant` names a bug. */
export function preparePlanting(): void {
  registerHooks({
    load(url, context, nextLoad) {
      const loaded = nextLoad(url, context);
      let source: string | undefined;
      for (const [name, reversals] of Object.entries(plantedBugs)) {
        for (const reversal of reversals.filter(({ file }) => url.endsWith(file))) {
          source = rewrite(source ?? textOf(loaded.source), name, reversal);
        }
      }
      return source === undefined ? loaded : { ...loaded, source };
    },
  });
}

const textOf = (source: ModuleSource | undefined): string =>
  typeof source === "string" ? source : new TextDecoder().decode(source);

function rewrite(source: string, name: string, reversal: Reversal): string {
  const { fixed, reverted } = reversal;
  const parts = source.split(fixed);
  if (parts.length !== 2) return source;
  applied.add(reversal);
  return parts.join(
    `(globalThis.${switchName} === ${JSON.stringify(name)} ? (${reverted}) : (${fixed}))`,
  );
}

/** Switches one bug on, or none. Throws if the source no longer has its fix in the expected form. */
export function plant(name: string | undefined): void {
  const reversals = name === undefined ? [] : plantedBugs[name];
  if (reversals === undefined) throw new RangeError(`There is no planted bug named "${name}".`);
  for (const { file, fixed } of reversals.filter((each) => !applied.has(each))) {
    throw new Error(
      `Cannot plant "${name}": no loaded file ${file} has \`${fixed}\` exactly once.`,
    );
  }
  Object.assign(globalThis, { [switchName]: name });
}
