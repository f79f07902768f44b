/**
 * The stores of a device's database, with their keys. The log is the truth; what is marked "derived"
 * can be had from it again and changes in relaxed transactions.
 *
 * A prefix [space, …] keeps what belongs together side by side; ids are text, seqs and counters
 * numbers. A change of any row's form needs a new version of the schema (client/src/storage/schema.ts),
 * where a fixture pins the forms of each version.
 */
export const stores = {
  /** name → record of the device: identity, settings (records.ts), what it has told its person of. */
  meta: "meta",
  /** space → record: name, keys, relays (records.ts). */
  spaces: "spaces",

  /**
   * "epoch" → number of the newest leader. "unhanded/" ‖ space → from where on own entries have never left
   * (hollowing.ts).
   */
  leadership: "leadership",
  /** [space, replica] → what is held of a log (device-log.ts). */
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
   * (idle-rows.ts), derived and optional.
   */
  registers: "registers",
  /** [space, blob id] → a sealed piece of a manifest's object. */
  blobs: "blobs",
  /** [space, name] → a file of which this device has something (file-shelf.ts). */
  keptFiles: "keptFiles",
  /** [space, name] → a file of which nobody else has all (file-shelf.ts). */
  outgoing: "outgoing",
  /** [space, blob id] → a sealed piece of a file (file-shelf.ts). */
  pieces: "pieces",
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
  /** [space, channel, Lamport time of a message, order key] → what became of it (amendment-rows.ts). Derived. */
  amendments: "amendments",
  /**
   * [space, channel, Lamport time of a message, order key] → an answer to it; space → how far earlier answers have their rows
   * (answer-rows.ts). Derived.
   */
  answers: "answers",
  /** [space, channel, order key] → a pin, or its end (amendment-rows.ts). Derived. */
  pins: "pins",
  /** [space, channel, order key] → a file of a message (file-rows.ts). Derived. */
  files: "files",
  /**
   * [space, time, replica, seq] → document of an entry that is gone from then on. [space, "left", time, replica, seq] →
   * hash of one that is gone, and that a relay may have still (expiry-rows.ts). [space, "erase", channel, order key] →
   * Lamport time of a message to erase (erasure-queue.ts). [space, "erased", order key] → its id, once done.
   * [space, "erased notes"] and [space, "emptied rooms"] → the progress of deleting notes. Derived.
   */
  expiries: "expiries",
  /** [space, document] → where a document's tail begins and ends (tail-rows.ts). Derived. */
  documents: "documents",
  /** [space, document, number] → updates in bulk, in the order applied (tail-rows.ts). Derived. */
  tails: "tails",
  /** [space, document] → what the updates before the tail add up to (tail-rows.ts). Derived. */
  snapshots: "snapshots",
  /**
   * [space, note, number] → what a version of a note says of itself; [space, note, "text", number] → its text;
   * [space, note, "moved"] → whose letters others have moved (version-rows.ts).
   */
  versions: "versions",
  /** [space, document, order key] → an operation kept whole (operation-rows.ts). Derived. */
  operations: "operations",
  /** [space, document, order key] → an operation of unknown kind (operation-rows.ts). Derived. */
  parked: "parked",
  /** [space, document, key] → what of a snapshot is still to come. Derived. */
  pending: "pending",
  /** [space, kind of row, document, …] → what search has made of messages and notes (word-rows.ts). Derived. */
  words: "words",
  /** space → the catalog as views paint it. Derived. */
  catalogs: "catalogs",
  /**
   * space → how far own entries were known to have come elsewhere. [space, "opened 1"] → results of verification
   * (opening-cache.ts). Derived.
   */
  receipts: "receipts",
  /** [space, channel] → text of the composer. */
  drafts: "drafts",
  /** [space, channel, name] → a file that is to go with it (draft-files.ts). */
  draftFiles: "draftFiles",
} as const;

export const deviceStores: readonly string[] = Object.values(stores);
