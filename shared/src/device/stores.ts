/**
 * The object stores of a device's database, documented as key → value. Stores marked "Derived" can
 * be rebuilt from the logs, and are written with relaxed durability.
 *
 * Keys start with the space, so related rows are adjacent. Ids are strings; seqs and counters are
 * numbers. Changing any row's format needs a new schema version (client/src/storage/schema.ts), and
 * a fixture pins each version's formats.
 */
export const stores = {
  /** name → identity, settings (records.ts), and notices already shown to the user. */
  meta: "meta",
  /** space → record: name, keys, relays (records.ts). */
  spaces: "spaces",

  /**
   * "epoch" → the current leader's epoch. "unhanded/" ‖ space → the first own entry that was never
   * sent (unsent-marker.ts).
   */
  leadership: "leadership",
  /** [space, replica] → a log's head and stored range (device-log.ts). */
  heads: "heads",
  /** [space, replica, first seq] → entries in bulk (log-segments.ts). */
  segments: "segments",
  /** [space, signer, seq] → a second copy of an own entry that nobody else has (spares.ts). */
  spares: "spares",
  /** [space, replica, seq] → nonce of the writer session which that entry opens. */
  sessions: "sessions",
  /** [space, replica] → what the next own entry must be built on (device-log.ts). */
  writers: "writers",
  /**
   * [space, replica, register name] → the newest register (device-log.ts). space → the summary of an idle conversation
   * (idle-rows.ts), derived and optional. [space + " bundles 1", register name] → a copy of all
   * registers with that name (register-bundles.ts), likewise.
   */
  registers: "registers",
  /** [space, blob id] → an encrypted chunk of a snapshot object. */
  blobs: "blobs",
  /** [space, name] → the state of a fully or partly stored file (file-store.ts). */
  keptFiles: "keptFiles",
  /** [space, name] → a file that is waiting for upload (file-store.ts). */
  outgoing: "outgoing",
  /** [space, blob id] → an encrypted chunk of a file (file-store.ts). */
  chunks: "pieces",
  /** space → the newest checkpoint (device/snapshot). */
  checkpoints: "checkpoints",

  /** space → `AppliedState`. Derived. */
  applied: "applied",
  /** [space, replica] → the log's last known wall clock in ms. Derived. */
  clocks: "clocks",
  /** [space, channel] → counters (message-rows.ts). Derived. */
  channels: "channels",
  /** [space, channel, order key] → messages in bulk (message-rows.ts). Derived. */
  messages: "messages",
  /**
   * [space, channel, Lamport time of a message, order key] → an amendment to it
   * (amendment-rows.ts). Derived.
   */
  amendments: "amendments",
  /** [space, channel, Lamport time of a message, order key] → a reply to it (reply-rows.ts). Derived. */
  answers: "answers",
  /** [space, channel, order key] → a pin or unpin (amendment-rows.ts). Derived. */
  pins: "pins",
  /** [space, channel, order key] → a file of a message (file-rows.ts). Derived. */
  files: "files",
  /**
   * [space, time, replica, seq] → the document of an entry that expires then. [space, "left", time,
   * replica, seq] → the hash of an erased entry that a relay may still have (expiry-rows.ts).
   * [space, "erase", channel, order key] → the Lamport time of a message to erase
   * (erasure-queue.ts). [space, "erased", order key] → its id, once done. [space, "erased notes"]
   * and [space, "emptied rooms"] → the progress of deleting notes. [space, "checked files"] → the
   * files that the relay had (checked-files.ts). Derived.
   */
  expiries: "expiries",
  /** [space, document] → where a document's tail begins and ends (tail-rows.ts). Derived. */
  documents: "documents",
  /** [space, document, number] → updates in bulk, in the order applied (tail-rows.ts). Derived. */
  tails: "tails",
  /** [space, document] → the document's compacted state before its tail (tail-rows.ts). Derived. */
  snapshots: "snapshots",
  /**
   * [space, note, number] → a note version's metadata. [space, note, "text", number] → its text.
   * [space, note, "moved"] → the original authors of moved text (version-rows.ts).
   * [space, note, "base"] → line digests of the text that a program last read (sdk/note-base.ts).
   * [space, "retained edits", note] → edits that a merge may need. [space, "retained edits wait",
   * note] → the devices that they are no longer needed for (retained-edit-rows.ts).
   * [space, "deleted documents", document, seq] → unseen edits (erasure/kept-documents.ts).
   */
  versions: "versions",
  /** [space, document, order key] → a raw operation (operation-rows.ts). Derived. */
  operations: "operations",
  /** [space, document, order key] → an operation of unknown kind (operation-rows.ts). Derived. */
  deferred: "parked",
  /** [space, document, key] → a snapshot part that has not arrived. Derived. */
  pending: "pending",
  /**
   * [space, kind of row, document, …] → the search index (search-index-rows.ts). [space, "chunk",
   * blob id, channel, order key] → a file has that chunk (chunk-rows.ts). [space, "chunks indexed"]
   * → the version of those rows, once they are complete (file-search.ts). Derived.
   */
  words: "words",
  /** space → the cached catalog for views. Derived. */
  catalogs: "catalogs",
  /**
   * space → how far peers are known to have received own entries. [space, "opened 1"] → results of
   * verification (opening-cache.ts). [space, "own receipts 1"] → plaintexts (receipt-cache.ts).
   * Derived.
   */
  receipts: "receipts",
  /** [space, channel] → text of the composer. */
  drafts: "drafts",
  /** [space, channel, name] → a file attached to the draft (draft-files.ts). */
  draftFiles: "draftFiles",
} as const;

/** The stores that have rows of a space only if it has chat. */
export const chatStores: readonly string[] = [
  stores.channels,
  stores.messages,
  stores.amendments,
  stores.answers,
  stores.pins,
  stores.files,
];

export const deviceStores: readonly string[] = Object.values(stores);
