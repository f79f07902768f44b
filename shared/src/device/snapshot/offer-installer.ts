/**
 * Installs a snapshot that another device offers. If relays have pruned the positions of this
 * device's unsent entries, it rebases them: it signs them again after the snapshot.
 */
import { isMalformed } from "../../bytes/malformed.ts";
import type { DocumentId } from "../../id/id.ts";
import { ownFirst } from "../../log/branch.ts";
import { knownDocument } from "../../log/known-document.ts";
import type { Session } from "../../sync/session.ts";
import type { Application } from "../store.ts";
import { decodeOperations } from "./contents.ts";
import type { PendingPartQueue } from "./pending-part-queue.ts";
import type { Installation } from "./installation.ts";
import { type Manifest, vectorOf } from "./manifest.ts";
import { type Offer, offerKey } from "./offers.ts";
import { ambiguousLogs } from "./ambiguous-logs.ts";
import { type OwnLogState, replacesUnsent } from "./unsent.ts";
import type { PartLoader } from "./part-loader.ts";
import type { KeeperOptions, SnapshotCoordinator } from "./coordinator.ts";

type Keeper = Pick<SnapshotCoordinator, "heads" | "sessions" | "ownLog" | "ownStoredTo">;

/** A rebase starts over if the user writes meanwhile. After this many tries, it is postponed. */
const rebaseTriesMax = 5;

export class OfferInstaller {
  readonly #options: KeeperOptions;
  readonly #keeper: Keeper;
  readonly #parts: PartLoader;
  readonly #pendingParts: PendingPartQueue;

  constructor(
    options: KeeperOptions,
    keeper: Keeper,
    parts: PartLoader,
    pendingParts: PendingPartQueue,
  ) {
    this.#options = options;
    this.#keeper = keeper;
    this.#parts = parts;
    this.#pendingParts = pendingParts;
  }

