/** A relay in an `AppWorld`, with its store in memory and without HTTP. */
import { fromHex } from "@skein/shared/bytes/bytes.ts";
import { spaceTag } from "@skein/shared/id/id.ts";
import { parseMemberProof } from "@skein/shared/protocol/member-proof.ts";
import { protocolVersion, versionHeader } from "@skein/shared/protocol/version.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import type { Connection, Wire } from "@skein/shared/sync/connection.ts";
import { MemoryBusHub } from "@skein/server/bus/memory.ts";
import { Relay } from "@skein/server/sync/relay.ts";
import { takeChainPage } from "@skein/server/http/chain-routes.ts";
import { inviteReports } from "@skein/server/http/reports.ts";
import { admitSpace, type Applicant } from "@skein/server/http/space-admission.ts";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import { relaySuite } from "@skein/server/base/suite.ts";
import type { RelayStore } from "@skein/server/store/store.ts";
import type { AppWorld } from "./app-world.ts";
import type { ObjectSocket } from "./object-socket.ts";

export class RelayHost {
  /** Replace it while the relay is stopped. */
  store: RelayStore;
  /** Drops ephemeral messages, as an overloaded relay may. */
  losesEphemerals = false;
  /** The token required to create spaces. Applies from the next start. */
  token: string | undefined;
  memberSpacesMax: number | undefined;
  /** Applies from the next start. */
  helloSignatures: { perSecond: number; burst: number } | undefined;
  /** Relays that it allows its pages to use. */
  otherRelays: string[] = [];
  readonly origin: string;
  readonly #hub: MemoryBusHub;
  readonly #world: AppWorld;
  readonly #sockets = new Set<ObjectSocket>();
  #relay: Relay | undefined;
  #timer: ReturnType<typeof setInterval> | undefined;
  #hurry: ReturnType<typeof setTimeout> | undefined;
  readonly #connections = new Set<Connection>();

  constructor(world: AppWorld, origin: string, beside?: RelayHost) {
    this.#world = world;
    this.origin = origin;
    this.store = beside?.store ?? new MemoryRelayStore();
    this.#hub = beside === undefined ? new MemoryBusHub() : beside.#hub;
    this.start();
  }

  get isUp(): boolean {
    return this.#relay !== undefined;
  }

  get roomCount(): number {
    return this.#relay?.roomCount ?? 0;
  }

  get connectionCount(): number {
    return this.#relay?.connectionCount ?? 0;
  }

  start(): void {
    if (this.#relay !== undefined) return;
    this.#relay = new Relay({
      env: this.#world.env,
      suite: relaySuite(),
      store: this.store,
      bus: this.#hub.connect(),
      explain: (error) => ({ code: codes.unavailable, retryAfterMs: 50, detail: String(error) }),
      maySendEphemeral: () => !this.losesEphemerals,
      takesNewSpaces: this.token === undefined,
      ...(this.helloSignatures && { helloSignatures: this.helloSignatures }),
      onEnded: (connection) => this.#connections.delete(connection),
      onBug: (error) => this.#world.bugs.push(error),
    });
    this.#timer = setInterval(() => {
      for (const connection of this.#connections) connection.tick();
    }, this.#world.relayTickMs);
    // After this delay, any earlier connection attempt has failed and the tabs know it.
    this.#hurry = setTimeout(() => this.#world.endLongWaits(), 500);
  }

  /** Simulates `kill -9`: sockets break, and stored data survives. */
  stop(): void {
    const relay = this.#relay;
    this.#relay = undefined;
    clearInterval(this.#timer);
    clearTimeout(this.#hurry);
    for (const socket of [...this.#sockets]) socket.breakOff();
    relay?.close();
  }

  /** Prunes every log whose order is due and erases expired messages, as a real relay's periodic sweep does. */
  async prune(): Promise<void> {
    await this.#relay?.carryOutCommands(1_000);
    await this.store.eraseExpired(this.#world.env.clock.now(), 1_000);
  }

  /** The relay's end of a new socket. */
  accept(socket: ObjectSocket): Connection | undefined {
    if (this.#relay === undefined) return undefined;
    this.#sockets.add(socket);
    const wire: Wire = {
      send: (frame) => socket.deliver(frame.slice()),
      close: (code) => socket.closedByRelay(code),
    };
    const connection = this.#relay.connect(wire, this.origin);
    this.#connections.add(connection);
    return connection;
  }

  forget(socket: ObjectSocket): void {
    this.#sockets.delete(socket);
  }

  async fetch(address: string, init: RequestInit): Promise<Response> {
    if (this.#relay === undefined) throw new TypeError("Failed to fetch");
    if (address.endsWith("/spaces")) return this.#takeSpace(init);
    const known = /\/spaces\/(\w+)\/certificates$/.exec(address)?.[1];
    if (known !== undefined) {
      const options = { suite: relaySuite(), store: this.store };
      const refusal = await takeChainPage(
        options,
        spaceTag(fromHex(known)),
        init.body as Uint8Array,
      );
      return new Response(null, { status: refusal?.status ?? 204 });
    }
    const headers = { [versionHeader]: `${protocolVersion}` };
    if (new URL(address).pathname === "/connection")
      return Response.json({ problem: null, relays: this.otherRelays }, { headers });
    const asked = new URL(address).searchParams.get("codes")?.split(",");
    if (asked) return Response.json(await inviteReports(this.store, asked, Date.now()));
    const { method = "GET" } = init;
    const codeHash = fromHex(
      /\/invites\/([0-9a-f]{32})$/.exec(new URL(address).pathname)?.[1] ?? "",
    );
    const found =
      method === "POST"
        ? await this.store.useInvite(codeHash, Date.now())
        : await this.store.peekInvite(codeHash, Date.now());
    switch (found.kind) {
      case "open":
        return new Response(found.encrypted.slice(), { headers });
      case "spent":
        return new Response("", { status: 410 });
      case "unknown":
        return new Response("", { status: 404 });
    }
  }

  async #takeSpace({ headers, body }: RequestInit): Promise<Response> {
    const shown = new Headers(headers).get("authorization") ?? "";
    const proof = parseMemberProof(shown);
    let applicant: Applicant | undefined = proof && { ...proof, origin: this.origin };
    if (this.token === undefined) applicant = "anyone";
    else if (shown === `Bearer ${this.token}`) applicant = "operator";
    if (applicant === undefined) return new Response("", { status: 401 });
    const options = {
      suite: relaySuite(),
      store: this.store,
      memberSpacesMax: this.memberSpacesMax,
    };
    const refusal = await admitSpace(options, applicant, body as Uint8Array);
    return new Response(null, { status: refusal?.status ?? 204 });
  }
}
