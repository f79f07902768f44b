/**
 * A relay for attack tests. A connected bystander keeps writing and must be unaffected, and a
 * journal records every write to the store, in any space.
 */
import { deepEqual, equal } from "node:assert/strict";
import { openLog } from "@skein/server/base/log.ts";
import type { RunningRelay } from "@skein/server/serve.ts";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import type { RelayStore } from "@skein/server/store/store.ts";
import { decodeFrame } from "@skein/shared/protocol/codec.ts";
import type { Frame, Mode } from "@skein/shared/protocol/messages.ts";
import { startRelay } from "./relay.ts";
import { RelayClient, type TestReplica, TestSpace } from "./relay-client.ts";

/** A summary of the relay's response to an attempt. */
export type Outcome =
  | `${"bye" | "leave" | "done" | "kept"} ${number}`
  | `HTTP ${number}`
  | `upgrade ${number}`
  | "want"
  | "lacking"
  | "no word";

const answers = ["bye", "leave", "done", "kept", "want", "lacking"] as const;
/** The only frame types that an attacker may receive: status replies and requests. */
const verdicts: readonly Frame["type"][] = [...answers, "greet", "pong"];

interface Bystander {
  readonly client: RelayClient;
  readonly replica: TestReplica;
  readonly heard: Frame["type"][];
}

export class WatchedRelay {
  /** The bystander's space. */
  readonly space: TestSpace;
  /** The token required to create a space. */
  readonly token = "three-cups-of-tea";
  readonly #running: RunningRelay;
  /** The names of the store methods that changed data. */
  readonly #changes: string[];
  readonly #complaints: string[];
  #bystander: Bystander | undefined;

  static async start(): Promise<WatchedRelay> {
    const [changes, complaints]: string[][] = [[], []];
    if (changes === undefined || complaints === undefined) throw new Error("two lists");
    const running = await startRelay({
      store: journalled(new MemoryRelayStore(), changes),
      log: openLog("warn", (line) => complaints.push(line)),
      limits: { newSpacesPerMinute: 1_000, invitesPerMinute: 1_000 },
      config: { spaceToken: "three-cups-of-tea" },
    });
    const relay = new WatchedRelay(running, await TestSpace.found(), changes, complaints);
    await relay.admit(relay.space);
    const { client, replica } = await relay.enter(relay.space);
    relay.#bystander = { client, replica, heard: framesOf(client) };
    await client.store(relay.space, replica, await replica.write(3));
    return relay;
  }

  private constructor(
    running: RunningRelay,
    space: TestSpace,
    changes: string[],
    complaints: string[],
  ) {
    this.#running = running;
    this.space = space;
    this.#changes = changes;
    this.#complaints = complaints;
  }

  get port(): number {
    return this.#running.port;
  }

  get bystander(): Bystander {
    if (this.#bystander === undefined) throw new Error("nobody is here yet");
    return this.#bystander;
  }

  ask(path: string, init?: RequestInit): Promise<Response> {
    return fetch(`http://127.0.0.1:${this.port}${path}`, init);
  }

  async admit({ founded }: TestSpace): Promise<void> {
    const headers = { authorization: `Bearer ${this.token}` };
    const body = founded.certificate.slice();
    equal((await this.ask("/spaces", { method: "POST", headers, body })).status, 204);
  }

  async greeted(): Promise<RelayClient> {
    const client = await RelayClient.connect(this.port);
    await client.greet();
    return client;
  }

  /** Connects an authorised client and consumes the initial frames that every member gets. */
  async enter(space: TestSpace, mode: Mode = "write") {
    const client = await this.greeted();
    const replica = await space.newReplica();
    const isHere = space === this.space && this.#bystander !== undefined;
    const heads = isHere ? [this.bystander.replica.head] : [];
    equal((await client.enter(space, [replica], { mode, heads }))?.type, "welcome");
    client.send({ type: "ping", token: 1 });
    await client.next("pong");
    return { client, replica, number: client.numberOf(space) };
  }

  /** Runs `act`, closes the connection and returns the relay's response. It may send only `extra` besides. */
  async told(
    client: RelayClient,
    act: () => unknown,
    awaited: Outcome,
    extra: readonly Frame["type"][] = [],
  ): Promise<Outcome> {
    const heard = framesOf(client);
    await act();
    if (awaited === "no word") {
      // These round trips leave time for any response that awaits an asynchronous check.
      for (let count = 0; count < 20; count++) {
        client.send({ type: "ping", token: count });
        await client.next("pong");
      }
    }
    const verdict = awaited === "no word" ? undefined : await client.nextOf(...answers);
    await client.close();
    const code = await client.closed;
    deepEqual(
      heard.filter((type) => !verdicts.includes(type)),
      extra,
      "something else was said to them",
    );
    if (verdict === undefined) return awaited === "no word" ? awaited : `bye ${code}`;
    return "code" in verdict ? `${verdict.type} ${verdict.code}` : verdict.type;
  }

  /** Returns the attempt's outcome, and asserts that the store and bystander were unaffected. */
  async undisturbed(attempt: () => Promise<Outcome>): Promise<Outcome> {
    const { client, replica, heard } = this.bystander;
    for (const list of [this.#changes, heard]) list.splice(0);
    const outcome = await attempt();
    deepEqual(this.#changes, [], "the store kept something");
    deepEqual(heard, [], "somebody else heard of it");
    // The relay must still serve the bystander.
    const batch = await replica.write(1);
    equal(await client.store(this.space, replica, batch), replica.length);
    deepEqual(this.#changes, ["append"]);
    return outcome;
  }

  /** @param causes The causes of exactly the warnings that the relay must have logged, in order. */
  async close(causes: readonly string[] = []): Promise<void> {
    await this.bystander.client.close();
    await this.#running.close();
    deepEqual(
      this.#complaints.map((line) => (JSON.parse(line) as { cause?: string }).cause ?? line),
      causes,
    );
  }
}

/** Records the type of every frame that the client receives from now on. */
function framesOf({ socket }: RelayClient): Frame["type"][] {
  const heard: Frame["type"][] = [];
  socket.on("message", (data: Buffer) => {
    const frame = decodeFrame(new Uint8Array(data));
    if ("type" in frame) heard.push(frame.type);
  });
  return heard;
}

/** The store's write methods, each with a check for a result that means nothing was written. */
const verbs: Readonly<Partial<Record<keyof RelayStore, (answer: unknown) => boolean>>> = {
  ...Object.fromEntries(
    (
      [
        ...["append", "begin", "split", "putRegisters", "putCertificate"],
        ...["putBlob", "dropBlobs", "putCommand", "dropBodies", "commandDone"],
      ] as (keyof RelayStore)[]
    ).map((verb) => [verb, () => false]),
  ),
  putRotation: (answer) => answer === false,
  putInvite: (answer) => answer !== "kept",
  revokeInvite: (answer) => answer === false,
  useInvite: (answer) => (answer as { readonly kind: string }).kind !== "open",
};

const journalled = (store: MemoryRelayStore, changes: string[]): RelayStore =>
  new Proxy<RelayStore>(store, {
    get(target, name: keyof RelayStore) {
      const verb: unknown = Reflect.get(target, name, target);
      if (typeof verb !== "function") return verb;
      const isRefusal = verbs[name];
      return (...args: readonly unknown[]): unknown => {
        const answer: unknown = verb.apply(target, args);
        if (isRefusal === undefined) return answer;
        return Promise.resolve(answer).then((given) => {
          if (!isRefusal(given)) changes.push(name);
          return given;
        });
      };
    },
  });
