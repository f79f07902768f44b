/**
 * Sends a 200 MB video between two devices while the relay is killed twice and a tab reloads.
 * Checks that it arrives intact, and measures how much is resent. Uses a real relay, disk, sockets
 * and runtime; only the devices' disks are in memory.
 */
import { createHash } from "node:crypto";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { RelayProcess } from "../browser/harness/relay-process.ts";
import type { Bench, Figure } from "./figure.ts";
import { general, Person, until } from "./file-device.ts";

const [whole, short] = [200_000_000, 20_000_000];
/** The fractions of the transfer at which the faults occur. */
const [firstKill, reload, secondKill] = [0.3, 0.45, 0.6];

export const filesBench: Bench = {
  name: "files",
  about: "a film of 200 MB over a relay that is killed twice, and a tab that is reloaded",
  async run(say, isShort) {
    const relay = await RelayProcess.start({ SKEIN_LIMITS: "off" });
    const people = [new Person(relay.origin, "ana"), new Person(relay.origin, "ben")] as const;
    try {
      return await sendFilm(relay, people, isShort ? short : whole, say);
    } finally {
      for (const person of people) person.app?.close();
      await relay.remove();
    }
  },
};

async function sendFilm(
  relay: RelayProcess,
  [ana, ben]: readonly [Person, Person],
  size: number,
  say: (words: string) => void,
): Promise<readonly Figure[]> {
  const tag = await meet(ana, ben);
  const film = new Uint8Array(size);
  for (let at = 0; at < size; at += 65_536) {
    crypto.getRandomValues(film.subarray(at, Math.min(size, at + 65_536)));
  }
  const files = await ana.space(tag).files();
  const encryptionMs = await timed(async () => {
    const object = await files.keep(new Blob([film]), () => {}, new AbortController().signal);
    const file = { name: "film.mp4", object, preview: undefined };
    await files.say([file]);
    await (await general(ana.space(tag))).post("", undefined, [file]);
  });
  say("it is encrypted, and its message is said");

  const kill = async () => {
    await relay.down();
    await relay.up();
  };
  const sendingMs = await timed(async () => {
    await until(() => ana.sentBytes > firstKill * size);
    await kill();
    say("the relay was killed");
    await until(() => ana.sentBytes > reload * size);
    ana.app?.close();
    await ana.open();
    say("the tab was reloaded");
    await until(() => ana.sentBytes > secondKill * size);
    await kill();
    say("the relay was killed again");
    const mine = await general(ana.space(tag));
    const receipt = mine.receipt(mine.messages.get().at(-1)?.key ?? "");
    await until(() => receipt.get().level !== "waiting");
  });

  const there = await ben.space(tag).files();
  const theirs = await general(ben.space(tag));
  await until(() => theirs.messages.get().at(-1)?.files.length === 1);
  const object = theirs.messages.get().at(-1)?.files[0]?.object;
  if (object === undefined) throw new Error("the message has no film");
  const fetchingMs = await timed(async () => {
    const place = there.place(object);
    there.fetch(object);
    await until(() => place.get().kind === "here");
  });
  const arrived = await there.open(object, "");
  const same = arrived && hashOf(new Uint8Array(await arrived.arrayBuffer())) === hashOf(film);
  if (same !== true) throw new Error("another film has arrived");
  const rate = (ms: number): number => size / 1e3 / ms;
  const figure = (
    name: string,
    value: number,
    unit: string,
    goal: string | null = null,
  ): Figure => ({
    ...{ figure: name, value, unit, goal },
    reference: null,
  });
  return [
    figure(
      "sent more than once",
      (100 * (ana.sentBytes - size)) / size,
      "%",
      size === whole ? "<= 5" : null,
    ),
    figure("encrypted and kept", rate(encryptionMs), "MB/s"),
    figure("sent, with all that happened", rate(sendingMs), "MB/s"),
    figure("fetched", rate(fetchingMs), "MB/s"),
  ];
}

async function meet(ana: Person, ben: Person): Promise<SpaceTag> {
  const [here, there] = [await ana.open(), await ben.open()];
  await here.introduce("Ana");
  await there.introduce("Ben");
  const tag = await here.createSpace("Garden");
  const space = ana.space(tag);
  await until(() => space.sync.get().network.kind === "connected");
  const open = { role: "editor", expiresMs: undefined, uses: undefined } as const;
  const invite = await space.createInvite(open);
  if (invite.kind !== "link") throw new Error(invite.detail);
  await there.join(invite.url);
  await until(() => space.members.get().length === 2);
  return tag;
}

const hashOf = (bytes: Uint8Array): string => createHash("sha256").update(bytes).digest("hex");

async function timed(work: () => Promise<void>): Promise<number> {
  const beganMs = performance.now();
  await work();
  return performance.now() - beganMs;
}
