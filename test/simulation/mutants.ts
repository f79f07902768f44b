/**
 * Planted bugs. Each violates one invariant as a plausible mistake would, and the simulator must
 * find them all. They exist only in this file.
 */
import { JointCommits } from "@skein/shared/device/joint-commits.ts";
import { ProjectingStore } from "@skein/shared/device/projecting-store.ts";
import type { WriterBase } from "@skein/shared/device/store.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { OwnAppends } from "@skein/shared/device/writer.ts";
import { type Delivered, keyOfId } from "@skein/shared/crdt/crdt.ts";
import { AmendedMessage, type Amendment } from "@skein/shared/crdt/op/amendment.ts";
import type { Suite } from "@skein/shared/crypto/suite.ts";
import { Delivery } from "@skein/shared/device/delivery.ts";
import { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import { labels } from "@skein/shared/log/chain.ts";
import { LogDigest } from "@skein/shared/log/digest.ts";
import { newerRegister } from "@skein/shared/log/register.ts";
import { registerLabels } from "@skein/shared/log/register-signature.ts";
import type { NotePeer } from "@skein/client/engine/core/note-peers.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import type { Frame } from "@skein/shared/protocol/messages.ts";
import { Forks } from "@skein/shared/sync/forks.ts";
import { Exchange } from "@skein/shared/sync/exchange.ts";
import { Session } from "@skein/shared/sync/session.ts";
import { LogRepair } from "@skein/shared/sync/log-repair.ts";
import { Connection } from "@skein/shared/sync/connection.ts";
import { accessLabels } from "@skein/shared/protocol/access.ts";
import { Replica } from "@skein/shared/replica.ts";
import {
  type Key,
  type Kv,
  KvFailure,
  type Reading,
  type Writing,
} from "@skein/shared/device/kv.ts";
import { partOf } from "@skein/shared/device/key.ts";
import { joined, newSegment, type Segment } from "@skein/shared/device/log-segments.ts";
import { project, projectedStores } from "@skein/shared/read-models/projection.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { Writer } from "@skein/shared/device/writer.ts";
import type { Appended, VerifiedBatch } from "@skein/shared/log/store.ts";
import type { Retry } from "@skein/shared/sync/retry.ts";
import type { Bus } from "../../server/src/bus/bus.ts";
import { StorePoller } from "../../server/src/bus/store-poller.ts";
import type { RelayStore } from "../../server/src/store/store.ts";
import type { Tab } from "@skein/shared/simulated/party.ts";
import { toySuite } from "@skein/shared/simulated/toy-suite.ts";
import { type Mix, optionsOf, usualMix } from "./options.ts";
import type { Prng } from "@skein/shared/simulated/prng.ts";
import { type Outcome, run } from "./run.ts";
import type { SimDocuments } from "./sim-documents.ts";
import { ReceiptScope } from "@skein/shared/receipt/scope.ts";
import { Retirements } from "@skein/server/sync/retirements.ts";

export interface Mutant {
  readonly name: string;
  /** The invariant that it violates. */
  readonly breaks: string;
  /** For a bug that shows only in certain kinds of seed. */
  readonly mix?: Partial<Mix>;
  readonly relayStore?: (store: RelayStore) => RelayStore;
  readonly relaySuite?: (suite: Suite) => Suite;
  readonly relayBus?: (bus: Bus) => Bus;
  readonly kv?: (kv: Kv, dice: Prng) => Kv;
  readonly tab?: (tab: Tab, kv: Kv) => void;
  readonly registerStore?: (registerStore: OwnRegisterStore) => void;
  readonly documents?: (documents: SimDocuments) => void;
  /** Patches code that cannot be injected. Returns a function that undoes the patch. */
  readonly plant?: () => () => void;
  readonly retry?: (retry: Retry) => void;
}

const disappearingMix: Partial<Mix> = { disappearing: 1, amendments: 0 };

export const mutants: readonly Mutant[] = [
  {
    name: "acknowledge before commit",
    breaks: "a relay acknowledges only entries that are on its disk",
    relayStore: (store) => ({
      ...store,
      append: async (space, batches) => {
        store.append(space, batches).catch(() => {});
        return batches.map(asHeld);
      },
    }),
  },
  {
    name: "a clock proves storage by seq",
    breaks: "a message is sent only when another party has that very entry",
    mix: { copies: 1 },
    plant: () => replacingScope({ matchedTo: () => Number.MAX_SAFE_INTEGER }),
  },
  {
    name: "a clock counts for both branches",
    breaks: "a message is delivered only to devices that have that very entry",
    mix: { copies: 1 },
    plant: () => replacingScope({ certainTo: (_log, seq) => seq }),
  },
  {
    name: "clocks do not name their branch",
    breaks: "messages on both branches are shown as delivered in the end",
    mix: { copies: 1 },
    plant: () => replacingScope({ qualify: (vector) => vector }),
  },
  {
    name: "acknowledge what was dropped",
    breaks: "a store keeps all batches of a batch",
    relayStore: (store) => ({
      ...store,
      append: async (space, batches) => {
        const kept = await store.append(space, batches.slice(0, 1));
        return [...kept, ...batches.slice(1).map(asHeld)];
      },
    }),
  },
  {
    name: "relaxed own commits",
    breaks: "an own entry is on the disk for good before it is shown as waiting",
    kv: (kv) => relaxed(kv, (names) => names.includes(stores.writers)),
  },
  {
    name: "relaxed foreign commits",
    breaks: "a device confirms what would survive a power cut",
    kv: (kv) =>
      relaxed(kv, (names) => names.includes(stores.segments) && !names.includes(stores.writers)),
  },
  {
    name: "commit taken for a failure",
    breaks: "each write appears in the log once",
    kv: (kv, dice) => ({
      ...kv,
      write: async (names, durability, body) => {
        const value = await kv.write(names, durability, body);
        if (names.includes(stores.writers) && dice.chance(0.05)) {
          throw new KvFailure("failed", "said too soon");
        }
        return value;
      },
    }),
  },
  {
    name: "failure taken for a commit",
    breaks: "read models contain the entries reported to views",
    tab: ({ store }) => {
      const apply = store.apply.bind(store);
      store.apply = async (...step) => {
        try {
          return await apply(...step);
        } catch (error) {
          if (error instanceof KvFailure) return "applied";
          throw error;
        }
      };
    },
  },
  {
    name: "no dependencies",
    breaks: "an entry names what its author had seen",
    ...withBase((base) => {
      return { ...base, applied: { ...base.applied, frontier: [] } };
    }),
  },
  {
    name: "a replaced leader can still write",
    breaks: "a replaced leader changes nothing",
    mix: { long: 1, often: ["tab frozen"] },
    tab: ({ store }, kv) => {
      store.apply = (space, _epoch, _before, entries, after) =>
        kv.write([stores.applied, ...projectedStores], "relaxed", async (tx) => {
          await project(tx, space, entries);
          tx.put(stores.applied, space, after);
          return "applied" as const;
        });
    },
  },
  {
    name: "one session nonce for all tabs",
    breaks: "a key and nonce never encrypt two plaintexts",
    tab: (tab) => {
      tab.writer.nonce.set(new TextEncoder().encode(tab.replicaId).subarray(0, 16));
    },
  },
  {
    name: "registers not read back",
    breaks: "a restarted device continues from its stored registers",
    tab: ({ store }) => {
      store.registers = async () => [];
    },
  },
  {
    name: "clock ahead of the disk",
    breaks: "a delivery clock names what is applied",
    registerStore: (registerStore) => {
      const clockMoved = registerStore.clockMoved.bind(registerStore);
      registerStore.clockMoved = (vector) =>
        clockMoved(new Map([...vector].map(([replica, seq]) => [replica, seq + 1] as const)));
    },
  },
  {
    name: "clocks held back for ever",
    breaks: "in a large space everybody's clock goes out in the end",
    mix: { largeSpace: 1 },
    registerStore: (registerStore) => {
      registerStore.holdBack = () => true;
    },
  },
  {
    name: "former members count towards the log limit",
    breaks: "a space outlives its members",
    mix: { aged: 1, long: 0 },
    plant: () => replaced(Retirements.prototype, "hasRoomFor", () => () => false),
  },
  {
    name: "a relay accepts retired registers again",
    breaks: "a relay stores no retired register",
    mix: { aged: 1, long: 0 },
    plant: () => replaced(Retirements.prototype, "refuses", () => () => false),
  },
  {
    name: "no backoff",
    breaks: "a device waits before reconnecting",
    retry: (retry) => {
      const ended = retry.ended.bind(retry);
      retry.ended = (end) => {
        ended(end);
        retry.reset();
      };
    },
  },
  {
    name: "proofs of access not verified",
    breaks: "a client without a key is refused",
    relaySuite: (suite) => believing(suite, accessLabels.access),
  },
  {
    name: "entries not verified",
    breaks: "a relay keeps and forwards the entries that their author signed",
    relaySuite: (suite) => believing(suite, labels.head),
  },
  {
    name: "registers not verified",
    breaks: "a relay keeps and forwards the registers that their author signed",
    mix: { long: 0.7, often: ["hostile"] },
    relaySuite: (suite) => believing(suite, registerLabels.signature),
  },
  {
    name: "confirm before commit",
    breaks: "a device acknowledges only entries that are on its disk",
    tab: ({ store }) => {
      const append = store.append.bind(store);
      store.append = async (space, batches) => {
        append(space, batches).catch(() => {});
        return batches.map(asHeld);
      };
    },
  },
  {
    name: "applied vector without its rows",
    breaks: "read models and the applied vector change together",
    tab: ({ store }, kv) => {
      store.apply = async (space, _epoch, _before, entries, after) => {
        await kv.write([stores.applied], "relaxed", async (tx) => {
          tx.put(stores.applied, space, after);
        });
        await kv.write(projectedStores, "relaxed", async (tx) => project(tx, space, entries));
        return "applied";
      };
    },
  },
  {
    name: "only the first dependency named",
    breaks: "an entry names all that its author had seen",
    mix: { long: 1 },
    ...withBase((base, replica) => {
      const others = base.applied.frontier.filter((each) => each.replica !== replica);
      return { ...base, applied: { ...base.applied, frontier: others.slice(0, 1) } };
    }),
  },
  {
    name: "Lamport time ignores other logs",
    breaks: "an entry comes later than all that its author had seen",
    ...withBase((base) => {
      return { ...base, applied: { ...base.applied, lamport: 0 } };
    }),
  },
  {
    name: "own append never tried again",
    breaks: "a failed commit is retried",
    tab: ({ writer }) => {
      writer.retry = () => {};
    },
  },
  {
    name: "wakeup lost after a failed commit",
    breaks: "applying is retried after a storage failure",
    plant: () => replaced(Replica.prototype, "wakeAtMs", () => () => Number.POSITIVE_INFINITY),
  },
  {
    name: "mark beyond what was read",
    breaks: "a read mark names what was read",
    registerStore: (registerStore) => {
      const markRead = registerStore.markRead.bind(registerStore);
      registerStore.markRead = (topic, vector) =>
        markRead(topic, new Map([...vector].map(([replica, seq]) => [replica, seq + 1] as const)));
    },
  },
  {
    name: "own registers restart from zero",
    breaks: "a register goes on above its last number and value",
    plant: () => replaced(OwnRegisterStore.prototype, "readBack", () => async () => {}),
  },
  {
    name: "reading begins an entry late",
    breaks: "a store gives what it was asked for, from its first entry on",
    relayStore: (store) => ({
      ...store,
      read: async (space, replica, first, bytesMax) =>
        (await store.read(space, replica, first + 1, bytesMax)) ??
        store.read(space, replica, first, bytesMax),
    }),
  },
  {
    name: "digest that leaves logs out",
    breaks: "equal digests mean equal logs",
    plant: () => replaced(LogDigest.prototype, "value", () => () => new Uint8Array(16)),
  },
  {
    name: "logs are never compared",
    breaks: "two parties that meet find out what the other lacks",
    plant: () => unsent((frame) => frame.type === "digest"),
  },
  {
    name: "registers wait for the periodic comparison",
    breaks: "a new register is sent at once, not a minute later",
    plant: () =>
      replaced(
        Exchange.prototype,
        "ownRegister",
        () =>
          function (this: Exchange, register) {
            const held = this.holdings.register(register.replica, register.name);
            if (newerRegister(register, held)) this.holdings.setRegister(register);
          },
      ),
  },
  {
    name: "peer id used again",
    breaks: "what was written under a peer id is never written over",
    mix: { documents: 1 },
    documents: ({ peers }) => {
      // Continues from the document's clock, instead of the last one that this tab wrote.
      const next = peers.next.bind(peers);
      let last: NotePeer | undefined;
      let tries = 0;
      peers.giveBack = (_document, peer, clock) => {
        last = { ...peer, clock };
        tries = 0;
      };
      peers.writtenTo = () => 0;
      peers.next = (document) => {
        if (last === undefined || tries > 12 || tries > last.clock) return next(document);
        return { ...last, clock: last.clock - tries++ };
      };
    },
  },
  {
    name: "an open note is not updated",
    breaks: "what was applied is in the note that is open",
    mix: { documents: 1 },
    documents: (documents) => {
      const pull = documents.pull.bind(documents);
      let pulls = 0;
      documents.pull = () => {
        if (pulls++ < 2) pull();
      };
    },
  },
  {
    name: "check values not verified",
    breaks: "corrupted bytes are never read as entries",
    mix: { often: ["flipped bits"] },
    kv: (kv, dice) => believingSegments(kv, toySuite(dice)),
  },
  {
    name: "damaged entries not asked for",
    breaks: "corrupted entries are fetched from another party",
    mix: { often: ["flipped bits"] },
    plant: () => replaced(LogRepair.prototype, "ask", () => () => {}),
  },
  {
    name: "repairs are not stored",
    breaks: "fetched entries replace corrupted ones",
    mix: { often: ["flipped bits"] },
    tab: ({ store }) => {
      store.repair = async () => "repaired";
    },
  },
  {
    name: "spare copies are not read",
    breaks: "what is damaged before anybody else has it comes back from its second copy",
    mix: { lonelyDamage: 1 },
    tab: ({ store }) => {
      store.readSpares = async () => undefined;
    },
  },
  {
    name: "lost entries are not reported",
    breaks: "a device knows which own entries are lost",
    mix: { lonelyDamage: 1 },
    plant: () => {
      const holes = Object.getOwnPropertyDescriptor(Exchange.prototype, "holes");
      if (holes === undefined) throw new Error("an exchange without holes");
      Object.defineProperty(Exchange.prototype, "holes", { ...holes, get: () => new Map() });
      return () => void Object.defineProperty(Exchange.prototype, "holes", holes);
    },
  },
  {
    name: "a relay ignores its bus",
    breaks: "relays of one store hear from each other",
    mix: { sharedStores: 1, busForgets: 0 },
    relayBus: (bus) => ({
      health: bus.health,
      publish: (space, message) => bus.publish(space, message),
      subscribe: () => ({ ready: Promise.resolve(), end: () => {} }),
      close: () => bus.close(),
    }),
  },
  {
    name: "lost bus messages are not recovered",
    breaks: "what a bus loses is found in the store",
    mix: { busForgets: 1, often: ["bus loss"] },
    plant: () => replaced(StorePoller.prototype, "look", () => () => {}),
  },
  {
    name: "branch without its proof",
    breaks: "a branch is stored with its fork proof",
    mix: { equivocators: 1, twoVersions: 0 },
    relayStore: (store) => ({
      ...store,
      split: (space, { proof: _proof, ...split }) => store.split(space, split),
    }),
    tab: ({ store }) => {
      const takeApart = store.takeApart.bind(store);
      store.takeApart = (space, epoch, before, { proof: _proof, ...split }, ...rest) =>
        takeApart(space, epoch, before, split, ...rest);
    },
  },
  {
    name: "relay blamed for what it passed on",
    breaks: "a wrong signature ends no session but its author's",
    mix: { often: ["hostile"] },
    plant: () =>
      replaced(
        Session.prototype,
        "batchRefused",
        () =>
          function (this: Session, _replica, _heldTo, detail) {
            this.connection.end(codes.entryRefused, detail);
          },
      ),
  },
  {
    name: "deferred operations not replayed",
    breaks: "what an older version could not read a newer one shows",
    mix: { twoVersions: 1 },
    tab: ({ store }) => {
      store.replayDeferred = async () => "applied";
    },
  },
  {
    name: "own entries are not recovered after a restore",
    breaks: "a restored device has its own log again before it writes",
    mix: { often: ["profile restored"] },
    tab: ({ store, replicaId }) => {
      const append = store.append.bind(store);
      store.append = async (space, batches) => {
        const others = batches.filter(({ replica }) => replica !== replicaId);
        const kept = await append(space, others);
        return batches.map((batch) => kept[others.indexOf(batch)] ?? asHeld(batch));
      };
      store.appendAndApply = async (space, batches) => ({
        outcomes: await store.append(space, batches),
        application: undefined,
      });
    },
  },
  {
    name: "forks are not located",
    breaks: "a party with the losing branch splits its log",
    mix: { forks: 1, often: ["profile restored"] },
    plant: () => replaced(Forks.prototype, "suspect", () => () => {}),
  },
  {
    name: "a branch reapplies shared entries",
    breaks: "entries before a fork are applied once",
    mix: { forks: 1, often: ["profile restored"] },
    plant: () =>
      replaced(
        Delivery.prototype,
        "know",
        (know) =>
          function (this: Delivery, replica) {
            know.call(this, replica);
          },
      ),
  },
  {
    name: "receipts cover snapshot parts that have not arrived",
    breaks: "a device acknowledges a snapshot only when it is complete",
    mix: { snapshots: 1 },
    tab: ({ store }) => {
      store.isPartial = async () => false;
    },
  },
  {
    name: "a late snapshot part is dropped",
    breaks: "every snapshot part is installed",
    mix: { snapshots: 1 },
    tab: ({ store }, kv) => {
      store.fill = (space, _epoch, { document, name }) =>
        kv.write([stores.pending], "relaxed", async (tx) => {
          tx.delete(stores.pending, [space, document, name]);
          return "applied" as const;
        });
    },
  },
  {
    name: "a snapshot overwrites own entries",
    breaks: "what a device wrote beyond a snapshot stays and goes out",
    mix: { snapshots: 1 },
    tab: ({ store, replicaId }) => {
      const install = store.install.bind(store);
      store.install = async (space, epoch, before, installation) => {
        const head = (await store.heads(space)).find(({ replica }) => replica === replicaId);
        if (head !== undefined) await store.begin(space, [{ ...head, seq: head.to }]);
        return install(space, epoch, before, installation);
      };
    },
  },
  {
    name: "snapshot chunks are not uploaded",
    breaks: "a snapshot is published when a relay has all of it",
    mix: { snapshots: 1 },
    plant: () =>
      replaced(
        Session.prototype,
        "askForBlob",
        (ask) =>
          function (this: Session, request) {
            return request.type === "keep"
              ? Promise.resolve({ type: "lacking", space: 0, request: 0, blobs: [] } as const)
              : ask.call(this, request);
          },
      ),
  },
  {
    name: "a new device never lists its logs",
    breaks: "a newcomer says what it holds",
    mix: { snapshots: 1 },
    plant: () => replaced(Exchange.prototype, "tellHeads", () => () => {}),
  },
  {
    name: "edits by wall clock",
    breaks: "the newest edit counts",
    mix: { amendments: 1 },
    plant: () =>
      replacedGetter(AmendedMessage.prototype, "versions", (versions) =>
        versions.toSorted((a, b) => a.timeMs - b.timeMs),
      ),
  },
  {
    name: "the last edit to arrive replaces the others",
    breaks: "the newest edit counts, in whatever order they come",
    mix: { amendments: 1 },
    kv: (kv) => {
      const heldByMessage = new Map<string, Key>();
      return keepingAmendments(kv, (tx, key, { op }, keep) => {
        if (op.kind === "edit") {
          const held = heldByMessage.get(keyOfId(op.message.id));
          if (held !== undefined) tx.delete(stores.amendments, held);
          heldByMessage.set(keyOfId(op.message.id), key);
        }
        keep();
      });
    },
  },
  {
    name: "only one earlier version of a message is stored",
    breaks: "every earlier version of a message is available",
    mix: { amendments: 1 },
    plant: () =>
      replacedGetter(AmendedMessage.prototype, "versions", (versions) => versions.slice(-2)),
  },
  {
    name: "earlier edits by wall clock",
    breaks: "earlier versions stand in the order in which they replaced each other",
    mix: { amendments: 1 },
    plant: () =>
      replacedGetter(AmendedMessage.prototype, "versions", (versions) => {
        const between = versions.slice(1, -1).toSorted((a, b) => a.timeMs - b.timeMs);
        return versions.toSpliced(1, between.length, ...between);
      }),
  },
  {
    name: "an edit restores a deleted message",
    breaks: "a deletion wins over an edit",
    mix: { amendments: 1 },
    plant: () =>
      replacedGetter(
        AmendedMessage.prototype,
        "isDeleted",
        (isDeleted, { amendments }) =>
          isDeleted &&
          amendments.findLast(({ op }) => op.kind === "edit" || op.kind === "delete")?.op.kind ===
            "delete",
      ),
  },
  {
    name: "deleted until the next edit comes",
    breaks: "a deletion wins in any order of arrival",
    mix: { amendments: 1 },
    kv: (kv) => {
      const deletions = new Map<string, Key>();
      return keepingAmendments(kv, (tx, key, { op }, keep) => {
        if (op.kind === "delete") deletions.set(keyOfId(op.message.id), key);
        const deletion = op.kind === "edit" && deletions.get(keyOfId(op.message.id));
        if (deletion) tx.delete(stores.amendments, deletion);
        keep();
      });
    },
  },
  {
    name: "removing a reaction also removes concurrent ones",
    breaks: "a reaction stays when it is taken back at the same time",
    mix: { amendments: 1 },
    plant: () =>
      replacedGetter(AmendedMessage.prototype, "reactions", (reactions, { amendments }) => {
        const last = amendments.findLast(({ op }) => op.kind === "react" || op.kind === "unreact");
        return last?.op.kind === "unreact" ? [] : reactions;
      }),
  },
  {
    name: "only one of two identical reactions is removed",
    breaks: "removing a reaction removes every copy that its author had seen",
    mix: { amendments: 1 },
    kv: (kv) =>
      keepingAmendments(kv, (tx, key, amendment, keep) => {
        const { op } = amendment;
        if (op.kind !== "unreact") return keep();
        const first = { ...op, observed: op.observed.slice(0, 1) };
        tx.put(stores.amendments, key, { ...amendment, op: first });
      }),
  },
  {
    name: "replies are deleted with their parent",
    breaks: "a reply stays when its parent is deleted",
    mix: { amendments: 1 },
    kv: (kv) => {
      const answers = new Map<string, Key[]>();
      return keepingAmendments(kv, (tx, key, { op }, keep) => {
        const name = op.kind === "answer" || op.kind === "delete" ? keyOfId(op.message.id) : "";
        const known = answers.get(name) ?? [];
        if (op.kind === "answer") answers.set(name, [...known, key]);
        if (op.kind === "delete") for (const each of known) tx.delete(stores.amendments, each);
        keep();
      });
    },
  },
  {
    name: "replies lose their parent",
    breaks: "a reply refers to its parent",
    mix: { amendments: 1 },
    plant: () =>
      replacedGetter(AmendedMessage.prototype, "answers", (answers, { versions }) =>
        versions.length > 1 ? undefined : answers,
      ),
  },
  {
    name: "only one reply per message is indexed",
    breaks: "every reply is found from its parent",
    mix: { amendments: 1 },
    kv: (kv) =>
      keepingAmendments(kv, (tx, key, { op }, keep) => {
        if (op.kind === "answer") {
          const place = (time: number) => [partOf(key, 0), partOf(key, 1), time];
          tx.deleteRange(stores.answers, place(op.message.lamport), place(op.message.lamport + 1));
        }
        keep();
      }),
  },
  {
    name: "any member can change a message",
    breaks: "only a message's author can change it",
    mix: { amendments: 1 },
    plant: () => replaced(AmendedMessage.prototype, "mayChange", () => () => true),
  },
  {
    name: "an edit's author is not checked",
    breaks: "only a message's author can edit it",
    mix: { amendments: 1 },
    plant: () =>
      replacedGetter(AmendedMessage.prototype, "versions", (_versions, { message, amendments }) =>
        [message, ...amendments.flatMap(({ op }) => (op.kind === "edit" ? op : []))].map(
          ({ text, timeMs }) => ({ text, timeMs }),
        ),
      ),
  },
  {
    name: "unpinning has no effect",
    breaks: "the newest pin or unpin counts",
    mix: { amendments: 1 },
    kv: (kv) =>
      keepingAmendments(kv, (_tx, _key, { op }, keep) => {
        if (op.kind !== "unpin") keep();
      }),
  },
  {
    name: "pins follow arrival order",
    breaks: "the newest pin or unpin counts, in whatever order they come",
    mix: { amendments: 1 },
    kv: (kv) => {
      const heldByMessage = new Map<string, Key>();
      return keepingAmendments(kv, (tx, key, { op }, keep) => {
        if (op.kind === "pin" || op.kind === "unpin") {
          const held = heldByMessage.get(keyOfId(op.message.id));
          if (held !== undefined) tx.delete(stores.pins, held);
          heldByMessage.set(keyOfId(op.message.id), key);
        }
        keep();
      });
    },
  },
  {
    name: "expired messages stay on disk",
    breaks: "what disappears is gone from the disk, too",
    mix: disappearingMix,
    kv: (kv) => ({
      ...kv,
      write: (names, durability, body) =>
        kv.write(names, durability, (tx) => {
          const isExpiring = names.includes(stores.expiries) && names.includes(stores.spares);
          return body(
            withPut(tx, (store, key, value) => {
              if (!isExpiring || store !== stores.segments) tx.put(store, key, value);
            }),
          );
        }),
    }),
  },
  {
    name: "a disappearing entry carries dependencies",
    breaks: "erasing a message loses nothing that other entries need",
    mix: disappearingMix,
    plant: () =>
      replaced(
        Writer.prototype,
        "append",
        (append) =>
          function (this: Writer, document, build) {
            return append.call(this, document, build);
          },
      ),
  },
  {
    name: "disappearing messages are erased early",
    breaks: "a message stays as long as it says",
    mix: disappearingMix,
    kv: (kv) => ({
      ...kv,
      write: (names, durability, body) =>
        kv.write(names, durability, (tx) =>
          body(
            withPut(tx, (store, key, value) => {
              const isExpiry = store === stores.expiries && typeof key === "object";
              tx.put(store, isExpiry ? key.with(1, 0) : key, value);
            }),
          ),
        ),
    }),
  },
];

const withPut = (tx: Writing, put: Writing["put"]): Writing => ({
  get: (store, key) => tx.get(store, key),
  range: (store, range) => tx.range(store, range),
  put,
  delete: (store, key) => tx.delete(store, key),
  deleteRange: (store, from, before) => tx.deleteRange(store, from, before),
});

/** The mix for finding planted bugs. Long seeds find more, but take much longer. */
const huntMix: Mix = { ...usualMix, long: 0.3 };

/** Tries up to `countMax` seeds from `first`, and returns the first that fails. */
export async function hunt(
  mutant: Mutant,
  first: number,
  countMax: number,
): Promise<{ readonly seeds: number; readonly outcome: Outcome } | undefined> {
  for (let seeds = 1; seeds <= countMax; seeds++) {
    const mix = { ...huntMix, ...mutant.mix };
    const outcome = await run(optionsOf(first + seeds - 1, mix), mutant);
    if (outcome.violations.length > 0) return { seeds, outcome };
  }
  return undefined;
}

const asHeld = (batch: VerifiedBatch): Appended => ({
  kind: "held",
  news: true,
  head: {
    replica: batch.replica,
    publicKey: batch.publicKey,
    from: 1,
    to: batch.first + batch.entries.length - 1,
    hash: batch.hashes[batch.hashes.length - 1] ?? batch.previous,
  },
});

const believing = (suite: Suite, believed: string): Suite => ({
  ...suite,
  verify: (key, label, ...rest) =>
    label === believed ? Promise.resolve(true) : suite.verify(key, label, ...rest),
});

/** Replaces a method. Returns a function that restores it. */
function replaced<T, Name extends keyof T>(
  of: T,
  name: Name,
  by: (before: T[Name]) => T[Name],
): () => void {
  const before = of[name];
  of[name] = by(before);
  return () => {
    of[name] = before;
  };
}

/** Changes what own entries build on, whether a tab reads it or remembers it as the leader. */
function withBase(
  change: (base: WriterBase, replica: ReplicaId) => WriterBase,
): Pick<Mutant, "plant"> {
  const changed = (before: OwnAppends["writerBase"]): OwnAppends["writerBase"] =>
    async function (this: OwnAppends, space, replica) {
      return change(await before.call(this, space, replica), replica);
    };
  return {
    plant() {
      const classes: readonly OwnAppends[] = [ProjectingStore.prototype, JointCommits.prototype];
      const undos = classes.map((each) => replaced(each, "writerBase", changed));
      return () => undos.forEach((undo) => undo());
    },
  };
}

/** Changes a getter's result. Returns a function that restores it. */
function replacedGetter<T extends object, Name extends keyof T & string>(
  of: T,
  name: Name,
  by: (value: T[Name], self: T) => T[Name],
): () => void {
  const before = Object.getOwnPropertyDescriptor(of, name);
  if (before?.get === undefined) throw new Error(`${name} is no getter`);
  Object.defineProperty(of, name, {
    ...before,
    get(this: T) {
      return by(before.get?.call(this) as T[Name], this);
    },
  });
  return () => void Object.defineProperty(of, name, before);
}

/** Drops matching frames instead of sending them. */
const unsent = (isMeant: (frame: Frame, by: Connection) => boolean): (() => void) =>
  replaced(
    Connection.prototype,
    "send",
    (send) =>
      function (this: Connection, frame) {
        if (!isMeant(frame, this)) send.call(this, frame);
      },
  );

/** Routes a device's writes of message amendments through `put`. */
function keepingAmendments(
  kv: Kv,
  put: (tx: Writing, key: Key, amendment: Delivered<Amendment>, keep: () => void) => void,
): Kv {
  return {
    ...kv,
    write: (names, durability, body) =>
      kv.write(names, durability, (tx) =>
        body({
          get: (store, key) => tx.get(store, key),
          range: (store, range) => tx.range(store, range),
          delete: (store, key) => tx.delete(store, key),
          deleteRange: (store, from, before) => tx.deleteRange(store, from, before),
          put(store, key, value) {
            const keep = () => tx.put(store, key, value);
            if (store !== stores.amendments && store !== stores.pins) return keep();
            put(tx, key, value as Delivered<Amendment>, keep);
          },
        }),
      ),
  };
}

/** Makes corrupted segments look intact when they are read. */
function believingSegments(kv: Kv, suite: Suite): Kv {
  const believed = (store: string, value: unknown): unknown => {
    if (store !== stores.segments || value === undefined) return value;
    const { previous, bytes, ends, last } = value as Segment;
    let begin = 0;
    let segment: Segment | undefined;
    for (const end of ends) {
      const group = bytes.subarray(begin, end);
      segment = segment
        ? joined(suite, segment, group, last)
        : newSegment(suite, previous, group, last);
      begin = end;
    }
    return { ...(value as Segment), check: segment?.check ?? previous };
  };
  const believing = <Tx extends Reading>(tx: Tx): Reading => ({
    get: async (store, key) => believed(store, await tx.get(store, key)),
    range: async (store, range) =>
      (await tx.range(store, range)).map(({ key, value }) => ({
        key,
        value: believed(store, value),
      })),
  });
  return {
    ...kv,
    read: (names, body) => kv.read(names, (tx) => body(believing(tx))),
    write: (names, durability, body) =>
      kv.write(names, durability, (tx) =>
        body({
          ...believing(tx),
          put: (store, key, value) => tx.put(store, key, value),
          delete: (store, key) => tx.delete(store, key),
          deleteRange: (store, from, before) => tx.deleteRange(store, from, before),
        }),
      ),
  };
}

const relaxed = (kv: Kv, isMeant: (names: readonly string[]) => boolean): Kv => ({
  ...kv,
  write: (names, durability, body) =>
    kv.write(names, isMeant(names) ? "relaxed" : durability, body),
});

function replacingScope(methods: Partial<ReceiptScope>): () => void {
  const before = Object.getOwnPropertyDescriptors(ReceiptScope.prototype);
  Object.assign(ReceiptScope.prototype, methods);
  return () => void Object.defineProperties(ReceiptScope.prototype, before);
}
