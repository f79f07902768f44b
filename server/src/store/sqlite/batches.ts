/**
 * Group commit in the SQLite worker. Reads in a batch run first, on committed data. All writes then
 * share one transaction and one disk flush, and get their replies after the commit. If it fails,
 * each write is retried alone, so one bad call cannot fail the others.
 */
import type { DatabaseSync } from "node:sqlite";
import { Tables } from "./tables.ts";
import type { SpaceBounds } from "../store.ts";

export type Verb = Exclude<keyof Tables, "ping">;

export type Call =
  | { [V in Verb]: { id: number; verb: V; args: Parameters<Tables[V]> } }[Verb]
  | { id: number; verb: "ping" | "close"; args: readonly [] };

export type Answer =
  | { readonly id: number; readonly value: unknown }
  | { readonly id: number; readonly error: string };

const isRead: Record<Call["verb"], boolean> = {
  heads: true,
  read: true,
  hashes: true,
  registers: true,
  certificate: true,
  usage: true,
  copyOfBlob: true,
  copiesOfSpace: true,
  namedCopies: true,
  command: true,
  rotations: true,
  dueCommands: true,
  peekInvite: true,
  readRoom: true,
  readSubscription: true,
  nextScheduledMs: true,
  totalOfRooms: true,
  blockedSpaces: true,
  state: true,
  recordActivity: false,
  initState: false,
  setState: false,
  append: false,
  begin: false,
  split: false,
  putRegisters: false,
  dropRegisters: false,
  putCertificate: false,
  keepBlobs: false,
  nameBlob: false,
  dropBlobs: false,
  sweepBlobs: false,
  reclaimBlobs: false,
  loseCopies: false,
  dropBodies: false,
  putExpiries: false,
  eraseExpired: false,
  putCommand: false,
  putRotation: false,
  sponsorSpace: false,
  clearSponsor: false,
  putMarkers: false,
  commandDone: false,
  appendToRooms: false,
  compactRoom: false,
  putInvite: false,
  revokeInvite: false,
  useInvite: false,
  ensurePushKeys: false,
  changeSubscriptions: false,
  replaceScheduled: false,
  changeScheduled: false,
  leaseScheduled: false,
  ping: false,
  close: false,
};

export class Batches {
  readonly #database: DatabaseSync;
  readonly #tables: Tables;
  /** True after a failed commit. `ping` then attempts a write. */
  #failing = false;

  constructor(database: DatabaseSync, bounds: SpaceBounds) {
    this.#database = database;
    this.#tables = new Tables(database, bounds);
  }

