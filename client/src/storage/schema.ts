/**
 * The schema of a device's IndexedDB database: which object stores there are, and how one version of
 * the app changes what an earlier one left. Every step ever shipped stays in the list, so that a
 * device that was away for years goes through them one by one.
 */
import type { IDBPDatabase, IDBPTransaction } from "idb";

export interface Migration {
  /** The version this step leads to; the one before it in the list is where it starts. */
  readonly version: number;
  /**
   * Runs inside the upgrade's transaction and awaits nothing but that. What it throws leaves the
   * database as it was. Better it awaits nothing at all: Firefox may commit the upgrade meanwhile (idb-kv.ts).
   */
  readonly migrate: (
    database: IDBPDatabase,
    transaction: IDBPTransaction<unknown, string[], "versionchange">,
  ) => void | Promise<void>;
}

/**
 * Of a device with a passphrase rows are sealed (device/sealed-kv.ts), and nobody can read them here: steps make and
 * delete stores. What is to become of rows happens above, where they are open.
 *
 * Backups hold rows (backup/backup.ts), which every step until now has left as they were. One that changes them
 * has to change those of older backups, too.
 *
 * Ascending. All stores have out-of-line keys; what is in them is told in device/stores.ts. */
export const migrations: readonly Migration[] = [
  {
    version: 1,
    migrate(database) {
      for (const store of version1) database.createObjectStore(store);
    },
  },
  {
    // Snapshots. Heads get a `base`, which those of logs that begin at 1 do without.
    version: 2,
    migrate(database) {
      for (const store of ["blobs", "checkpoints", "pending"]) database.createObjectStore(store);
    },
  },
  {
    // Forks. Heads get a `branch`, which those of logs that are none do without.
    version: 3,
    migrate() {},
  },
  {
    // Second copies of own entries.
    version: 4,
    migrate(database) {
      database.createObjectStore("spares");
    },
  },
  {
    // Messages that change. What was parked of it by then is brought in as after every update.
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
    // Messages that disappear.
    version: 7,
    migrate(database) {
      database.createObjectStore("expiries");
    },
  },
  {
    // Drafts have files.
    version: 8,
    migrate(database) {
      database.createObjectStore("draftFiles");
    },
  },
  {
    // What notes said earlier. From here on rows may be sealed.
    version: 9,
    migrate(database) {
      database.createObjectStore("versions");
    },
  },
  {
    // What search has made of messages and notes.
    version: 10,
    migrate(database) {
      database.createObjectStore("words");
    },
  },
  {
    // Search makes other words of the same texts; the next one keeps them anew. A channel's newest pending segment
    // says where it ends, which those of before do without.
    version: 11,
    migrate: forgetWords,
  },
  {
    // Search keeps vowel signs, and has words in parts as one, too.
    version: 12,
    migrate: forgetWords,
  },
  {
    // Answers are found from what they answer. The tab that leads makes the rows of earlier ones (`indexAnswers`).
    version: 13,
    migrate(database) {
      database.createObjectStore("answers");
    },
  },
  {
    // Search folds digits and letter variants, so its cache is rebuilt.
    version: 14,
    migrate: forgetWords,
  },
];

/** Should it fail, the upgrade does. */
function forgetWords(...[, transaction]: Parameters<Migration["migrate"]>): void {
  transaction
    .objectStore("words")
    .clear()
    .catch(() => undefined);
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
