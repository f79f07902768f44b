/** `skein sync` as a process, with small and large folders of linked notes. Reads Linux's /proc. */
import {
  appendFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { openSkein } from "@skein/client/sdk/index.ts";
import { UserCommand } from "../support/command.ts";
import { startRelay } from "../support/relay.ts";
import type { Bench } from "./figure.ts";

const main = join(import.meta.dirname, "../../scripts/cli/main.ts");
const edits = 21;

export const folderBench: Bench = {
  name: "folder",
  about: "the first sync of a Markdown folder, and one edit while watching",
  async run(say, isShort) {
    const few = isShort ? 50 : 500;
    const [small, large] = [await measure(few, say), await measure(few * 10, say)];
    return large.map(([figure, value, unit, goal], at) => ({
      figure: `${figure}, ${few * 10} notes against ${few}`,
      value,
      unit,
      goal,
      reference: small[at]?.[1] ?? null,
    }));
  },
};

type Row = readonly [figure: string, value: number, unit: string, goal: string];

const noteText = (at: number, count: number): string =>
  `---\ntags: [topic${at % 20}]\n---\n\n## Log ${at}\n\n${`Some **text** about item ${at}. `.repeat(25)}\n\n* [ ] Read [[Note ${(at + 1) % count}]]\n* [x] Read [[Note ${(at * 7) % count}]]\n`;

function isEdited(path: string): boolean {
  try {
    return readFileSync(path, "utf8").includes("Edited");
  } catch (error) {
    // The sync is replacing it.
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return false;
    throw error;
  }
}

const proc = ({ child }: UserCommand, file: string): string =>
  readFileSync(`/proc/${child.pid}/${file}`, "utf8");
const cpuMs = (command: UserCommand): number =>
  readdirSync(`/proc/${command.child.pid}/task`).reduce(
    (sum, task) => sum + Number.parseInt(proc(command, `task/${task}/schedstat`)) / 1e6,
    0,
  );
const median = (values: number[]): number =>
  values.toSorted((a, b) => a - b)[values.length >> 1] ?? Number.NaN;

async function measure(count: number, say: (words: string) => void): Promise<Row[]> {
  const home = mkdtempSync(join(tmpdir(), "skein-bench-"));
  const relay = await startRelay();
  const running: UserCommand[] = [];
  const rows: Row[] = [];
  try {
    const owner = await openSkein({ data: join(home, "owner"), relay: relay.address });
    const link = await (await owner.createSpace("Bench")).invite();
    await owner.space().sync();
    await owner.close();
    mkdirSync(join(home, "up"));
    for (let at = 0; at < count; at++)
      writeFileSync(join(home, `up/Note ${at}.md`), noteText(at, count));
    for (const [folder, name] of [
      ["up", "first sync to the space"],
      ["down", "first sync to a folder"],
    ] as const) {
      say(`${name}, ${count} notes`);
      const startMs = performance.now();
      const sync = new UserCommand(home, [
        process.execPath,
        main,
        "sync",
        folder,
        "--data",
        `${folder}-device`,
        "--link",
        link,
        "--timeout",
        "600",
      ]);
      running.push(sync);
      await sync.printed(/^Watching/m);
      rows.push(
        [name, performance.now() - startMs, "ms", "<= 12 ×"],
        [`${name}: CPU`, cpuMs(sync), "ms", "<= 12 ×"],
      );
      const written = sync.stdout.match(/^create /gm)?.length;
      if (written !== count) throw new Error(`${written} of ${count} notes: ${sync.stderr}`);
    }
    const [times, costs]: [number[], number[]] = [[], []];
    const allCpuMs = (): number => running.reduce((sum, each) => sum + cpuMs(each), 0);
    for (let at = 0; at < edits; at++) {
      const [startMs, before] = [performance.now(), allCpuMs()];
      appendFileSync(join(home, `up/Note ${at}.md`), "\nEdited\n");
      while (!isEdited(join(home, `down/Note ${at}.md`))) {
        if (performance.now() - startMs > 120_000) throw new Error("An edit did not arrive");
        await pause(5);
      }
      times.push(performance.now() - startMs);
      // Includes the work that follows an edit.
      await pause(400);
      costs.push(allCpuMs() - before);
    }
    const peaks = running.map(
      (each) => Number(/VmHWM:\s*(\d+)/.exec(proc(each, "status"))?.[1]) * 1_024e-6,
    );
    return [
      ...rows,
      ["peak memory", Math.max(...peaks), "MB", "<= 1000"],
      ["one edit from folder to folder", median(times), "ms", "<= 1.5 ×"],
      ["one edit: CPU of both", median(costs), "ms", "<= 1.5 ×"],
    ];
  } finally {
    await Promise.all(running.map((each) => each.stop("SIGKILL")));
    await relay.close();
    rmSync(home, { recursive: true });
  }
}
