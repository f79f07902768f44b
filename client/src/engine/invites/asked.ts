/**
 * The requester's side of join requests (docs/protocol.md section 10.4). A request is posted in a
 * lobby, a small separate space on the relay. It is also stored in the user's settings, so that
 * each of their devices waits for the answer and finds it whenever it is given.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { introductionPayload, makeReplicaCertificate } from "@skein/shared/crypto/identity.ts";
import { type Asked, askedKey, encodeAsked } from "@skein/shared/space/asked.ts";
import {
  answerSecretOf,
  answerTopic,
  lobbyOf,
  noRequest,
  decryptAnswer,
  requestTopic,
  encryptRequest,
} from "@skein/shared/space/asking.ts";
import { formatInviteLink, inviteCodeHash } from "@skein/shared/space/invite-link.ts";
import { seedBytes } from "@skein/shared/crypto/access-keys.ts";
import { Lobby } from "../../transport/lobby.ts";
import { type RelayOrigin, relayOrigin } from "../../transport/address.ts";
import type { RelayTransport } from "../../transport/relay-transport.ts";
import type { InviteRefusal } from "../api/invites.ts";
import { allAsked } from "./asked-rows.ts";
import type { Device } from "../core/device.ts";
import { requestLifeMs } from "./join-request-inbox.ts";
import type { OwnIdentity } from "../core/identity.ts";
import { entranceOf, type Entrance, type FoundInvite, findInvite, refusal } from "./invites.ts";
import type { Observable } from "../../platform/observable.ts";
import type { PersonalSettings } from "../core/settings.ts";
import type { CoalescedTask } from "../../platform/scheduler.ts";
import { StorageReport } from "../core/storage-report.ts";

/** Stores a join request. The leader tab sends it. */
export async function ask(
  device: Device,
  personal: PersonalSettings,
  { link, preview, relay, asking }: FoundInvite,
): Promise<"asked" | InviteRefusal> {
  if (preview.mine !== undefined) return refusal("damaged", "it leads to a space of yours");
  if (asking === undefined) return refusal("damaged", "it does not accept join requests");
  const asked: Asked = {
    state: "new",
    atMs: device.env.clock.now(),
    seed: device.env.random.bytes(seedBytes),
    token: link,
    relay,
    lobby: asking.secret,
    requestKey: asking.requestKey,
    role: preview.role,
    spaceName: preview.space,
    inviterName: preview.inviter,
  };
  await personal.set(askedKey(inviteCodeHash(device.suite, link.code)), encodeAsked(asked));
  return "asked";
}

export interface JoinRequesterOptions {
  readonly device: Device;
  readonly personal: Observable<PersonalSettings | undefined>;
  readonly me: () => OwnIdentity;
  readonly transport: Pick<RelayTransport, "add" | "remove">;
  /** Called when a request is accepted. */
  readonly enter: (entrance: Entrance) => Promise<void>;
}

interface Waiting {
  readonly asked: Asked;
  readonly room: Lobby;
  readonly answerSecret: Uint8Array;
  readonly relay: RelayOrigin;
  /** No answer can come any more. The relay is checked once more for an existing one. */
  isClosing: boolean;
}

const lookEveryMs = 100;
/** The time allowed for a cancellation to reach the relay. */
const cancelGraceMs = 10_000;
/** How often to check that the invite link is still valid. */
const readLinkEveryMs = 3_600_000;

export class JoinRequester {
  readonly #options: JoinRequesterOptions;
  readonly #waiting = new Map<string, Waiting>();
  readonly #refresh: CoalescedTask;
  readonly #storage: StorageReport;
  readonly #cleanups: (() => void)[];
  readonly #readAtMs = new Map<string, number>();
  #unfollow: () => void = () => {};
  #closed = false;

  constructor(options: JoinRequesterOptions) {
    this.#refresh = options.device.scheduler.coalesce(
      lookEveryMs,
      () => this.#run(),
      "own join requests",
    );
    this.#options = options;
    this.#storage = new StorageReport(options.device, "asked", () => this.#refresh.request());
    const stopRereading = options.device.scheduler.every(readLinkEveryMs, () => {
      if (this.#waiting.size > 0) this.#refresh.request();
    });
    this.#cleanups = [options.personal.subscribe(() => this.#follow()), stopRereading];
    this.#follow();
  }

