import { describe, expect, it, vi } from "vitest";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { nobleSuite } from "@skein/shared/crypto/noble-suite.contract.ts";
import type { SpaceAccess } from "@skein/shared/device/link.ts";
import type { Env } from "@skein/shared/env.ts";
import { epochId, type SpaceTag } from "@skein/shared/id/id.ts";
import { MemoryLogStore } from "@skein/shared/log/memory-store.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import { decodeFrame, encodeFrame } from "@skein/shared/protocol/codec.ts";
import { type Code, codes } from "@skein/shared/protocol/codes.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import type { Frame } from "@skein/shared/protocol/messages.ts";
import { protocolVersion } from "@skein/shared/protocol/version.ts";
import { newSpace } from "@skein/shared/space/new-space.ts";
import { noShelf } from "@skein/shared/sync/blob-requests.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import { Exchange } from "@skein/shared/sync/exchange.ts";
import type { RelayOrigin } from "./address.ts";
import { RelayTransport } from "./relay-transport.ts";

const one = "http://one.test" as RelayOrigin;
const two = "http://two.test" as RelayOrigin;

let dice = 1;
const random: Env["random"] = {
  bytes: (length) => new Uint8Array(length).fill(dice++),
  fraction: () => 0.5,
};
const suite = nobleSuite(random);

/** How a relay responds to a space's hello. A host without a script is not listening. */
type Script = (hello: Extract<Frame, { type: "hello" }>) => Code | "welcome";
type Relays = Map<string, Script>;

/** A fake socket and relay in one. It sends the greeting, and accepts or refuses each space. */
class ScriptedSocket extends EventTarget {
  readonly OPEN = 1;
  readyState = 0;
  binaryType = "";
  answersPings = false;
  /** Browsers log a warning for such a socket. */
  wasClosedBeforeOpening = false;
  #hellosLeft: number = limits.unprovenHellosMax;
  readonly host: string;
  readonly #relays: Relays;

  constructor(address: string, relays: Relays, answers: Promise<void>) {
    super();
    this.host = new URL(address).host;
    this.#relays = relays;
    void answers.then(() => {
      if (this.readyState !== 0) return;
      if (!relays.has(this.host)) return this.end(1006);
      this.readyState = 1;
      this.dispatchEvent(new Event("open"));
      this.answer({
        type: "greet",
        version: protocolVersion,
        party: "relay",
        durable: true,
        nonce: random.bytes(16),
        capabilities: 0,
      });
    });
  }

