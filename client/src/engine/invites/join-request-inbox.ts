/**
 * Receives and answers join requests, in the leader tab of an owner's device (docs/protocol.md
 * section 10.4). Each link that needs approval has a lobby, a small separate space where
 * requests and answers are posted. Pending requests are derived from the space's log and the
 * lobby, so another tab or owner can take over.
 */
import { type Malformed, isMalformed } from "@skein/shared/bytes/malformed.ts";
import { type Role, seedBytes, seedsForRole } from "@skein/shared/crypto/access-keys.ts";
import type { AgreementPair } from "@skein/shared/crypto/suite.ts";
import type { ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import {
  answerTopic,
  lobbyOf,
  decodeLobbyKeys,
  type LobbyKeys,
  inviteOfLobbySetting,
  decryptAnswer,
  type DecryptedRequest,
  decryptRequest,
  requestTopic,
  encryptAnswer,
} from "@skein/shared/space/asking.ts";
import type { InviteId } from "@skein/shared/space/membership-operation.ts";
import { type Invite, managesOwners } from "@skein/shared/space/membership.ts";
import { understandSetting } from "@skein/shared/space/setting.ts";
import { Lobby } from "../../transport/lobby.ts";
import type { RelayTransport } from "../../transport/relay-transport.ts";
import type { Device } from "../core/device.ts";
import { addressesToHand, keysToHand } from "../core/key-record.ts";
import { codeOfGiven } from "@skein/shared/space/link-endings.ts";
import type { Observable } from "../../platform/observable.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { AskerFact, JoinRequestFact } from "../core/status.ts";
import type { CoalescedTask } from "../../platform/scheduler.ts";
import { readmissionMark } from "@skein/shared/space/readmitted-invites.ts";

/** An unanswered request expires after this time, for both sides. */
export const requestLifeMs = 30 * 86_400_000;

export interface JoinRequestInboxOptions {
  readonly device: Device;
  readonly cores: Observable<readonly SpaceCore[]>;
  readonly transport: Pick<RelayTransport, "add" | "remove" | "session"> &
    Partial<Pick<RelayTransport, "move">>;
  readonly onChanged: () => void;
}

interface OpenLobby {
  readonly core: SpaceCore;
  readonly invite: Invite;
  readonly lobbyKeys: LobbyKeys;
  readonly agreement: AgreementPair;
  readonly room: Lobby;
  requests: readonly { readonly fact: AskerFact; readonly request: DecryptedRequest }[];
}

const lookEveryMs = 50;
/**
 * The limit per link. The oldest requests are listed first, so a flood cannot hide anyone
 * permanently.
 */
const requestsMax = 200;

export class JoinRequestInbox {
  readonly #options: JoinRequestInboxOptions;
  readonly #lobbies = new Map<InviteId, OpenLobby>();
  readonly #followed = new Map<SpaceCore, () => void>();
  readonly #refresh: CoalescedTask;
  readonly #unsubscribe: () => void;
  #closed = false;

  constructor(options: JoinRequestInboxOptions) {
    this.#refresh = options.device.scheduler.coalesce(
      lookEveryMs,
      () => this.#run(),
      "join requests",
    );
    this.#options = options;
    this.#unsubscribe = options.cores.subscribe(() => this.#follow());
    this.#follow();
  }

  /** The space's links that need approval, each with its pending requests. */
  facts(space: SpaceTag): readonly JoinRequestFact[] {
    return [...this.#lobbies.values()]
      .filter(({ core }) => core.tag === space)
      .map(({ invite, requests }) => ({
        invite: invite.invite,
        asking: requests.map(({ fact }) => fact),
      }));
  }

  /**
   * Accepts or declines a request. False if the answer could not be delivered; the request then
   * stays pending.
   */
  async answer(space: SpaceTag, asker: ReplicaId, letsIn: boolean): Promise<boolean> {
    const { device, transport } = this.#options;
    for (const { core, room, requests, invite } of this.#lobbies.values()) {
      const asked = requests.find(({ fact }) => fact.asker === asker);
      if (core.tag !== space || asked === undefined) continue;
      if (transport.session(room.access.tag) === undefined) return false;
      const answer = letsIn
        ? ({ kind: "let in", keys: await keysFor(core, invite.role) } as const)
        : ({ kind: "declined" } as const);
      const place = { lobby: room.access.tag, asker };
      const { answerSecret } = asked.request;
      const { suite, env } = device;
      await room.put(
        answerTopic(asker),
        await encryptAnswer(suite, env.random, place, answerSecret, answer),
      );
      this.#refresh.request();
      return true;
    }
    return false;
  }

  close(): void {
    this.#closed = true;
    this.#unsubscribe();
    for (const cleanup of this.#followed.values()) cleanup();
    for (const { room } of this.#lobbies.values()) room.close();
  }

  #follow(): void {
    const cores = this.#options.cores.get();
    const ask = () => this.#refresh.request();
    for (const [core, cleanup] of this.#followed) {
      if (cores.includes(core)) continue;
      cleanup();
      this.#followed.delete(core);
    }
    for (const core of cores) {
      if (core.record.get().kind !== "shared" || this.#followed.has(core)) continue;
      const cleanup = [
        core.membership.subscribe(ask),
        core.record.subscribe(ask),
        core.onMissed.on(ask),
        core.onApplied.on((entries) => {
          if (entries.some(({ document }) => document === core.documents.settings)) ask();
        }),
      ];
      this.#followed.set(core, () => cleanup.forEach((each) => each()));
    }
    ask();
  }

  async #run(): Promise<void> {
    if (this.#closed) return;
    const { troubles } = this.#options.device;
    try {
      await this.#open();
      for (const lobbyKeys of this.#lobbies.values())
        lobbyKeys.requests = await this.#requestsAt(lobbyKeys);
      this.#options.onChanged();
      troubles.storage("join requests", undefined);
    } catch (error) {
      troubles.storage("join requests", error);
    }
  }

  /** Opens the lobbies of valid links, and closes all others. */
  async #open(): Promise<void> {
    const { device, transport } = this.#options;
    const valid = new Set<InviteId>();
    for (const core of this.#followed.keys()) {
      for (const [invite, lobbyKeys] of await lobbyKeysOf(core)) {
        if (this.#closed) return;
        const { invite: id } = invite;
        valid.add(id);
        const held = this.#lobbies.get(id);
        if (held !== undefined && sameLobbyKeys(held.lobbyKeys, lobbyKeys)) {
          transport.move?.(held.room.access.tag, core.record.get().relays);
          continue;
        }
        if (held !== undefined) this.#closeLobby(held);
        const { suite, env, onBug } = device;
        const room = await Lobby.open({
          env,
          suite,
          onBug,
          onChanged: () => this.#refresh.request(),
          space: await lobbyOf(suite, lobbyKeys.secret),
          pair: await suite.newSigningPair(),
        });
        const agreement = await suite.agreementPairFromSeed(lobbyKeys.agreementSeed);
        this.#lobbies.set(id, { core, invite, lobbyKeys, agreement, room, requests: [] });
        transport.add(room.access, core.record.get().relays);
      }
    }
    for (const [id, lobbyKeys] of this.#lobbies) if (!valid.has(id)) this.#closeLobby(lobbyKeys);
  }

  #closeLobby({ invite, room }: OpenLobby): void {
    this.#lobbies.delete(invite.invite);
    this.#options.transport.remove(room.access.tag);
    room.close();
  }

  async #requestsAt(lobbyKeys: OpenLobby): Promise<OpenLobby["requests"]> {
    const { suite, env } = this.#options.device;
    const { core, room, agreement, invite } = lobbyKeys;
    const found: OpenLobby["requests"][number][] = [];
    const oldestMs = env.clock.now() - requestLifeMs;
    const left = [...(await room.read(requestTopic))].sort((a, b) => a.number - b.number);
    for (const { from: asker, number: atMs, plain } of left) {
      if (found.length >= requestsMax) break;
      if (atMs < oldestMs) continue;
      const place = { lobby: room.access.tag, asker };
      const known = lobbyKeys.requests.find(
        ({ fact }) => fact.asker === asker && fact.atMs === atMs,
      );
      const request = known?.request ?? (await decryptRequest(suite, agreement, place, plain));
      if (request === undefined) continue;
      const { memberId: member } = request.introduction;
      const isHere = core.membership.get().members.get(member)?.hasLeft === false;
      const answers = isHere ? [] : await room.read(answerTopic(asker));
      const answered = await Promise.all(
        answers.map((each) => decryptAnswer(suite, place, request.answerSecret, each.plain)),
      );
      if (isHere || answered.some((answer) => answer !== undefined)) continue;
      const fact = { asker, member, atMs, name: request.name, role: invite.role };
      found.push({ fact, request });
    }
    return found;
  }
}

/** Logs a single-use invite, which no relay stores, and returns its keys. */
async function keysFor(core: SpaceCore, role: Role) {
  const { suite, env } = core.device;
  const inviteSeed = env.random.bytes(seedBytes);
  const { publicKey } = await suite.signingPairFromSeed(inviteSeed);
  const codeHash = codeOfGiven;
  const said = { publicKey, role, expiresMs: undefined, uses: 1, codeHash };
  const mark = readmissionMark(core.membership.get(), core.me);
  await core.appendMembership({ kind: "invite", ...said }, mark);
  const record = core.record.get();
  return {
    seeds: seedsForRole(record.seeds, role),
    ...keysToHand(record),
    inviteSeed,
    addresses: addressesToHand(record.relays),
  };
}

/**
 * The valid links that this device may answer for, each with the latest request keys (`LobbyKeys`) that
 * its creator published.
 */
async function lobbyKeysOf(core: SpaceCore): Promise<readonly (readonly [Invite, LobbyKeys])[]> {
  const { device, tag, documents } = core;
  const { seeds, removed, left } = core.record.get();
  const { invites, memberByReplica } = core.membership.get();
  const isOwner = seeds.role === "owner" && removed === undefined && left === undefined;
  const now = device.env.clock.now();
  const valid = invites.filter(
    ({ revoked, role, expiresMs = now }) =>
      !revoked &&
      (role !== "owner" || managesOwners(core.membership.get(), core.me)) &&
      expiresMs > now - requestLifeMs,
  );
  if (!isOwner || valid.length === 0) return [];
  const lobbies = new Map<Invite, LobbyKeys | Malformed>();
  const said = await device.models.operations(tag, documents.settings);
  for (const operation of said.toSorted((a, b) => a.lamport - b.lamport)) {
    const setting = understandSetting(operation);
    if (setting.kind !== "known") continue;
    const id = inviteOfLobbySetting(setting.op.key);
    const author = memberByReplica.get(operation.id.replica);
    const invite = valid.find((each) => each.invite === id && each.by === author);
    if (invite !== undefined)
      lobbies.set(invite, decodeLobbyKeys(setting.op.value ?? new Uint8Array()));
  }
  return [...lobbies].flatMap(([invite, lobbyKeys]) =>
    isMalformed(lobbyKeys) ? [] : [[invite, lobbyKeys]],
  );
}

const sameLobbyKeys = (a: LobbyKeys, b: LobbyKeys): boolean =>
  a.secret.every((byte, at) => byte === b.secret[at]) &&
  a.agreementSeed.every((byte, at) => byte === b.agreementSeed[at]);
