/**
 * Sends a 200 MB video between two devices while the relay is killed twice and a tab reloads.
 * Checks that it arrives intact, and measures how much is resent. Uses a real relay, disk, sockets
 * and runtime; only the devices' disks are in memory.
 */
import { createHash } from "node:crypto";
import { nodePlatform } from "@skein/client/node/node-platform.ts";
import type { Space } from "@skein/client/engine/space.ts";
import type { Engine } from "@skein/client/engine/engine.ts";
import { openApp } from "@skein/client/runtime/open-app.ts";
import { relayOrigin } from "@skein/client/transport/address.ts";
import { MemoryDisk } from "@skein/shared/device/memory-kv.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { RelayProcess } from "../browser/harness/relay-process.ts";
import type { Bench, Figure } from "./figure.ts";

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
  const sealingMs = await timed(async () => {
    const object = await files.keep(new Blob([film]), () => {}, new AbortController().signal);
    const file = { name: "film.mp4", object, preview: undefined };
    await files.say([file]);
    await (await general(ana.space(tag))).post("", undefined, [file]);
  });
  say("it is sealed, and its message is said");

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
    figure("sealed and kept", rate(sealingMs), "MB/s"),
    figure("sent, with all that happened", rate(sendingMs), "MB/s"),
    figure("fetched", rate(fetchingMs), "MB/s"),
  ];
}

/** A device of its own in this process, whose tab can be closed and opened again. */
class Person {
  app: Engine | undefined;
  /** Bytes of file chunks sent over any transport. */
  sentBytes = 0;
  readonly #disk = new MemoryDisk(deviceStores);
  readonly #origin: string;
  readonly #name: string;

  constructor(origin: string, name: string) {
    this.#origin = origin;
    this.#name = name;
  }

  async open(): Promise<Engine> {
    const relay = relayOrigin(this.#origin);
    if (relay === undefined) throw new Error(`${this.#origin} is no address of a relay`);
    const kv = this.#disk.open();
    const platform = nodePlatform({ kv, relay, newPeerSocket: undefined, isReader: false });
    this.app = await openApp({
      platform: {
        ...platform,
        replica: this.#name,
        keepsFiles: false,
        fetch: (address, init) => {
          if (init.method === "PUT") this.#count(init.body);
          return platform.fetch(address, init);
        },
        newSocket: (address) => {
          const socket = platform.newSocket(address);
          const send = socket.send.bind(socket);
          socket.send = (data) => {
            this.#count(data);
            send(data);
          };
          return socket;
        },
      },
      onBug: (error) => {
        throw error;
      },
    });
    return this.app;
  }

  space(tag: SpaceTag): Space {
    const space = this.app?.space(tag);
    if (space === undefined) throw new Error(`no space ${tag}`);
    return space;
  }

  /** Anything smaller than a chunk is protocol traffic. */
  #count(data: unknown): void {
    if (ArrayBuffer.isView(data) && data.byteLength > 100_000) this.sentBytes += data.byteLength;
  }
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

function general(space: Space) {
  const [first] = space.chat.channels.get();
  if (first === undefined) throw new Error("a space without a channel");
  return space.chat.open(first.id);
}

const hashOf = (bytes: Uint8Array): string => createHash("sha256").update(bytes).digest("hex");

async function timed(work: () => Promise<void>): Promise<number> {
  const beganMs = performance.now();
  await work();
  return performance.now() - beganMs;
}

/** Has no timeout, because the user can see the progress. */
async function until(isSo: () => boolean): Promise<void> {
  while (!isSo()) await new Promise((done) => setTimeout(done, 20));
}