  async install(
    offer: Offer,
    manifest: Manifest,
    best: () => Offer | undefined,
  ): Promise<Application | "unusable"> {
    const isNew = [...this.#keeper.heads].every(({ replica }) => replica === this.#keeper.ownLog);
    const onScreen = isNew ? this.#options.host.firstChannel?.() : undefined;
    const loaded = await this.#load(offer, manifest, best, onScreen);
    return loaded === "unusable" ? loaded : this.#commit(loaded.offer, loaded.installation);
  }

  get isOwnForkPruned(): boolean {
    return this.isOwnPruned && this.#relays.some((relay) => relay.isForked(this.#keeper.ownLog));
  }

  mayRebase(manifest: Manifest): boolean {
    const heads = [...this.#keeper.heads];
    const isInTheWay =
      replacesUnsent(manifest, heads, this.#own) ||
      ambiguousLogs(manifest, heads).has(this.#keeper.ownLog);
    return this.isOwnForkPruned || (this.isOwnPruned && isInTheWay);
  }

  async rebase(
    offer: Offer,
    manifest: Manifest,
    best: () => Offer | undefined,
  ): Promise<Application | "unusable" | "unneeded" | "unsafe"> {
    const { encryptor, store, rules } = this.#options;
    if (encryptor === undefined) return "unneeded";
    // Few devices ever rebase. If the code fails to load, the offer is tried again later.
    const rebasing = await import("./rebase.ts").catch(() => undefined);
    if (rebasing === undefined) return "unusable";
    const loaded = await this.#load(offer, manifest, best);
    if (loaded === "unusable") return loaded;
    for (let tries = 0; tries < rebaseTriesMax && this.isOwnPruned; tries++) {
      const branches = this.#relays.flatMap((relay) => [...relay.branches()]);
      for (const { replica, branch } of this.#keeper.heads)
        if (branch) branches.push([replica, branch]);
      const options = { ...this.#own, encryptor, store, rules, branches, prunedTo: this.#prunedTo };
      const rebase = await rebasing.planRebase(options, loaded.installation, (parts) =>
        this.#parts.fetch(parts),
      );
      if (typeof rebase === "string") return rebase;
      const outcome = await this.#commit(loaded.offer, { ...loaded.installation, rebase });
      if (outcome === "applied") return outcome;
    }
    return "unusable";
  }

  get #own(): OwnLogState {
    return { replica: this.#keeper.ownLog, storedTo: this.#keeper.ownStoredTo };
  }

  get #relays(): Session[] {
    return [...this.#keeper.sessions].filter(
      ({ withRelay, isFollowing }) => withRelay && isFollowing,
    );
  }

  /** All connected relays have pruned the own log up to this sequence number. */
  get #prunedTo(): number {
    const starts = this.#relays.map((relay) => relay.holdsFrom(this.#keeper.ownLog));
    return starts.length === 0 ? 0 : Math.min(...starts) - 1;
  }

  /** Whether the relays have pruned positions at which this device may hold unsent entries. */
  get isOwnPruned(): boolean {
    const { encryptor, replica } = this.#options;
    const head = replica.exchange.holdings.head(this.#keeper.ownLog);
    if (encryptor === undefined || head === undefined) return false;
    const stored = this.#relays.map((relay) => relay.storedTo(this.#keeper.ownLog));
    return (
      this.#prunedTo >
      Math.max(this.#keeper.ownStoredTo, ...stored, head.from - 1, ownFirst(head.branch) - 1)
    );
  }

  /** Fetches what an installation needs, and checks the offer against the snapshot's own members. */
  async #load(
    offer: Offer,
    manifest: Manifest,
    best: () => Offer | undefined,
    onScreen?: DocumentId,
  ): Promise<{ offer: Offer; installation: Installation } | "unusable"> {
    const { gate, keyring } = this.#options;
    const given = await this.#parts.gather(manifest, onScreen);
    if (given === undefined) return "unusable";
    for (const { replica: log, branch } of manifest.logs) {
      if (branch !== undefined) gate.know(log, branch.signer);
    }
    const members = knownDocument(keyring.suite, keyring.space, "membership");
    const replicas = manifest.logs.map((log) => log.replica);
    for (const part of manifest.parts) {
      if (part.kind !== "operations" && part.kind !== "parked") continue;
      if (part.document !== members) continue;
      const operations = decodeOperations(given.get(part) ?? new Uint8Array(), replicas);
      if (isMalformed(operations)) return "unusable";
      await gate.restore(operations);
    }
    // By the snapshot's own record, the author must be a member. Only members' verdicts count.
    const found = best();
    if (found === undefined || offerKey(found) !== offerKey(offer)) return "unusable";
    const { author, digest, root, witnesses } = found;
    const unconfirmed = witnesses.length === 0 ? { digest, author } : undefined;
    const installation = { manifest, given, appliedAtMs: 0, root: root.chunks, unconfirmed };
    return { offer: found, installation };
  }

  async #commit(
    { author, witnesses }: Offer,
    loaded: Installation,
  ): Promise<"applied" | "unusable"> {
    const { keyring, replica, store, leaderEpoch, env, host } = this.#options;
    const { manifest, rebase } = loaded;
    const covered = new Map(vectorOf(manifest));
    if (rebase !== undefined) covered.set(rebase.replaces.replica, rebase.sharedTo);
    await host.beforeInstalling?.(covered, loaded);
    const before = [...this.#keeper.heads];
    const outcome = await replica.install(async (applied) => {
      const installation = { ...loaded, appliedAtMs: env.clock.now(), own: this.#own };
      const installing = await store.install(keyring.space, leaderEpoch, applied, installation);
      if (installing === "applied" && rebase !== undefined) {
        host.onRebased?.({ moves: rebase.moves, to: rebase.batches.at(-1)?.first ?? 0 });
      }
      return installing === "refused" || installing === "forked" ? "moved" : installing;
    });
    if (outcome !== "applied") return "unusable";
    const replaced = ambiguousLogs(manifest, before);
    if (rebase !== undefined) replaced.add(rebase.replaces.replica);
    await replica.replaced(replaced);
    for (const session of this.#keeper.sessions) session.listAnew();
    this.#pendingParts.begin();
    host.onArrived(author, witnesses.length);
    return "applied";
  }
}
