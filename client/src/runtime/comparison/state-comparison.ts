/**
 * Checks on request whether all online devices have the same state. The leader tab asks each for a
 * digest per document, and compares them. Digests are comparable only if both sides have applied
 * the same entries, so requests are repeated while members write. The tab that displays the result
 * drives it by polling.
 */
import { equalBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import { RecentMap } from "@skein/shared/bytes/recent-map.ts";
import { digestSpace, type SpaceDigests } from "@skein/shared/read-models/state-digests.ts";
import type { Env } from "@skein/shared/env.ts";
import {
  type ShownState,
  shownDigestBytes,
  shownDocumentsMax,
} from "@skein/shared/gossip/shown-state.ts";
import type { ShownContent } from "@skein/shared/gossip/ephemeral-content.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { Allowance } from "@skein/shared/sync/allowance.ts";
import type { ComparedDevice, Comparison, DifferentDocument } from "../../engine/api/sync.ts";
import type { EngineServices } from "../../engine/leader/engine-services.ts";
import { enginesOf } from "../notes/snapshot-engines.ts";

/** The most devices asked per comparison. The others are asked next time. */
const askedMax = 32;
const overAfterMs = 15_000;
/** The rate limit for reply parts per requester. The burst covers a space of 10,000 documents. */
const partsOfEach = { atOnce: 24, perSecond: 2 };
const askersMax = 1_024;
/** After computing digests, wait this multiple of the time taken before computing them again. */
const cooldownFactor = 2;

export interface StateComparisonOptions {
  readonly env: Pick<Env, "clock">;
  /** The other devices that are online. */
  readonly present: () => readonly ReplicaId[];
  readonly sendEphemeral: (to: ReplicaId, content: ShownContent) => void;
  /** The version of the applied state. Digests of an earlier version are stale. */
  readonly version: () => number;
  /** Undefined if entries were applied in the meantime, or the space is still incomplete. */
  readonly digest: () => Promise<SpaceDigests | undefined>;
  readonly onChanged: () => void;
  readonly onBug: (error: unknown) => void;
}

interface Asked {
  vector: Uint8Array | undefined;
  /** The digests received so far. */
  readonly documents: Map<DocumentId, Uint8Array>;
  verdict: ComparedDevice["verdict"];
  different: readonly DifferentDocument[];
}

export function stateComparisonOf(services: EngineServices): StateComparison {
  const { core, host, replica, devices, presence } = services;
  const { device, tag, documents } = core;
  const { env, kv, store, suite, onBug } = device;
  return new StateComparison({
    version: () => replica.applied.version,
    present: () => devices.present(),
    sendEphemeral: (to, content) => presence.tell(to, content),
    onChanged: () => host.onChanged(),
    env,
    onBug,
    digest: async () => {
      const engines = await enginesOf(core);
      const records = [documents.membership];
      return digestSpace({ kv, store, suite, space: tag, engines, records });
    },
  });
}

export class StateComparison {
  readonly #options: StateComparisonOptions;
  readonly #askers = new RecentMap<ReplicaId, Allowance>(askersMax);
  #own:
    | { readonly version: number; readonly digests: Promise<SpaceDigests | undefined> }
    | undefined;
  /** Digesting a large space is slow, so repeated requests must not keep this device busy. */
  #cooldownUntilMs = 0;
  /** The number of documents in the latest digests. */
  #documents = 0;
  #beganAtMs = 0;
  #isOver = true;
  #asked: ReadonlyMap<ReplicaId, Asked> = new Map();
  #notAsked = 0;
  /**
   * The number of the comparison in which each online device was last asked, from 1. 0 means never.
   */
  #lastAskedIn: ReadonlyMap<ReplicaId, number> = new Map();
  #comparisons = 0;
  #facts: Comparison | undefined;

  constructor(options: StateComparisonOptions) {
    this.#options = options;
  }

  /** Undefined until the first comparison. */
  get facts(): Comparison | undefined {
    return this.#facts;
  }

  /**
   * Starts a comparison, or continues the current one, which a previous leader may have started.
   */
  compare(isNew: boolean): void {
    const { env, present, sendEphemeral } = this.#options;
    const now = env.clock.now();
    if (isNew || this.#facts === undefined) {
      this.#beganAtMs = now;
      this.#isOver = false;
      const here = present().toSorted((a, b) => this.#priorityOf(a) - this.#priorityOf(b));
      this.#notAsked = Math.max(0, here.length - askedMax);
      this.#asked = new Map(here.slice(0, askedMax).map((replica) => [replica, newAsked()]));
      const turn = ++this.#comparisons;
      const before = this.#lastAskedIn;
      this.#lastAskedIn = new Map(
        here.map((each) => [each, this.#asked.has(each) ? turn : (before.get(each) ?? 0)]),
      );
    }
    if (this.#isOver) return;
    const open = [...this.#asked].filter(([, { verdict }]) => !isFinal(verdict));
    this.#isOver = open.length === 0 || now >= this.#beganAtMs + overAfterMs;
    for (const [replica, asked] of open) {
      if (this.#isOver && asked.verdict === "asked") asked.verdict = "silent";
      else if (!this.#isOver)
        sendEphemeral(replica, { kind: "comparison", from: asked.documents.size });
    }
    this.#publish();
  }

  /** Handles a request for digests, or a reply, from a member's device. */
  async hear(from: ReplicaId, content: ShownContent): Promise<void> {
    if (content.kind === "comparison") return this.#answer(from, content.from);
    const asked = this.#asked.get(from);
    if (asked === undefined || this.#isOver || isFinal(asked.verdict)) return;
    const { vector, count, documents } = content.state;
    if (asked.vector === undefined || !equalBytes(asked.vector, vector)) asked.documents.clear();
    asked.vector = vector;
    if (content.state.from !== asked.documents.size) return;
    for (const { document, digest } of documents) asked.documents.set(document, digest);
    if (asked.documents.size < count && documents.length > 0) {
      this.#options.sendEphemeral(from, { kind: "comparison", from: asked.documents.size });
      return;
    }
    const theirs = new Map(asked.documents);
    const own = await this.#digests();
    if (isFinal(asked.verdict)) return;
    if (own === undefined || !equalBytes(own.vector, vector)) {
      asked.verdict = "moving";
      // If the vector has changed in the meantime, the digests belong to a newer reply and are
      // kept.
      if (equalBytes(asked.vector, vector)) asked.documents.clear();
    } else {
      asked.different = differencesOf(own.documents, theirs);
      asked.verdict = asked.different.length === 0 ? "same" : "different";
    }
    this.#publish();
  }

  /** Devices that differed go first, then those that were asked least recently. */
  #priorityOf(replica: ReplicaId): number {
    if (this.#asked.get(replica)?.verdict === "different") return -1;
    return this.#lastAskedIn.get(replica) ?? 0;
  }

  async #answer(to: ReplicaId, from: number): Promise<void> {
    const { env, sendEphemeral } = this.#options;
    const parts = this.#askers.get(to) ?? new Allowance(env, partsOfEach);
    this.#askers.set(to, parts);
    if (parts.take() === 0) return;
    const own = await this.#digests();
    const all = [...(own?.documents ?? [])].sort(([a], [b]) => (a < b ? -1 : 1));
    const state: ShownState = {
      // An all-zero vector matches no state, so the requester asks again.
      vector: own?.vector ?? new Uint8Array(shownDigestBytes),
      count: all.length,
      from: Math.min(from, all.length),
      documents: all
        .slice(from, from + shownDocumentsMax)
        .map(([document, digest]) => ({ document, digest })),
    };
    sendEphemeral(to, { kind: "shown", state });
  }

  #digests(): Promise<SpaceDigests | undefined> {
    const { env, version: versionNow, digest } = this.#options;
    const { clock } = env;
    const version = versionNow();
    if (this.#own?.version !== version) {
      const now = clock.now();
      if (now < this.#cooldownUntilMs) return Promise.resolve(undefined);
      const digests = digest().then(
        (found) => {
          this.#cooldownUntilMs = clock.now() + cooldownFactor * (clock.now() - now);
          if (found === undefined) this.#own = undefined;
          else this.#documents = found.documents.size;
          return found;
        },
        (error: unknown) => {
          this.#own = undefined;
          this.#options.onBug(error);
          return undefined;
        },
      );
      this.#own = { version, digests };
    }
    return this.#own.digests;
  }

  #publish(): void {
    this.#facts = {
      atMs: this.#beganAtMs,
      isOver: this.#isOver || [...this.#asked.values()].every(({ verdict }) => isFinal(verdict)),
      documents: this.#documents,
      devices: [...this.#asked].map(([replica, { verdict, different }]) => ({
        replica,
        verdict,
        different,
      })),
      notAsked: this.#notAsked,
    };
    this.#options.onChanged();
  }
}

const newAsked = (): Asked => ({
  vector: undefined,
  documents: new Map(),
  verdict: "asked",
  different: [],
});

const isFinal = (verdict: ComparedDevice["verdict"]): boolean =>
  verdict === "same" || verdict === "different";

function differencesOf(
  own: ReadonlyMap<DocumentId, Uint8Array>,
  theirs: ReadonlyMap<DocumentId, Uint8Array>,
): DifferentDocument[] {
  const hexOf = (digest: Uint8Array | undefined) => (digest === undefined ? "none" : toHex(digest));
  return [...new Set([...own.keys(), ...theirs.keys()])].sort().flatMap((document) => {
    const [here, there] = [hexOf(own.get(document)), hexOf(theirs.get(document))];
    return here === there ? [] : [{ document, here, there }];
  });
}
