/**
 * Whether all devices that are here show the same, when somebody asks: the leading tab has every one of them
 * tell a digest for each document, and compares. Digests count only where both have applied the same, so
 * while people write it is asked again. The tab that shows it drives it, as with connections.
 */
import { equalBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import { RecentMap } from "@skein/shared/bytes/recent-map.ts";
import type { SpaceDigests } from "@skein/shared/device/state-digests.ts";
import type { Env } from "@skein/shared/env.ts";
import {
  type ShownState,
  shownDigestBytes,
  shownDocumentsMax,
} from "@skein/shared/gossip/shown-state.ts";
import type { ShownContent } from "@skein/shared/gossip/whisper-content.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { Allowance } from "@skein/shared/sync/allowance.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { ComparedDevice, Comparison, DifferentDocument } from "../api/sync.ts";
import type { SnapshotEngines } from "@skein/shared/device/snapshot/checkpoint.ts";

/** More devices than that nobody waits for: the others are asked the next time. */
const askedMax = 32;
const overAfterMs = 15_000;
/** Each who asks gets so many parts: all that a space of ten thousand documents has, and the rest slowly. */
const partsOfEach = { atOnce: 24, perSecond: 2 };
const askersMax = 1_024;
/** After digesting a space, so many times as long nothing is digested anew. */
const restFactor = 2;

export interface StateComparisonOptions {
  readonly env: Pick<Env, "clock">;
  /** Other devices that are here. */
  readonly present: () => readonly ReplicaId[];
  readonly whisper: (to: ReplicaId, content: ShownContent) => void;
  /** Counts applications: digests of an earlier one are of no use. */
  readonly version: () => number;
  /** Undefined if something was applied meanwhile, or not all of the space is here yet. */
  readonly digest: () => Promise<SpaceDigests | undefined>;
  readonly onChanged: () => void;
  readonly onBug: (error: unknown) => void;
}

interface Asked {
  vector: Uint8Array | undefined;
  /** What it has told so far. */
  readonly documents: Map<DocumentId, Uint8Array>;
  verdict: ComparedDevice["verdict"];
  different: readonly DifferentDocument[];
}

export function stateComparisonOf({
  core,
  ...options
}: Pick<StateComparisonOptions, "present" | "whisper" | "version" | "onChanged"> & {
  readonly core: SpaceCore;
}): StateComparison {
  const { device, tag, documents } = core;
  const { env, kv, store, suite, onBug } = device;
  return new StateComparison({
    ...options,
    env,
    onBug,
    digest: async () => {
      const [{ digestSpace }, engines] = await Promise.all([
        import("@skein/shared/device/state-digests.ts"),
        enginesOf(core),
      ]);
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
  /** A large space takes a while, and whoever asks again and again must not keep this device busy. */
  #restsUntilMs = 0;
  /** How many were digested last. */
  #documents = 0;
  #beganAtMs = 0;
  #isOver = true;
  #asked: ReadonlyMap<ReplicaId, Asked> = new Map();
  #notAsked = 0;
  /** In which comparison each that was here was asked last, counted from 1; 0: never. */
  #turns: ReadonlyMap<ReplicaId, number> = new Map();
  #comparisons = 0;
  #facts: Comparison | undefined;

  constructor(options: StateComparisonOptions) {
    this.#options = options;
  }

  /** Undefined before somebody has asked. */
  get facts(): Comparison | undefined {
    return this.#facts;
  }

  /** Begins, or goes on with what is under way, which a tab that led before may have begun. */
  compare(isNew: boolean): void {
    const { env, present, whisper } = this.#options;
    const now = env.clock.now();
    if (isNew || this.#facts === undefined) {
      this.#beganAtMs = now;
      this.#isOver = false;
      const here = present().toSorted((a, b) => this.#turnOf(a) - this.#turnOf(b));
      this.#notAsked = Math.max(0, here.length - askedMax);
      this.#asked = new Map(here.slice(0, askedMax).map((replica) => [replica, newAsked()]));
      const turn = ++this.#comparisons;
      const before = this.#turns;
      this.#turns = new Map(
        here.map((each) => [each, this.#asked.has(each) ? turn : (before.get(each) ?? 0)]),
      );
    }
    if (this.#isOver) return;
    const open = [...this.#asked].filter(([, { verdict }]) => !isFinal(verdict));
    this.#isOver = open.length === 0 || now >= this.#beganAtMs + overAfterMs;
    for (const [replica, asked] of open) {
      if (this.#isOver && asked.verdict === "asked") asked.verdict = "silent";
      else if (!this.#isOver) whisper(replica, { kind: "comparison", from: asked.documents.size });
    }
    this.#tell();
  }

  /** A member's device asks what is shown here, or tells what it shows. */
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
      this.#options.whisper(from, { kind: "comparison", from: asked.documents.size });
      return;
    }
    const theirs = new Map(asked.documents);
    const own = await this.#digests();
    if (isFinal(asked.verdict)) return;
    if (own === undefined || !equalBytes(own.vector, vector)) {
      asked.verdict = "moving";
      // What has come meanwhile belongs to another answer.
      if (equalBytes(asked.vector, vector)) asked.documents.clear();
    } else {
      asked.different = differencesOf(own.documents, theirs);
      asked.verdict = asked.different.length === 0 ? "same" : "different";
    }
    this.#tell();
  }

  /** Who differed is asked again, and then whoever was not asked for the longest. */
  #turnOf(replica: ReplicaId): number {
    if (this.#asked.get(replica)?.verdict === "different") return -1;
    return this.#turns.get(replica) ?? 0;
  }

  async #answer(to: ReplicaId, from: number): Promise<void> {
    const { env, whisper } = this.#options;
    const parts = this.#askers.get(to) ?? new Allowance(env, partsOfEach);
    this.#askers.set(to, parts);
    if (parts.take() === 0) return;
    const own = await this.#digests();
    const all = [...(own?.documents ?? [])].sort(([a], [b]) => (a < b ? -1 : 1));
    const state: ShownState = {
      // Nobody has applied what has this digest: whoever asks does so again.
      vector: own?.vector ?? new Uint8Array(shownDigestBytes),
      count: all.length,
      from: Math.min(from, all.length),
      documents: all
        .slice(from, from + shownDocumentsMax)
        .map(([document, digest]) => ({ document, digest })),
    };
    whisper(to, { kind: "shown", state });
  }

  #digests(): Promise<SpaceDigests | undefined> {
    const { env, version: versionNow, digest } = this.#options;
    const { clock } = env;
    const version = versionNow();
    if (this.#own?.version !== version) {
      const now = clock.now();
      if (now < this.#restsUntilMs) return Promise.resolve(undefined);
      const digests = digest().then(
        (found) => {
          this.#restsUntilMs = clock.now() + restFactor * (clock.now() - now);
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

  #tell(): void {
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
  const words = (digest: Uint8Array | undefined) => (digest === undefined ? "none" : toHex(digest));
  return [...new Set([...own.keys(), ...theirs.keys()])].sort().flatMap((document) => {
    const [here, there] = [words(own.get(document)), words(theirs.get(document))];
    return here === there ? [] : [{ document, here, there }];
  });
}

/** Those of the space's documents, loaded when they are needed. */
export async function enginesOf({ device, documents }: SpaceCore): Promise<SnapshotEngines> {
  const [{ snapshotEngines }] = await Promise.all([
    import("@skein/shared/device/snapshot/engines.ts"),
    device.platform.loadAutomerge(),
  ]);
  return snapshotEngines(device.suite, documents.catalog);
}