  send(bytes: Uint8Array): void {
    const frame = decodeFrame(bytes);
    if (isMalformed(frame)) return;
    if (frame.type === "ping" && this.answersPings) this.answer({ ...frame, type: "pong" });
    if (frame.type !== "hello") return;
    if (this.#hellosLeft === 0)
      return this.answer({
        type: "bye",
        code: codes.unproven,
        retryAfterMs: 0,
        detail: "too many",
      });
    const verdict = this.#relays.get(this.host)?.(frame);
    if (verdict === undefined) return;
    if (verdict === "welcome") this.#hellosLeft = Infinity;
    if (verdict === codes.unproven) this.#hellosLeft--;
    const yourSpace = frame.space;
    this.answer(
      verdict === "welcome"
        ? { type: "welcome", yourSpace, mySpace: frame.space, certificate: 0, present: [] }
        : { type: "leave", yourSpace, code: verdict, retryAfterMs: 0, detail: "no" },
    );
  }

  answer(frame: Frame): void {
    const bytes = encodeFrame(frame).slice();
    queueMicrotask(() => {
      if (this.readyState !== 1) return;
      this.dispatchEvent(new MessageEvent("message", { data: bytes.buffer }));
    });
  }

  close(): void {
    this.wasClosedBeforeOpening ||= this.readyState === 0;
    queueMicrotask(() => this.end(1000));
  }

  end(code: number): void {
    if (this.readyState === 3) return;
    this.readyState = 3;
    this.dispatchEvent(Object.assign(new Event("close"), { code, reason: "" }));
  }
}

async function spaceAccess(tag: SpaceTag): Promise<SpaceAccess> {
  const [access, replica] = [await suite.newSigningPair(), await suite.newSigningPair()];
  const quiet = () => {};
  const store = new MemoryLogStore();
  const exchange = new Exchange({
    env: { clock: { now: () => 0 }, random },
    suite,
    tag,
    heads: [],
    registers: [],
    effects: new Effects(quiet),
    forwards: "held",
    shelf: noShelf,
    store: {
      append: (runs) => store.append(tag, runs),
      read: (of, first, bytesMax) => store.read(tag, of, first, bytesMax),
      hashes: (of, first, last) => store.hashes(tag, of, first, last),
      putRegisters: (registers) => store.putRegisters(tag, registers),
    },
    host: {
      onVerified: quiet,
      onHeld: quiet,
      onRegister: quiet,
      onEphemeral: quiet,
      onStored: quiet,
      onCompared: quiet,
      onFork: quiet,
      onFound: quiet,
      onSplit: quiet,
      onHole: quiet,
      onMended: quiet,
      onListed: quiet,
      onCommand: quiet,
      onInvite: quiet,
      onSessionClosed: quiet,
      onIdle: quiet,
      onStoreFailed: quiet,
    },
  });
  return {
    tag,
    mode: "write",
    certificates: [(await newSpace(suite, random)).certificate],
    accessKey: access.secret,
    replica: replicaIdOf(suite, replica.publicKey),
    replicaPublicKey: replica.publicKey,
    replicaKey: replica.secret,
    exchange,
  };
}

const tagOf = (byte: string) => byte.repeat(16) as SpaceTag;

interface Circumstances {
  readonly on?: boolean;
  /** Delays the relay's response to the next connection. By default it responds immediately. */
  readonly answers?: () => Promise<void>;
}

function transportTo(relays: Relays, options: Circumstances = {}) {
  const sockets: ScriptedSocket[] = [];
  const bugs: unknown[] = [];
  const clock = { ms: 1_000_000, now: () => clock.ms };
  /** The deadline of an alarm that is rescheduled after every change. */
  const alarm = { atMs: Number.POSITIVE_INFINITY };
  const transport: RelayTransport = new RelayTransport({
    env: { clock, random },
    suite,
    newSocket: (address) => {
      const socket = new ScriptedSocket(address, relays, options.answers?.() ?? Promise.resolve());
      sockets.push(socket);
      return socket as unknown as WebSocket;
    },
    fetch: () => Promise.reject(new Error("nobody asks for blobs")),
    durable: true,
    on: options.on ?? true,
    host: {
      onChanged: () => {
        alarm.atMs = transport.wakeAtMs();
      },
      onPresent: () => {},
    },
    onBug: (error) => bugs.push(error),
  });
  return {
    transport,
    sockets,
    bugs,
    clock,
    alarm,
    open: () => sockets.filter(({ readyState }) => readyState === 1).map(({ host }) => host),
    /** Advances the clock to the transport's next deadline. */
    wait: () => {
      clock.ms = Math.max(clock.ms, transport.wakeAtMs());
      transport.tick();
    },
  };
}

const becomes = (transport: RelayTransport, tag: SpaceTag, state: object) =>
  vi.waitFor(() => expect(transport.stateOf(tag)).toMatchObject(state));

describe("the relay transport", () => {
  it("uses one socket for all spaces on a relay", async () => {
    const { transport, sockets, bugs } = transportTo(new Map([["one.test", () => "welcome"]]));
    for (const byte of ["aa", "bb"]) transport.add(await spaceAccess(tagOf(byte)), [one]);
    for (const byte of ["aa", "bb"]) {
      await becomes(transport, tagOf(byte), { kind: "connected", relay: "one.test" });
    }
    expect(sockets).toHaveLength(1);
    expect(bugs).toEqual([]);
    transport.close();
  });

  it("authenticates spaces that the user chose to join before spaces that someone else added them to", async () => {
    const asked: SpaceTag[] = [];
    const relays: Relays = new Map([
      [
        "one.test",
        ({ tag }) => {
          asked.push(tag);
          return tag === tagOf("aa") ? codes.unproven : "welcome";
        },
      ],
    ]);
    const { transport } = transportTo(relays);
    const unasked = { ...(await spaceAccess(tagOf("aa"))), isUnasked: true };
    const chosen = await spaceAccess(tagOf("bb"));
    transport.add(unasked, [one]);
    transport.add(chosen, [one]);
    await becomes(transport, tagOf("aa"), { kind: "refused" });
    expect(asked).toEqual([tagOf("bb"), tagOf("aa")]);
    transport.close();
  });

  it.each([true, false])(
    "connects a space although refused ones use up the relay's attempts (unsolicited: %s)",
    async (isUnasked) => {
      const tag = tagOf("ff");
      const script: Script = (hello) => (hello.tag === tag ? "welcome" : codes.unproven);
      const { transport, wait } = transportTo(new Map([["one.test", script]]));
      const refused = ["aa", "bb", "cc", "dd", "ee"].map(tagOf);
      const accesses = await Promise.all(refused.map(spaceAccess));
      accesses.push({ ...(await spaceAccess(tag)), isUnasked });
      for (const access of accesses) transport.add(access, [one]);
      await becomes(transport, tag, { kind: "waiting" });
      wait();
      await becomes(transport, tag, { kind: "connected" });
      for (const each of refused) await becomes(transport, each, { kind: "refused" });
      expect(transport.stateOf(tag)).toMatchObject({ kind: "connected" });
      transport.close();
    },
  );

  it("fails over to the next relay when one is unreachable, and stays there", async () => {
    const relays: Relays = new Map([["two.test", () => "welcome"]]);
    const { transport, open } = transportTo(relays);
    transport.add(await spaceAccess(tagOf("aa")), [one, two]);
    await becomes(transport, tagOf("aa"), { kind: "connected", relay: "two.test" });
    expect(transport.relayOf(tagOf("aa"))).toBe(two);
    relays.set("one.test", () => "welcome");
    expect(open()).toEqual(["two.test"]);
    transport.close();
  });

  it("retries after a delay when no relay is reachable, and immediately when conditions change", async () => {
    const relays: Relays = new Map();
    const { transport, sockets, wait } = transportTo(relays);
    const tag = tagOf("aa");
    transport.add(await spaceAccess(tag), [one]);
    await becomes(transport, tag, { kind: "waiting", relay: "one.test" });
    const waits: number[] = [];
    for (let failure = 1; failure <= 4; failure++) {
      const { retryAtMs } = transport.stateOf(tag) as { retryAtMs: number };
      wait();
      await vi.waitFor(() => expect(sockets).toHaveLength(failure + 1));
      await becomes(transport, tag, { kind: "waiting" });
      waits.push((transport.stateOf(tag) as { retryAtMs: number }).retryAtMs - retryAtMs);
    }
    for (const [at, ms] of waits.entries()) expect(ms).toBeGreaterThan(waits[at - 1] ?? 0);
    relays.set("one.test", () => "welcome");
    transport.connectNow();
    await becomes(transport, tag, { kind: "connected" });
    transport.close();
  });

  it("tries relays until one accepts the space, and stops if all refuse", async () => {
    const relays: Relays = new Map<string, Script>([
      ["one.test", ({ tag }) => (tag === tagOf("aa") ? codes.unknownSpace : "welcome")],
      ["two.test", ({ tag }) => (tag === tagOf("bb") ? codes.quota : "welcome")],
    ]);
    const { transport, sockets } = transportTo(relays);
    transport.add(await spaceAccess(tagOf("aa")), [one, two]);
    transport.add(await spaceAccess(tagOf("bb")), [two]);
    await becomes(transport, tagOf("aa"), { kind: "connected", relay: "two.test" });
    await becomes(transport, tagOf("bb"), { kind: "refused", code: codes.quota, reason: "no" });
    // There is no automatic retry.
    expect(sockets.length).toBeLessThanOrEqual(2);
    relays.set("two.test", () => "welcome");
    transport.connectNow();
    await becomes(transport, tagOf("bb"), { kind: "connected" });
    transport.close();
  });

  it("closes the socket when the relay refuses its only space, and retries that space when another space connects", async () => {
    const relays: Relays = new Map<string, Script>([["one.test", () => codes.unknownSpace]]);
    const { transport, sockets, open } = transportTo(relays);
    const [first, second] = [tagOf("aa"), tagOf("bb")];
    transport.add(await spaceAccess(first), [one]);
    await becomes(transport, first, { kind: "refused", code: codes.unknownSpace });
    await vi.waitFor(() => expect(open()).toEqual([]));
    expect(transport.wakeAtMs()).toBe(Number.POSITIVE_INFINITY);
    // The relay still refuses the first space.
    relays.set("one.test", ({ tag }) => (tag === first ? codes.unknownSpace : "welcome"));
    transport.add(await spaceAccess(second), [one]);
    transport.connectNow();
    await becomes(transport, second, { kind: "connected" });
    await becomes(transport, first, { kind: "refused", code: codes.unknownSpace });
    relays.set("one.test", () => "welcome");
    transport.connectNow();
    await becomes(transport, first, { kind: "connected" });
    expect(sockets).toHaveLength(2);
    transport.close();
  });

  describe("when a relay goes silent while someone is writing", () => {
    const tag = tagOf("aa");

    /**
     * A relay that sends heartbeats and has just forwarded an entry. The entry is for a space that
     * the device has left, so it is ignored.
     */
    async function amongWriters(answers: () => Promise<void>) {
      const world = transportTo(new Map([["one.test", () => "welcome"]]), { answers });
      const { transport, sockets, clock } = world;
      for (const each of [tag, tagOf("bb")]) {
        transport.add(await spaceAccess(each), [one]);
        await becomes(transport, each, { kind: "connected" });
      }
      const [relay] = sockets;
      if (relay === undefined) throw new Error("no socket");
      const left = { code: codes.unavailable, retryAfterMs: 60_000, detail: "" };
      relay.answer({ type: "leave", yourSpace: 1, ...left });
      const { publicKey } = await suite.newSigningPair();
      const replica = replicaIdOf(suite, publicKey);
      const epoch = epochId(new Uint8Array(8));
      relay.answer({ type: "alias", log: 0, space: 1, replica, epoch, publicKey });
      const [encrypted, signature] = [new Uint8Array(40), new Uint8Array(64)];
      relay.answer({ type: "entry", log: 0, seq: 2, distance: 1, encrypted, signature });
      relay.answer({ type: "pong", token: 0 });
      await vi.waitFor(() => expect(transport.wakeAtMs()).toBeLessThan(clock.ms + 1_000));
      return { ...world, relay };
    }

    it("already has a timer set to detect the silence", async () => {
      const { transport, alarm } = await amongWriters(() => Promise.resolve());
      await vi.waitFor(() => expect(alarm.atMs).toBe(transport.wakeAtMs()));
      transport.close();
    });

    it("sets the timer when this device sends an entry after a pause", async () => {
      const { transport, alarm, clock } = transportTo(new Map([["one.test", () => "welcome"]]));
      transport.add(await spaceAccess(tag), [one]);
      await becomes(transport, tag, { kind: "connected" });
      const [encrypted, signature] = [new Uint8Array(40), new Uint8Array(64)];
      const connection = transport.session(tag)?.connection;
      connection?.send({ type: "entry", log: 0, seq: 2, distance: 1, encrypted, signature });
      expect(alarm.atMs).toBeLessThan(clock.ms + 1_000);
      transport.close();
    });

    it("switches relays only once another one responds", async () => {
      const next = Promise.withResolvers<void>();
      const answers = [Promise.resolve(), next.promise];
      const world = await amongWriters(() => answers.shift() ?? Promise.resolve());
      const { transport, sockets, bugs, open, wait } = world;
      wait();
      wait();
      expect(sockets).toHaveLength(2);
      expect(open()).toHaveLength(1);
      expect(transport.stateOf(tag)).toMatchObject({ kind: "connected" });
      next.resolve();
      await vi.waitFor(() => expect(sockets.map(({ readyState }) => readyState)).toEqual([3, 1]));
      await becomes(transport, tag, { kind: "connected" });
      expect(bugs).toEqual([]);
      transport.close();
    });

    it("keeps the relay and stops probing if its heartbeats ended but it answers a ping", async () => {
      const never = new Promise<void>(() => {});
      const answers = [Promise.resolve(), never];
      const world = await amongWriters(() => answers.shift() ?? never);
      const { transport, sockets, relay, wait, clock } = world;
      relay.answersPings = true;
      wait();
      wait();
      // The failover connection never opens, and is closed after two seconds.
      await vi.waitFor(() => expect(sockets.map(({ readyState }) => readyState)).toEqual([1, 3]), {
        timeout: 10_000,
      });
      expect(transport.wakeAtMs()).toBeGreaterThan(clock.ms + 10_000);
      transport.close();
    });

    it("keeps the relay if its heartbeat was only late, and closes the failover connection once it has opened", async () => {
      const next = Promise.withResolvers<void>();
      const answers = [Promise.resolve(), next.promise];
      const world = await amongWriters(() => answers.shift() ?? next.promise);
      const { transport, sockets, relay, wait } = world;
      wait();
      wait();
      relay.answer({ type: "pong", token: 0 });
      next.resolve();
      await vi.waitFor(() => expect(sockets.map(({ readyState }) => readyState)).toEqual([1, 3]));
      expect(sockets.map((socket) => socket.wasClosedBeforeOpening)).toEqual([false, false]);
      expect(transport.stateOf(tag)).toMatchObject({ kind: "connected" });
      transport.close();
    });
  });

  it("disconnects and reconnects when the user toggles offline mode", async () => {
    const relays: Relays = new Map([["one.test", () => "welcome"]]);
    const { transport, sockets, open } = transportTo(relays, { on: false });
    const tag = tagOf("aa");
    transport.add(await spaceAccess(tag), [one]);
    expect(transport.stateOf(tag)).toEqual({ kind: "off" });
    expect(sockets).toHaveLength(0);
    transport.setOn(true);
    await becomes(transport, tag, { kind: "connected" });
    transport.setOn(false);
    expect(transport.stateOf(tag)).toEqual({ kind: "off" });
    expect(transport.wakeAtMs()).toBe(Number.POSITIVE_INFINITY);
    await vi.waitFor(() => expect(open()).toEqual([]));
    transport.setOn(true);
    await becomes(transport, tag, { kind: "connected" });
    expect(sockets).toHaveLength(2);
    transport.close();
  });

  it("drops the connection when the system loses its network, and retries", async () => {
    const relays: Relays = new Map([["one.test", () => "welcome"]]);
    const { transport, sockets, wait } = transportTo(relays);
    const tag = tagOf("aa");
    transport.add(await spaceAccess(tag), [one]);
    await becomes(transport, tag, { kind: "connected" });
    transport.networkLost();
    expect(transport.stateOf(tag)).toMatchObject({ kind: "waiting", reason: "network lost" });
    wait();
    await becomes(transport, tag, { kind: "connected" });
    expect(sockets).toHaveLength(2);
    transport.close();
  });

  it("disconnects permanently when it is closed or its last space is removed", async () => {
    const relays: Relays = new Map([["one.test", () => "welcome"]]);
    const { transport, open, sockets } = transportTo(relays);
    transport.add(await spaceAccess(tagOf("aa")), [one]);
    await becomes(transport, tagOf("aa"), { kind: "connected" });
    transport.remove(tagOf("aa"));
    await vi.waitFor(() => expect(open()).toEqual([]));
    transport.close();
    transport.connectNow();
    transport.add(await spaceAccess(tagOf("bb")), [one]);
    expect(sockets).toHaveLength(1);
  });
});

describe("a connection check", () => {
  const tag = tagOf("aa");
  async function connected() {
    const setUp = transportTo(new Map([["one.test", () => "welcome"]]));
    setUp.transport.add(await spaceAccess(tag), [one]);
    await becomes(setUp.transport, tag, { kind: "connected" });
    return setUp;
  }

  it.each([
    ["replaces a silent socket", false, 2],
    ["keeps a socket that answers", true, 1],
  ])("%s", async (_, answersPings, socketCount) => {
    const { transport, sockets, clock, alarm } = await connected();
    sockets[0]!.answersPings = answersPings;
    transport.check();
    expect(alarm.atMs).toBeLessThanOrEqual(clock.ms + 3_000);
    // Buffered before the page was suspended.
    sockets[0]!.answer({ type: "pong", token: 0 });
    await Promise.resolve();
    clock.ms += 3_000;
    transport.tick();
    expect(sockets).toHaveLength(socketCount);
    await becomes(transport, tag, { kind: "connected" });
    transport.close();
  });

  it("reconnects immediately instead of waiting for the next retry", async () => {
    const { transport, sockets } = await connected();
    sockets[0]!.end(1006);
    expect(transport.stateOf(tag).kind).toBe("waiting");
    transport.check();
    await becomes(transport, tag, { kind: "connected" });
    transport.close();
  });
});
