/**
 * A note's version history, while a view shows it: the versions with their authors and content, and
 * the actions that restore or name one. Loaded on demand.
 */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import { keyOfId, type RawOperation } from "@skein/shared/crdt/crdt.ts";
import type { KeptOperation } from "@skein/shared/device/operation-rows.ts";
import { versionText } from "@skein/shared/read-models/version-rows.ts";
import type { DocumentId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import {
  encodeNamedVersion,
  encodeVersionName,
  type FoundVersion,
  namedVersionsIn,
  versionNameBytesMax,
} from "@skein/shared/note/named-version.ts";
import { t } from "../../language/t.ts";
import type { Content } from "../../model/content/content.ts";
import { LiveContent } from "../../model/content/live-content.ts";
import { nodesOf, readNodes } from "../../model/export/space-file.ts";
import { acceptancesByVersion } from "../../model/history/acceptances.ts";
import type { OpenNotes } from "../notes/open-notes.ts";
import { Cell } from "../../platform/observable.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { shownMs } from "../../engine/core/shown-ms.ts";
import {
  isInitial,
  type PastText,
  type PastVersion,
  readNoteHistory,
  unknownStartMs,
} from "../notes/past.ts";
import type { Author, NoteVersion, VersionContent, Restored } from "./api.ts";
import type { CoalescedTask } from "../../platform/scheduler.ts";
import { type MovedVersion, movedVersionsIn } from "./moved-versions.ts";
import { restoreContent, undoRestore } from "./restore.ts";

export interface NoteHistoryOptions {
  readonly core: SpaceCore;
  readonly notes: OpenNotes;
  readonly note: DocumentId;
  /** How far the user had read before they opened the note. */
  readonly seen: VersionVector | undefined;
}

const readAfterMs = 500;
/** This device's own entries are applied almost immediately as long as there is a leader tab. */
const appliedMsMax = 1_500;

export class NoteHistory {
  /** Newest first. The first is the current content. */
  readonly versions = new Cell<readonly NoteVersion[]>([]);
  /** The named versions, newest first. */
  readonly named = new Cell<readonly NoteVersion[]>([]);
  readonly #options: NoteHistoryOptions;
  readonly #unsubscribers: (() => void)[];
  readonly #read: CoalescedTask;
  #past: readonly PastVersion[] = [];
  #named: ReadonlyMap<string, FoundVersion<KeptOperation>> = new Map();
  #moved: readonly MovedVersion[] = [];
  #isClosed = false;

  static async open(options: NoteHistoryOptions): Promise<NoteHistory> {
    const { core } = options;
    await core.ready;
    await core.untilApplied(core.head.get(), appliedMsMax);
    const history = new NoteHistory(options);
    await history.#readNow();
    return history;
  }

  private constructor(options: NoteHistoryOptions) {
    this.#options = options;
    this.#read = options.core.device.scheduler.coalesce(readAfterMs, () => this.#readAgain());
    const { core, note } = options;
    const ask = () => this.#read.request();
    this.#unsubscribers = [
      core.onApplied.on((entries) => {
        if (entries.some(({ document }) => document === note)) ask();
      }),
      core.onMissed.on(ask),
      core.onFilled.on((filled) => filled === note && ask()),
      core.onPast.on((known) => known === note && ask()),
      core.membership.subscribe(ask),
    ];
  }

  /** Undefined if the version no longer exists. */
  async read(key: string): Promise<VersionContent | undefined> {
    const named = this.#named.get(key);
    if (named !== undefined) {
      const content = readNodes(named.content);
      return content && { content, written: undefined };
    }
    const moved = this.#moved.find(({ version }) => version.key === key);
    if (moved !== undefined) return moved.read();
    const text = await this.#textOf(key);
    if (text === undefined) return undefined;
    const people = text.authors.map((replica) => this.#author(replica));
    const written = text.letters.map(([count, at]) => [count, people[at]] as const);
    return { content: text.content, written };
  }

  /**
   * Restores a version as an ordinary edit by the user: it can be undone, and concurrent edits by
   * others are kept. What it removes of other members' text becomes suggestions. Rejects if the
   * version cannot be read.
   */
  async restore(key: string): Promise<Restored> {
    const version = await this.read(key);
    if (version === undefined) throw new Error("the version cannot be read");
    const { changed, suggestions } = await restoreContent(this.#options, version.content);
    if (changed.kind !== "changed") return changed;
    return {
      kind: "restored",
      suggestionCount: suggestions.length,
      takeBack: () => undoRestore(this.#options, changed, suggestions),
    };
  }

  /** Names a version for all members, which retains it. False if the note is too long. */
  async name(key: string, name: string): Promise<boolean> {
    const named = this.#named.get(key);
    if (named !== undefined) {
      await this.#append([encodeVersionName(named.series, shortened(name))]);
      return true;
    }
    const { random, clock } = this.#options.core.device.env;
    const versions = this.versions.get();
    // For the newest version, use the live document, which includes what was just typed.
    const isNow = versions[0]?.key === key;
    const content = isNow ? await this.#currentContent() : (await this.read(key))?.content;
    if (content === undefined) throw new Error("the version cannot be read");
    const toMs = versions.find((each) => each.key === key)?.toMs;
    const pieces = encodeNamedVersion(
      {
        name: shortened(name),
        atMs: isNow || toMs === undefined ? clock.now() : toMs,
        content: JSON.stringify(nodesOf(content)),
      },
      random.bytes(8),
    );
    if (pieces === undefined) return false;
    await this.#append(pieces);
    return true;
  }

  /** Removes the name for all members. Resolves with an undo function. */
  async unname(key: string): Promise<() => Promise<void>> {
    const named = this.#named.get(key);
    if (named === undefined) return async () => {};
    await this.#append([encodeVersionName(named.series, "")]);
    return () => this.#append([encodeVersionName(named.series, named.name)]);
  }

  close(): void {
    this.#isClosed = true;
    for (const undo of this.#unsubscribers) undo();
  }

  /** Appends each operation in its own entry. Resolves once the lists show the result. */
  async #append(operations: readonly RawOperation[]): Promise<void> {
    const { core, note } = this.#options;
    let seq = 0;
    for (const operation of operations) {
      seq = (await core.append(note, () => [operation])).head.to;
    }
    await core.untilApplied(seq, appliedMsMax);
    await this.#readNow();
  }

  async #currentContent(): Promise<Content> {
    const { notes, note } = this.#options;
    const open = await notes.carry(note);
    const live = new LiveContent(open.doc.getXmlFragment(open.fragment));
    const { content } = live;
    live.close();
    await open.close();
    return content;
  }

  async #textOf(key: string): Promise<PastText | undefined> {
    const { core, note } = this.#options;
    const version = this.#past.find((each) => each.version.key === key);
    if (version?.number === undefined) return version?.text;
    const kept = await versionText(core.device.kv, core.tag, note, version.number);
    const content = kept && readNodes(kept.content);
    return kept && content && { ...kept, content };
  }

  async #readAgain(): Promise<void> {
    if (this.#isClosed) return;
    const { troubles } = this.#options.core.device;
    await troubles.attempt("history", this.#readNow());
  }

  async #readNow(): Promise<void> {
    const { core, note, seen } = this.#options;
    const [{ versions, suggestions = [] }, operations] = await Promise.all([
      readNoteHistory(core, note, seen),
      core.device.models.operations(core.tag, note),
    ]);
    this.#past = versions;
    this.#moved = movedVersionsIn(core, operations);
    const all = [
      ...versions
        // A moved note starts as a repetition of the last version from before the move.
        .filter(
          (past) =>
            this.#moved.length === 0 || past === versions.at(-1) || !isInitial(past.version),
        )
        .map(({ version: { key, by, fromMs, toMs, from }, isNew }): NoteVersion => {
          const people = new Map(by.map((replica) => [core.memberOf(replica) ?? replica, replica]));
          return {
            key,
            isNew,
            name: undefined,
            toldBy: from && (core.memberOf(from) === core.me ? "own" : this.#author(from)),
            people: [...people.values()].map((replica) => this.#author(replica)),
            fromMs: fromMs === unknownStartMs ? undefined : shownMs(fromMs),
            toMs: shownMs(toMs),
          };
        })
        .toReversed(),
      ...this.#moved.map(({ version }) => version),
    ];
    const acceptances = acceptancesByVersion(all, suggestions);
    this.versions.set(
      all.map((version) => {
        const accepted = acceptances.get(version)?.map(({ suggestedBy, acceptedBy }) => ({
          suggestedBy: this.#member(suggestedBy),
          acceptedBy: this.#member(acceptedBy),
        }));
        return accepted ? { ...version, accepted } : version;
      }),
    );
    const named = namedVersionsIn(operations);
    this.#named = new Map(named.map((each) => [`named ${keyOfId(each.operation.id)}`, each]));
    this.named.set(
      [...this.#named]
        .map(([key, { name, atMs, naming }]): NoteVersion => {
          const toMs = shownMs(atMs);
          const people = [this.#author(core.signerOf(naming.id.replica))];
          return { key, people, name, toMs, fromMs: toMs, isNew: false, toldBy: undefined };
        })
        .toReversed(),
    );
  }

  #author(replica: ReplicaId): Author {
    return this.#member(this.#options.core.memberOf(replica));
  }

  #member(id: MemberId | undefined): Author {
    return { id, name: id === undefined ? "" : this.#options.core.nameOf(id) };
  }
}

function shortened(name: string): string {
  const characters = Array.from(name.toWellFormed().trim());
  while (new TextEncoder().encode(characters.join("")).length > versionNameBytesMax)
    characters.pop();
  return characters.join("") || t("Untitled");
}
