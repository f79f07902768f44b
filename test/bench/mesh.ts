/**
 * Measures the traffic to sync 30 devices, each with a few neighbours and no relay, against the
 * minimum of a spanning tree. Then a third of the devices leave at once. Uses the production mesh
 * over in-memory channels in virtual time.
 */
import { seqOf } from "@skein/shared/clock/version-vector.ts";
import { frameOfBatch } from "@skein/shared/protocol/codec.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { tellReceipts } from "../support/mesh-receipts.ts";
import { MeshRoom, write } from "../support/mesh-room.ts";
import type { Bench, Figure } from "./figure.ts";

const devices = 30;
const lost = devices / 3;
/** A message of a few words. */
const text = "x".repeat(80);

export const meshBench: Bench = {
  name: "mesh",
  about: "what thirty devices send each other for what one of them writes, beside a spanning tree",
  async run(say, isShort) {
    const rounds = isShort ? 1 : 5;
    const room = await MeshRoom.of(devices);
    say("thirty devices find each other");
    await room.world.settle(40, 1_000);
    tellReceipts(room);
    const whole = await exchange(room, rounds, say);
    for (const member of room.all.slice(0, lost)) {
      member.present = false;
      member.mesh.close(codes.goingAway, "gone");
    }
    say("a third of them is gone");
    await room.world.settle(40, 1_000);
    const rest = await exchange(room, rounds, say);
    if (room.world.bugs.length > 0) throw new AggregateError(room.world.bugs);
    return [...figuresOf(`${devices} devices`, whole), ...figuresOf("after a third is gone", rest)];
  },
};

interface Exchanged {
  /** Entries that did not reach a device. */
  readonly missing: number;
  /** Totals over all channels: the bytes of frames with entries, and of all frames. */
  readonly entryBytes: number;
  readonly allBytes: number;
  /** The author and recipient pairs with no delivery receipt after three seconds. */
  readonly untold: number;
  /** The bytes needed to send each entry once to each device, with no overhead. */
  readonly treeBytes: number;
}

/** In each round, every online device writes in turn. */
async function exchange(
  { all, world, hub }: MeshRoom,
  rounds: number,
  say: (words: string) => void,
): Promise<Exchanged> {
  const there = all.filter(({ present }) => present);
  const applied = (): number => there.reduce((sum, { tab }) => sum + tab.applied.length, 0);
  const sizes = await Promise.all(
    there.map(async (member) => {
      // An author's first write builds that author's broadcast tree.
      const { head } = await write(member, text);
      const run = await member.access.exchange.read(head.replica, head.to, 1);
      const epoch = run?.entries[0]?.epoch;
      if (run === undefined || epoch === undefined) throw new Error("an entry that is not there");
      return frameOfBatch(0, epoch, run).length;
    }),
  );
  await world.settle(20, 500);
  const [appliedBefore, entriesBefore, allBefore] = [applied(), hub.entryBytes, hub.sentBytes];
  for (let round = 1; round <= rounds; round++) {
    say(`round ${round} of ${rounds}`);
    for (const member of there) {
      await write(member, text);
      await world.settle(2, 500);
    }
  }
  await world.settle(6, 500);
  const others = there.length - 1;
  const untold = there.flatMap(({ tab }) => {
    const head = tab.replica?.exchange.holdings.to(tab.replicaId) ?? 0;
    return there.filter(
      ({ tab: { replicaId } }) =>
        replicaId !== tab.replicaId && seqOf(tab.board.clock(replicaId), tab.replicaId) < head,
    );
  }).length;
  const allBytes = hub.sentBytes - allBefore;
  await world.settle(14, 500);
  return {
    missing: there.length * there.length * rounds - (applied() - appliedBefore),
    entryBytes: hub.entryBytes - entriesBefore,
    allBytes,
    untold: untold / (there.length * others),
    treeBytes: sizes.reduce((sum, each) => sum + each, 0) * rounds * others,
  };
}

function figuresOf(title: string, exchanged: Exchanged): Figure[] {
  const reference = exchanged.treeBytes / 1_024;
  const [entries, all] = [exchanged.entryBytes / 1_024, exchanged.allBytes / 1_024];
  return [
    { ...{ figure: `${title}: not delivered`, value: exchanged.missing, unit: "" }, ...isNone },
    { figure: `${title}: entries`, value: entries, unit: "KiB", reference, goal: "<= 2 ×" },
    { figure: `${title}: with receipts`, value: all, unit: "KiB", reference, goal: null },
    {
      ...{ figure: `${title}: ticks missing after 3 s`, value: 100 * exchanged.untold, unit: "%" },
      ...{ reference: null, goal: null },
    },
  ];
}

const isNone = { reference: null, goal: "<= 0" } as const;
