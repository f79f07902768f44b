/**
 * `pnpm bench [name…] [--json] [--short]` runs the named benchmarks, or all, and prints a table for
 * each. `--json` prints one object per line: `{bench, figure, value, unit, reference, ratio,
 * goal}`. Some have parts that run separately, such as `relay:fan-out`. Progress goes to standard
 * error. `--short` is a smoke test that reduces some workloads.
 *
 * Exits with 1 if a benchmark fails and with 2 for an unknown name. A missed goal is reported but
 * is not a failure, since machines differ.
 */
import { parseArgs } from "node:util";
import { callsBench } from "./calls.ts";
import { chatBench } from "./chat.ts";
import { chatListBench } from "./chat-list.ts";
import { conversationsBench, membersBench } from "./company.ts";
import { crdtBench } from "./crdt.ts";
import { deviceBench } from "./device.ts";
import { editorsBench } from "./editors.ts";
import { eventsBench } from "./events.ts";
import { type Bench, lineOf, tableOf } from "./figure.ts";
import { filesBench } from "./files.ts";
import { heldFilesBench } from "./held-files.ts";
import { folderBench } from "./folder.ts";
import { gossipBench } from "./gossip.ts";
import { chatImportBench, importBench } from "./import.ts";
import { keysBench } from "./keys.ts";
import { labBench } from "./lab.ts";
import { listsBench } from "./lists.ts";
import { liveBench } from "./live.ts";
import { mergeBench } from "./merge.ts";
import { meshBench } from "./mesh.ts";
import { migrationBench } from "./migration.ts";
import { newcomerBench } from "./newcomer.ts";
import { notesBench } from "./notes.ts";
import { postgresBench } from "./postgres.ts";
import { relayBench } from "./relay.ts";
import { roomfulBench } from "./roomful.ts";
import { sdkBench } from "./sdk.ts";
import { searchBench } from "./search.ts";
import { snapshotBench } from "./snapshot.ts";
import { syncBench } from "./sync.ts";
import { tableBench } from "./table.ts";
import { tasksBench } from "./tasks.ts";
import { turnoverBench } from "./turnover.ts";
import { typingBench } from "./typing.ts";
import { unreadBench } from "./unread.ts";
import { yjsBench } from "./yjs.ts";
import { teamBench } from "./team.ts";

const benches: readonly Bench[] = [
  ...[
    syncBench,
    deviceBench,
    sdkBench,
    snapshotBench,
    notesBench,
    mergeBench,
    importBench,
    folderBench,
    chatImportBench,
    tasksBench,
    unreadBench,
    listsBench,
    eventsBench,
    typingBench,
    liveBench,
    callsBench,
    editorsBench,
    tableBench,
    chatBench,
    searchBench,
    chatListBench,
    conversationsBench,
    membersBench,
    newcomerBench,
    roomfulBench,
    teamBench,
    turnoverBench,
    crdtBench,
    gossipBench,
    meshBench,
  ],
  heldFilesBench,
  ...[labBench, keysBench, filesBench, relayBench, yjsBench, postgresBench, migrationBench],
];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    json: { type: "boolean", default: false },
    short: { type: "boolean", default: false },
  },
});
const say = (words: string): void => {
  process.stderr.write(`${words}\n`);
};

const asked = positionals.map((word) => {
  const [name = "", part] = word.split(":");
  return { word, name, part };
});
const unknown = asked.filter(
  ({ name, part }) =>
    !benches.some(
      (bench) => bench.name === name && (part === undefined || bench.parts?.includes(part)),
    ),
);
if (unknown.length > 0) {
  say(`There is no bench called ${unknown.map(({ word }) => word).join(", ")}. There are:`);
  for (const { name, about, parts = [] } of benches) {
    say(`  ${name.padEnd(8)} ${about}`);
    for (const part of parts) say(`  ${"".padEnd(8)}   ${name}:${part}`);
  }
  process.exitCode = 2;
} else {
  for (const bench of benches) {
    // `gossip` and `relay` print these as well.
    if (asked.length === 0 && ![meshBench, yjsBench, postgresBench].includes(bench))
      await show(bench);
    for (const { name, part } of asked) if (name === bench.name) await show(bench, part);
  }
}

async function show({ name, run }: Bench, part?: string): Promise<void> {
  try {
    const figures = await run((words) => say(`${name}: ${words}`), values.short, part);
    if (!values.json) console.log(`${tableOf(name, figures)}\n`);
    else for (const figure of figures) console.log(lineOf(name, figure));
  } catch (error) {
    say(
      `${name} broke: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`,
    );
    process.exitCode = 1;
  }
}
