/** Devices evict files while the relay loses them. Owners, peers and authors must bring them back. */
import {
  changeStorageSettings,
  setKeptOffline,
} from "@skein/client/runtime/files/storage-settings-api.ts";
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import type { BlobId } from "@skein/shared/id/id.ts";
import type { Device } from "../device.ts";
import { nameOfFile } from "../model/marks.ts";
import type { Audience } from "../model/model.ts";
import { appearsAs, hasRole } from "../model/rules.ts";
import { readScreen } from "../screen.ts";
import { fileGraceMs, type Simulation } from "../simulation.ts";
import { increment } from "../tally.ts";
import { type Feature, members, skipUnless } from "../turn.ts";
import { pickChannel, post } from "./chat.ts";
import { upload } from "./files.ts";
import { refillEmptyRelay } from "./refill.ts";

interface HeldFile {
  readonly audience: Audience;
  readonly file: AttachedFile;
}

async function filesOn(
  sim: Simulation,
  { app }: Device,
  which: "here" | "missing",
): Promise<HeldFile[]> {
  const found: HeldFile[] = [];
  for (const audience of sim.model.audiences) {
    const files = await app.space(audience.tag)?.files();
    for (const { file } of (await files?.[which]()) ?? []) found.push({ audience, file });
  }
  return found;
}

function mustKeep({ model }: Simulation, device: Device, { audience, file }: HeldFile): boolean {
  const hasSent = [...model.messages, ...model.lines].some(
    ({ act, file: token }) =>
      act.device === device && token !== undefined && file.name.startsWith(nameOfFile(token)),
  );
  return (
    hasSent || device.browser.keepsFiles || appearsAs(model, device, audience, "owner") === "yes"
  );
}

/** Leaves no room for files, and returns those that the device must still have. */
async function evict(sim: Simulation, device: Device): Promise<HeldFile[]> {
  const before = await filesOn(sim, device, "here");
  const kept = before.filter((held) => mustKeep(sim, device, held));
  await changeStorageSettings(device.app, () => ({ budgetBytes: 0 }));
  const missing = await filesOn(sim, device, "missing");
  for (const held of before) {
    const { audience, file } = held;
    if (!missing.some((each) => each.audience === audience && each.file.name === file.name))
      continue;
    sim.log(`${device.name} evicts ${file.name}`);
    increment(sim.tally.tookEffect, "evictFile");
    if (kept.includes(held))
      sim.fail("an owner, a peer or an author evicts a file", `${file.name} on ${device.name}`);
  }
  return kept;
}

/** Every device evicts all that it can. Returns the files that a writer must upload again. */
async function evictEverywhere(sim: Simulation): Promise<HeldFile[]> {
  const due: HeldFile[] = [];
  for (const device of sim.inUse.filter(members)) {
    const mayWrite = (audience: Audience): boolean =>
      [sim.model.workspace, audience].every(
        (each) => hasRole(each, device.person, "editor") === "yes",
      ) && device.app.space(audience.tag)?.sync.get().network.kind === "connected";
    due.push(...(await evict(sim, device)).filter(({ audience }) => mayWrite(audience)));
  }
  return due;
}

async function untilRefilled(sim: Simulation, due: readonly HeldFile[]): Promise<void> {
  let lost: string[] = [];
  const isRefilled = async (): Promise<boolean> => {
    lost = [];
    for (const { audience, file } of due) {
      for (const chunk of file.object.chunks)
        if ((await sim.relay.store.blob(audience.tag, chunk)) === undefined) lost.push(file.name);
    }
    return lost.length === 0;
  };
  await sim.until("a file that an owner, a peer or its author had is lost", isRefilled, () =>
    lost.join(", "),
  );
}

/** Restarts the relay with its blobs from a backup that lacks these files. */
async function restoreBlobs({ relay }: Simulation, lost: readonly HeldFile[]): Promise<void> {
  const { store } = relay;
  relay.stop();
  for (const [{ tag }, files] of Map.groupBy(lost, ({ audience }) => audience)) {
    const chunks: BlobId[] = files.flatMap(({ file }) => file.object.chunks);
    // A deletion that expired long ago leaves no trace once it is reclaimed.
    await store.dropBlobs(tag, chunks, 0);
    await store.reclaimBlobs(tag, 0, chunks.length);
  }
  relay.start();
}

/** The relay loses everything. It comes last, because links can end with the relay's data. */
export async function wipeAfterEviction(sim: Simulation): Promise<void> {
  const due = await evictEverywhere(sim);
  await refillEmptyRelay(sim);
  await untilRefilled(sim, due);
  increment(sim.tally.tookEffect, "wipeAfterEviction");
}

export const eviction: Feature = {
  shareFile: {
    weight: 3,
    async run(turn) {
      const { sim, random } = turn;
      const channel = pickChannel(turn);
      await post(turn, channel, await upload(turn, channel.audience));
      await sim.sync();
      // Some files never reach an owner's device.
      for (const device of sim.inUse.filter((each) => each.isRunning && random.chance(0.7))) {
        const space = device.app.space(channel.audience.tag);
        if (space === undefined) continue;
        sim.log(`${device.name} opens the files of ${channel.audience.name}`);
        await readScreen(space);
      }
    },
  },
  limitFiles: {
    weight: 2,
    needs: ["shareFile"],
    async run(turn) {
      await turn.sim.kernel.sleep(fileGraceMs);
      turn.log("leaves no room for files");
      await evict(turn.sim, turn.device);
    },
  },
  keepOffline: {
    weight: 1,
    async run(turn) {
      const isKept = turn.random.chance(0.6);
      const { tag } = turn.space(turn.model.workspace);
      turn.log(`${isKept ? "keeps" : "no longer keeps"} the workspace offline`);
      await setKeptOffline(turn.app, tag, isKept);
    },
  },
  becomePeer: {
    weight: 1,
    by: (device) => members(device) && !device.browser.keepsFiles,
    async run(turn) {
      const { sim, device } = turn;
      await sim.sync();
      turn.log("restarts as a peer, which keeps all files");
      for (const tab of device.tabs) sim.endTab(device, tab, "close");
      device.browser.keepsFiles = true;
      await device.openTab();
    },
  },
  restoreRelayFiles: {
    weight: 1.5,
    needs: ["shareFile"],
    async run({ sim }) {
      await sim.endFaults();
      const due = await evictEverywhere(sim);
      skipUnless(due.length > 0);
      sim.log(`the relay is restored without ${due.map(({ file }) => file.name).join(", ")}`);
      await restoreBlobs(sim, due);
      await sim.sync();
      await untilRefilled(sim, due);
    },
  },
};
