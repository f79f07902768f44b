/** Sends an owner's list of retired replicas to relays: in each session, and when it changes. */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import type { Answer, RelayRequest } from "@skein/shared/device/link.ts";
import {
  encodeRetirement,
  type RetiredReplicas,
  retirementLabel,
  retirementStatement,
} from "@skein/shared/protocol/retirement.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import type { VersionRow } from "@skein/shared/protocol/messages.ts";
import type { Replica } from "@skein/shared/replica.ts";
import type { Listed } from "@skein/shared/sync/comparison.ts";
import { declinedHash } from "@skein/shared/sync/retirement-rules.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { CoalescedTask } from "../../platform/scheduler.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { LeaderFeature } from "../core/leader-feature.ts";

export interface RetirementOptions {
  readonly core: SpaceCore;
  readonly replica: Replica;
  /** Sends a request to every connected relay of the space. */
  readonly request: (request: RelayRequest) => Promise<Answer>;
}

interface RelayState {
  /** The registers that the relay has listed and this device lacked. */
  awaited: readonly VersionRow[];
  isListed: boolean;
  sent?: Uint8Array;
}

const delayMs = 1_000;

export class RetirementDelivery implements LeaderFeature {
  readonly #options: RetirementOptions;
  readonly #retired: () => RetiredReplicas;
  readonly #relays = new WeakMap<Session, RelayState>();
  readonly #task: CoalescedTask;
  readonly #unsubscribe: () => void;
  /** A command for the start of the next session. */
  #urgent: Uint8Array | undefined;
  #isClosed = false;

  constructor(options: RetirementOptions, retired: () => RetiredReplicas) {
    const { device, membership } = options.core;
    this.#options = options;
    this.#retired = retired;
    this.#task = device.scheduler.coalesce(delayMs, () => this.#deliver().catch(device.onBug));
    this.#unsubscribe = membership.subscribe(() => this.#task.request());
  }

  connected(): void {
    const command = this.#urgent;
    if (command === undefined || this.#sessions().length === 0) return;
    this.#urgent = undefined;
    void this.#options.request({ type: "command", command });
  }

  onListed(session: Session, listed: Listed): void {
    if (!session.withRelay) return;
    const state = this.#relays.get(session) ?? { awaited: [], isListed: false };
    this.#relays.set(session, state);
    if (listed.kind === "versions") {
      const lacked = listed.rows.filter((row) => this.#lacks(row));
      state.awaited = state.isListed ? lacked : [...state.awaited, ...lacked];
      state.isListed = listed.isComplete;
    } else if (listed.kind === "equal" && listed.what === "versions") {
      state.awaited = [];
      state.isListed = true;
    }
    if (state.sent === undefined) this.#task.request();
  }

  close(): void {
    this.#isClosed = true;
    this.#unsubscribe();
  }

  async #deliver(): Promise<void> {
    const { core, replica, request } = this.#options;
    const { seeds, ahead } = core.record.get();
    if (this.#isClosed || seeds.role !== "owner") return;
    const sessions = this.#sessions();
    if (sessions.length === 0) {
      // A relay that counts too many logs ends each session before the device has caught up.
      const mayBeFull = replica.exchange.holdings.logs.size >= limits.logsMax;
      this.#urgent = mayBeFull ? await this.#sign(seeds.admin) : undefined;
      return;
    }
    // The relay does not know the admin key yet. Its rotation starts a new session.
    if (ahead !== undefined) return;
    if (!replica.isAtRest || !sessions.every((each) => this.#hasAllOf(each)))
      return this.#task.request();
    const states = sessions.flatMap((each) => this.#relays.get(each) ?? []);
    const command = await this.#sign(seeds.admin);
    if (this.#isClosed || states.every(({ sent }) => sent && equalBytes(sent, command))) return;
    const answer = await request({ type: "command", command });
    if (answer.kind === "refused" && answer.code === codes.unavailable) return this.#task.request();
    for (const state of states) state.sent = command;
  }

  async #sign(adminSeed: Uint8Array): Promise<Uint8Array> {
    const { tag: space, device } = this.#options.core;
    const { suite } = device;
    const statement = { suite: suite.id, space, groups: this.#retired().groups };
    const { secret } = await suite.signingPairFromSeed(adminSeed);
    const signature = await suite.sign(secret, retirementLabel, retirementStatement(statement));
    return encodeRetirement({ ...statement, signature });
  }

  /** An entry may readmit a member, and a register may have a former member's new name. */
  #hasAllOf(session: Session): boolean {
    const state = this.#relays.get(session);
    if (state?.isListed !== true || !session.isFollowing || session.missing > 0) return false;
    return !state.awaited.some((row) => this.#lacks(row));
  }

  #lacks({ replica, name, number, hash8 }: VersionRow): boolean {
    const held = this.#options.replica.exchange.holdings.register(replica, name);
    return (held?.number ?? -1) < number && !equalBytes(hash8, declinedHash);
  }

  #sessions(): readonly Session[] {
    return [...this.#options.replica.exchange.sessions].filter(({ withRelay }) => withRelay);
  }
}
