/**
 * The schema of a device's IndexedDB database, as a list of migrations. Every released migration
 * stays in the list, so that a device can upgrade after years offline.
 */

export interface Migration {
  /** The version that this step upgrades to, from the previous step's version. */
  readonly version: number;
  /**
   * Runs inside the upgrade transaction. If it throws, the database is unchanged. It may await only
   * that transaction, and should not await at all, because Firefox may commit meanwhile
   * (idb-kv.ts).
   */
  readonly migrate: (database: IDBDatabase, transaction: IDBTransaction) => void | Promise<void>;
}

/**
 * The migrations in ascending order. All stores have out-of-line keys, and device/stores.ts
 * describes their contents.
 *
 * With a passphrase, rows are encrypted (device/encrypted-kv.ts) and unreadable here. So steps only
 * create, clear and delete stores, and rows are migrated in the layer that decrypts them.
 *
 * Backups contain rows too (backup/backup.ts). No step has changed rows so far. One that does must
 * also convert older backups.
 */
export const migrations: readonly Migration[] = [
  {
    version: 1,
    migrate(database) {
      for (const store of version1) database.createObjectStore(store);
    },
  },
  {
    // Snapshots. A log's head gains a `base`, which is absent unless its start was pruned.
    version: 2,
    migrate(database) {
      for (const store of ["blobs", "checkpoints", "pending"]) database.createObjectStore(store);
    },
  },
  {
    // Forks. Heads gain a `branch`, which is absent for logs that have not forked.
    version: 3,
    migrate() {},
  },
  {
    // Spare copies of the device's own entries.
    version: 4,
    migrate(database) {
      database.createObjectStore("spares");
    },
  },
  {
    // Edits, reactions and pins. Those stored earlier are applied now, as after every upgrade.
    version: 5,
    migrate(database) {
      for (const store of ["amendments", "pins"]) database.createObjectStore(store);
    },
  },
  {
    // Files.
    version: 6,
    migrate(database) {
      for (const store of ["files", "keptFiles", "outgoing", "pieces"]) {
        database.createObjectStore(store);
      }
    },
  },
  {
    // Disappearing messages.
    version: 7,
    migrate(database) {
      database.createObjectStore("expiries");
    },
  },
  {
    // Files in drafts.
    version: 8,
    migrate(database) {
      database.createObjectStore("draftFiles");
    },
  },
  {
    // Note history. From this version on, rows may be encrypted.
    version: 9,
    migrate(database) {
      database.createObjectStore("versions");
    },
  },
  {
    // The search index of messages and notes.
    version: 10,
    migrate(database) {
      database.createObjectStore("words");
    },
  },
  {
    // Tokenization changed, so the search index is rebuilt. A channel's newest pending segment now
    // records where it ends, which older rows omit.
    version: 11,
    migrate: clearSearchIndex,
  },
  {
    // Search now keeps vowel signs, and also indexes multi-part words as a whole.
    version: 12,
    migrate: clearSearchIndex,
  },
  {
    // Replies indexed by parent message. The leader tab indexes existing ones (`indexReplies`).
    version: 13,
    migrate(database) {
      database.createObjectStore("answers");
    },
  },
  {
    // Search folds digits and letter variants, so its cache is rebuilt.
    version: 14,
    migrate: clearSearchIndex,
  },
  {
    // Protocol version 2, for which the upgrade closes the database in older tabs. Search now
    // stores the authors of imported messages, so its cache is rebuilt.
    version: 15,
    migrate: clearSearchIndex,
  },
];

export const databaseVersion = migrations.length;

/** Clears the search index. If that fails, the whole upgrade fails. */
function clearSearchIndex(...[, transaction]: Parameters<Migration["migrate"]>): void {
  transaction.objectStore("words").clear();
}

const version1 = [
  "meta",
  "spaces",
  "leadership",
  "heads",
  "segments",
  "sessions",
  "writers",
  "registers",
  "applied",
  "clocks",
  "channels",
  "messages",
  "documents",
  "tails",
  "snapshots",
  "operations",
  "parked",
  "catalogs",
  "receipts",
  "drafts",
];
