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
    // The schema of the first release.
    version: 13,
    migrate(database) {
      for (const store of version13) database.createObjectStore(store);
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

export const databaseVersion = migrations.at(-1)!.version;

/** Clears the search index. If that fails, the whole upgrade fails. */
function clearSearchIndex(...[, transaction]: Parameters<Migration["migrate"]>): void {
  transaction.objectStore("words").clear();
}

const version13 = [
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
  "blobs",
  "checkpoints",
  "pending",
  "spares",
  "amendments",
  "pins",
  "files",
  "keptFiles",
  "outgoing",
  "pieces",
  "expiries",
  "draftFiles",
  "versions",
  "words",
  "answers",
];
