/**
 * The protocol's limits, with their reasons. Sizes of entries, operations and lists are part of the
 * format version. All peers must reject the same data, so they are not configurable.
 */
import { blobListMax } from "../log/blob.ts";
import { batchEntriesMax } from "../log/entry.ts";
import { operationsMax } from "../log/plain.ts";

export const limits = {
  /** A frame fits in a WebSocket message everywhere, and this bounds a decoder's memory. */
  frameBytesMax: 262_144,
  /** The size of an encrypted entry body. Larger content is sent as a blob. */
  bodyBytesMax: 65_536,
  /** Operations in one entry, so that no single entry stalls a frame. */
  operationsMax,
  /** The entries that one entry may depend on. With more writers, some imply the others. */
  /** Entries in one batch under one signature. A store never returns more at once. */
  batchEntriesMax,
  /** The total size of a batch's bodies. It leaves room in the frame for the item headers. */
  batchBytesMax: 196_608,
  /** A post's text. */
  postBytesMax: 16_384,
  /** Names of spaces, members, devices. */
  nameBytesMax: 256,
  /** A user's setting has a short key and a value up to the size of a small record. */
  settingKeyBytesMax: 256,
  settingValueBytesMax: 16_384,
  /** The unacknowledged bytes per session, counting bodies plus 64 bytes per entry. */
  windowBytes: 1_048_576,
  /** Spaces on one connection. Each private conversation is a space too. */
  spacesMax: 512,
  /** Logs in use in one space. A receipt with a row for each fits in `registerBytesMax`. */
  logsMax: 3_000,
  /** Including those of former members and revoked devices. Their ids fit in one command. */
  logsEverMax: 12_000,
  /** Conflicting continuations of one replica's log. They come from rare copies of a profile. */
  branchesMax: 16,
  /** Rows in one list, such as a `heads` frame: 3,000 of at most 64 bytes fit a frame. */
  rowsMax: 3_000,
  /** Logs, and registers, in one `news` frame: both fit a frame. */
  newsMax: 1_000,
  /** Hashes in one `hashes` frame (131 KB). The fork search bisects, so it needs no more. */
  hashesMax: 4_096,
  /** Present replicas listed in a welcome, as initial gossip peers. */
  presentMax: 20,
  /** Short log numbers that a sender may announce on one connection. */
  aliasesMax: 65_536,
  /** The encrypted body of a register, a value that a device publishes outside its log. */
  registerBytesMax: 65_536,
  /** Registers per replica: a few fixed ones, and a read mark for each document. */
  registersMax: 4_096,
  /** The size of an ephemeral message's encrypted body. */
  ephemeralBytesMax: 16_384,
  /** Blobs in one `keep` or `lacking`. */
  blobsMax: blobListMax,
  /** Pending blob requests per side of a session. Each reply can fill a frame. */
  blobRequestsMax: 4,
  /** Certificates in one hello, and replica proofs: together less than `unprovenBytesMax`. */
  certificatesMax: 14,
  proofsMax: 8,
  /** The limits that apply before the first valid proof of access. */
  unprovenBytesMax: 4_096,
  unprovenHellosMax: 3,
  proofDeadlineMs: 5_000,
  /** The size of each encrypted part of an invite, and the invite's maximum lifetime. */
  inviteBytesMax: 8_192,
  inviteLifeMsMax: 366 * 86_400_000,
  /** Reason texts of leave, bye and done. */
  detailBytesMax: 512,
  /** The idle time before a ping is sent, and before the connection counts as dead. */
  pingAfterMs: 25_000,
  deadAfterMs: 60_000,
  /** A relay's heartbeat interval, and how long heartbeats continue after an entry. */
  beatAfterMs: 50,
  beatsForMs: 1_200,
  /** The idle time in a space before digests are compared again. */
  antiEntropyMs: 60_000,
  /** Pending range requests per session, in each direction. */
  wantsMax: 64,
} as const;
