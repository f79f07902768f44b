/** Fetches and verifies a snapshot's parts: those needed to start, and later the rest. */
import { equalBytes } from "../../bytes/bytes.ts";
import type { DocumentId } from "../../id/id.ts";
import { catalogDocuments } from "../../log/known-document.ts";
import {
  type EnginePart,
  essentialsOf,
  type Manifest,
  type OperationsPart,
  type Stored,
} from "./manifest.ts";
import type { PendingPart } from "./pending-rows.ts";
import { prefetch } from "./prefetch.ts";
import type { SnapshotSource } from "./source.ts";
import type { KeeperOptions, SnapshotCoordinator } from "./coordinator.ts";

type Keeper = Pick<SnapshotCoordinator, "checkpointPorts">;

/** Matches the number of concurrent blob requests that a session allows. */
const concurrentFetchesMax = 4;

export class PartLoader {
  readonly #options: KeeperOptions;
  readonly #keeper: Keeper;
  readonly #source: SnapshotSource;

  constructor(options: KeeperOptions, keeper: Keeper, source: SnapshotSource) {
    this.#options = options;
    this.#keeper = keeper;
    this.#source = source;
  }

  /**
   * Fetches the objects that an installation needs. Undefined if one is missing or invalid.
   * @param onScreen the only channel to load now. The catalog's CRDT state must then be available but
   * is left pending, because verifying it needs the engines, a larger download than all the rest.
   */
  async gather(
    manifest: Manifest,
    onScreen?: DocumentId,
  ): Promise<Map<Stored, Uint8Array> | undefined> {
    const { suite, space } = this.#options.keyring;
    const catalog = catalogIn(manifest, Object.values({ ...catalogDocuments(suite, space) }));
    const { later = [], now = [] } = Object.groupBy(catalog, ({ kind }) =>
      kind === "engine" && onScreen !== undefined ? "later" : "now",
    );
    const needed = [...essentialsOf(manifest), ...now];
    const newest = newestIn(manifest, onScreen);
    const [isAvailable, given] = await Promise.all([
      this.#source.isAvailable(later.flatMap(({ object }) => object.chunks)),
      this.fetch([...needed, ...newest.map(([segment]) => segment)]),
    ]);
    if (!isAvailable || given === undefined || !needed.every((stored) => given.has(stored)))
      return undefined;
    // These are optional, so their absence does not block joining.
    const amendments = (await this.fetch(newest.flatMap(([, ...deferred]) => deferred))) ?? [];
    for (const [stored, plain] of amendments) given.set(stored, plain);
    for (const [segment, ...deferred] of newest) {
      if (!deferred.every((stored) => given.has(stored))) given.delete(segment);
    }
    for (const part of now) {
      const plain = part.kind === "engine" && given.get(part);
      if (plain && !(await this.matchesDigest(part.document, plain, part))) return undefined;
    }
    return given;
  }

  /** See prefetch.ts. */
  prefetch(manifest: Manifest, certificate?: Uint8Array): Promise<boolean> {
    const { suite } = this.#options.keyring;
    return prefetch(this, suite, manifest, certificate);
  }

  async fill(part: PendingPart): Promise<boolean> {
    const { keyring, store, leaderEpoch, env, host } = this.#options;
    const { document, row } = part;
    const plain = await this.#source.object(row.object);
    if (!(plain instanceof Uint8Array)) return false;
    if (row.kind === "engine" && !(await this.matchesDigest(document, plain, row))) return false;
    const now = env.clock.now();
    const outcome = await store.fill(keyring.space, leaderEpoch, part, plain, now);
    if (outcome !== "applied") return outcome === "moved";
    host.onFilled(document);
    return true;
  }

  /** Checks the bytes against the digest, since other members confirmed only the digest. */
  async matchesDigest(
    document: DocumentId,
    plain: Uint8Array,
    { digest }: Stored,
  ): Promise<boolean> {
    const { engines } = await this.#keeper.checkpointPorts();
    if (engines.unread?.includes(document)) return true;
    const state = await engines.advance(document, plain, []);
    return state !== undefined && equalBytes(state.digest, digest);
  }

  /** Fetches the available objects among `all`. Undefined if one is invalid. */
  async fetch(all: readonly Stored[]): Promise<Map<Stored, Uint8Array> | undefined> {
    const given = new Map<Stored, Uint8Array>();
    let isVoid = false;
    for (let at = 0; at < all.length; at += concurrentFetchesMax) {
      const batch = all.slice(at, at + concurrentFetchesMax);
      await Promise.all(
        batch.map(async (stored) => {
          const plain = await this.#source.object(stored.object);
          if (plain instanceof Uint8Array) given.set(stored, plain);
          else isVoid ||= plain === "void";
        }),
      );
    }
    return isVoid ? undefined : given;
  }
}

/** The number of channels whose newest messages are loaded before installing. The others follow. */
const eagerChannelsMax = 32;

/** The catalog must be available, because a space is unusable without its notes and channels. */
const catalogIn = (
  { parts }: Manifest,
  catalog: readonly DocumentId[],
): (EnginePart | OperationsPart)[] =>
  parts.flatMap((part) =>
    part.kind !== "channel" && catalog.includes(part.document) ? [part] : [],
  );

/** The newest segment of each channel, with the deferred part that must precede it. */
const newestIn = ({ parts }: Manifest, only?: DocumentId): (readonly [Stored, ...Stored[]])[] =>
  parts
    .filter(({ document }) => only === undefined || document === only)
    .flatMap((part) =>
      part.kind === "channel" ? part.segments.slice(-1).map((segment) => ({ part, segment })) : [],
    )
    .slice(0, eagerChannelsMax)
    .map(({ part, segment }) => [
      segment,
      ...parts.flatMap((each) =>
        each.kind === "parked" && each.document === part.document ? [each] : [],
      ),
    ]);