  /** Runs calls, given in arrival order. `send` receives each group of results once it is final. */
  run(calls: readonly Call[], send: (answers: readonly Answer[]) => void): void {
    const reads = calls.filter(({ verb }) => isRead[verb]);
    if (reads.length > 0) send(reads.map((call) => answer(call, () => this.#perform(call))));
    const writes = calls.filter(({ verb }) => !isRead[verb]);
    if (writes.length > 0) send(this.#commit(writes));
  }

  #commit(calls: readonly Call[]): readonly Answer[] {
    try {
      const answers = this.#transact(() =>
        calls.map((call) => ({ id: call.id, value: this.#perform(call) })),
      );
      this.#failing = false;
      return answers;
    } catch {
      return calls.map((call) =>
        answer(call, () => {
          this.#failing = true;
          const value = this.#transact(() => this.#perform(call));
          this.#failing = false;
          return value;
        }),
      );
    }
  }

  #transact<T>(work: () => T): T {
    this.#database.exec("BEGIN IMMEDIATE");
    try {
      const value = work();
      this.#database.exec("COMMIT");
      return value;
    } catch (error) {
      // After a disk error, SQLite may already have rolled back.
      if (this.#database.isTransaction) this.#database.exec("ROLLBACK");
      throw error;
    }
  }

  #perform(call: Call): unknown {
    const tables = this.#tables;
    switch (call.verb) {
      case "heads":
        return tables.heads(...call.args);
      case "append":
        return tables.append(...call.args);
      case "begin":
        return tables.begin(...call.args);
      case "split":
        return tables.split(...call.args);
      case "read":
        return tables.read(...call.args);
      case "hashes":
        return tables.hashes(...call.args);
      case "registers":
        return tables.registers(...call.args);
      case "putRegisters":
        return tables.putRegisters(...call.args);
      case "certificate":
        return tables.certificate(...call.args);
      case "putCertificate":
        return tables.putCertificate(...call.args);
      case "usage":
        return tables.usage(...call.args);
      case "keepBlobs":
        return tables.keepBlobs(...call.args);
      case "nameBlob":
        return tables.nameBlob(...call.args);
      case "copyOfBlob":
        return tables.copyOfBlob(...call.args);
      case "copiesOfSpace":
        return tables.copiesOfSpace(...call.args);
      case "dropBlobs":
        return tables.dropBlobs(...call.args);
      case "sweepBlobs":
        return tables.sweepBlobs(...call.args);
      case "reclaimBlobs":
        return tables.reclaimBlobs(...call.args);
      case "loseCopies":
        return tables.loseCopies(...call.args);
      case "namedCopies":
        return tables.namedCopies(...call.args);
      case "dropBodies":
        return tables.dropBodies(...call.args);
      case "putExpiries":
        return tables.putExpiries(...call.args);
      case "eraseExpired":
        return tables.eraseExpired(...call.args);
      case "putCommand":
        return tables.putCommand(...call.args);
      case "putRotation":
        return tables.putRotation(...call.args);
      case "dropRegisters":
        return tables.dropRegisters(...call.args);
      case "putMarkers":
        return tables.putMarkers(...call.args);
      case "rotations":
        return tables.rotations(...call.args);
      case "command":
        return tables.command(...call.args);
      case "dueCommands":
        return tables.dueCommands(...call.args);
      case "sponsorSpace":
        return tables.sponsorSpace(...call.args);
      case "clearSponsor":
        return tables.clearSponsor(...call.args);
      case "commandDone":
        return tables.commandDone(...call.args);
      case "putInvite":
        return tables.putInvite(...call.args);
      case "revokeInvite":
        return tables.revokeInvite(...call.args);
      case "peekInvite":
        return tables.peekInvite(...call.args);
      case "useInvite":
        return tables.useInvite(...call.args);
      case "blockedSpaces":
        return tables.blockedSpaces();
      case "recordActivity":
        return tables.recordActivity(...call.args);
      case "state":
        return tables.state(...call.args);
      case "initState":
        return tables.initState(...call.args);
      case "setState":
        return tables.setState(...call.args);
      case "ensurePushKeys":
        return tables.ensurePushKeys(...call.args);
      case "readSubscription":
        return tables.readSubscription(...call.args);
      case "changeSubscriptions":
        return tables.changeSubscriptions(...call.args);
      case "replaceScheduled":
        return tables.replaceScheduled(...call.args);
      case "changeScheduled":
        return tables.changeScheduled(...call.args);
      case "leaseScheduled":
        return tables.leaseScheduled(...call.args);
      case "nextScheduledMs":
        return tables.nextScheduledMs();
      case "readRoom":
        return tables.readRoom(...call.args);
      case "appendToRooms":
        return tables.appendToRooms(...call.args);
      case "compactRoom":
        return tables.compactRoom(...call.args);
      case "totalOfRooms":
        return tables.totalOfRooms();
      case "ping":
        return tables.ping(this.#failing);
      case "close":
        return undefined;
    }
  }
}

function answer({ id }: Call, work: () => unknown): Answer {
  try {
    return { id, value: work() };
  } catch (error) {
    return { id, error: error instanceof Error ? error.message : String(error) };
  }
}