  close(): void {
    this.#closed = true;
    this.#storage.close();
    this.#unfollow();
    for (const cleanup of this.#cleanups) cleanup();
    for (const { room } of this.#waiting.values()) room.close();
  }

  #follow(): void {
    this.#unfollow();
    const ask = () => this.#refresh.request();
    this.#unfollow = this.#options.personal.get()?.changed.subscribe(ask) ?? (() => {});
    ask();
  }

  async #run(): Promise<void> {
    const personal = this.#options.personal.get();
    // A revoked device cannot write to the personal space, and must not join.
    if (this.#closed || personal?.core.mayWrite !== true) return this.#storage.report();
    try {
      await personal.ready;
      await this.#reconcile(personal);
      this.#storage.report();
    } catch (error) {
      this.#storage.report(error);
    }
  }

  async #reconcile(personal: PersonalSettings): Promise<void> {
    const isOpen = ({ state }: Asked) => state === "new" || state === "waiting";
    const all = new Map(allAsked(personal.bytes).filter(([, asked]) => isOpen(asked)));
    for (const [key, waiting] of this.#waiting) {
      const asked = all.get(key);
      // The request ended or was renewed, or the link leads to another lobby after a key
      // rotation.
      if (asked === undefined || !isSame(asked, waiting.asked)) {
        await this.#leave(key, waiting);
      }
    }
    for (const [key, asked] of all) {
      if (this.#closed) return;
      const waiting = this.#waiting.get(key) ?? (await this.#enter(key, asked));
      if (waiting === undefined) continue;
      if (asked.state === "new" && waiting.room.isRead) {
        await personal.set(key, encodeAsked({ ...asked, state: "waiting" }));
      }
      await this.#checkAnswers(personal, key, waiting);
    }
  }

  async #enter(key: string, asked: Asked): Promise<Waiting | undefined> {
    const { device, me, transport } = this.#options;
    const { suite, env, onBug } = device;
    const relay = relayOrigin(asked.relay);
    if (relay === undefined) return undefined;
    const space = await lobbyOf(suite, asked.lobby);
    const pair = await suite.signingPairFromSeed(asked.seed);
    const room = await Lobby.open({
      env,
      suite,
      space,
      pair,
      onBug,
      onChanged: () => this.#refresh.request(),
    });
    const answerSecret = await answerSecretOf(suite, asked);
    const { name, device: own, deviceCertificate } = me();
    const certificate = await makeReplicaCertificate(
      ...([suite, own.signing, space.tag, pair.publicKey] as const),
    );
    const request = await encryptRequest(
      suite,
      asked.requestKey,
      { lobby: space.tag, asker: room.replica },
      { name, answerSecret, introduction: introductionPayload(deviceCertificate, certificate) },
    );
    if (request === undefined) return undefined;
    // The request time is the register version, so all of the user's devices publish the same
    // request.
    await room.put(requestTopic, request, asked.atMs);
    const waiting = { asked, room, answerSecret, relay, isClosing: false };
    this.#waiting.set(key, waiting);
    // A recently cancelled request may still be registered.
    transport.remove(space.tag);
    transport.add(room.access, [relay]);
    return waiting;
  }

  async #checkAnswers(personal: PersonalSettings, key: string, waiting: Waiting): Promise<void> {
    const { device, enter } = this.#options;
    const { asked, room, answerSecret } = waiting;
    const place = { lobby: room.access.tag, asker: room.replica };
    // Check this first, because an answer may arrive while the others are being read.
    const isOver = waiting.isClosing && (await room.hasAll(answerTopic(room.replica)));
    for (const { plain } of await room.read(answerTopic(room.replica))) {
      const answer = await decryptAnswer(device.suite, place, answerSecret, plain);
      if (answer === undefined) continue;
      if (answer.kind === "declined") return this.#end(personal, key, asked, "declined");
      const relay = relayOrigin(asked.relay) ?? device.relay;
      const entrance = await entranceOf(device, answer.keys, relay, asked.spaceName);
      if ("kind" in entrance) continue;
      await enter(entrance);
      await personal.set(key, "");
      return;
    }
    if (isOver) await this.#end(personal, key, asked, "closed");
    else if (!waiting.isClosing) await this.#readLink(personal, key, waiting);
  }

  /**
   * Checks once more for an answer, since a request accepted while the user was offline is valid
   * even if the link is not. It opens a new session, because the current one may have died during
   * sleep.
   */
  #beginClosing(waiting: Waiting): void {
    const { transport } = this.#options;
    const { room, relay } = waiting;
    waiting.isClosing = true;
    transport.remove(room.access.tag);
    room.forgetListed();
    transport.add(room.access, [relay]);
  }

  /** Rechecks the invite link, which may have been revoked or now lead to another lobby. */
  async #readLink(personal: PersonalSettings, key: string, waiting: Waiting): Promise<void> {
    const { device } = this.#options;
    const { asked } = waiting;
    const now = device.env.clock.now();
    if (now > asked.atMs + requestLifeMs) return this.#beginClosing(waiting);
    const readAtMs = this.#readAtMs.get(key) ?? asked.atMs;
    if (now < readAtMs + readLinkEveryMs) return;
    this.#readAtMs.set(key, now);
    const found = await findInvite(device, [], formatInviteLink(asked.relay, asked.token));
    if (!("preview" in found)) {
      if (found.reason === "unknown or revoked") this.#beginClosing(waiting);
      return;
    }
    const { asking, relay } = found;
    if (asking === undefined) return;
    const moved = { ...asked, relay, lobby: asking.secret, requestKey: asking.requestKey };
    if (!isSame(moved, asked)) await personal.set(key, encodeAsked(moved));
  }

  #end(
    personal: PersonalSettings,
    key: string,
    asked: Asked,
    state: "declined" | "closed",
  ): Promise<void> {
    return personal.set(key, encodeAsked({ ...asked, state }));
  }

  async #leave(key: string, { room }: Waiting): Promise<void> {
    this.#waiting.delete(key);
    await room.put(requestTopic, noRequest);
    this.#options.device.scheduler.after(cancelGraceMs, () => {
      if (this.#closed) return;
      const isBack = [...this.#waiting.values()].some(
        (each) => each.room.access.tag === room.access.tag,
      );
      if (!isBack) this.#options.transport.remove(room.access.tag);
      room.close();
    });
  }
}

const isSame = (one: Asked, other: Asked): boolean =>
  one.relay === other.relay &&
  equalBytes(one.seed, other.seed) &&
  equalBytes(one.lobby, other.lobby);
