/**
 * A relay's limits and timings, with their reasons. They may differ between relays, and tests lower
 * them. Limits that all peers must agree on are in `shared/src/protocol/limits.ts`.
 */
export const relayLimits = {
  // Opening a connection

  /** Per address. Enough for a school to reconnect three times, but not for a reconnect loop. */
  upgradesPerMinute: 3_000,
  /** Enough for a school behind one address. */
  connectionsPerAddressMax: 1_000,
  /** The retry delay when the relay is full or draining. Jitter adds up to the same again. */
  fullRetryMs: 10_000,

  // Incoming traffic

  /** Frames per connection: far more than typing needs, and enough for the initial sync. */
  messagesPerSecond: 500,
  messagesBurst: 5_000,
  /** Signatures in one connection's hellos. The burst covers 64 spaces and refills in a minute. */
  helloSignaturesPerSecond: 20,
  helloSignaturesBurst: 1_200,
  /** A client this far ahead of the frame rate is disconnected instead of paused. */
  messagesDebtMs: 2_000,
  /** Per connection. Above it, the relay pauses reading and TCP slows the sender down. */
  bytesPerSecond: 8_388_608,
  bytesBurst: 33_554_432,
  /** Totals over all connections of one address. */
  addressMessagesPerMinute: 200_000,
  addressBytesPerMinute: 1_073_741_824,
  /** Traffic is charged to an address in batches of this many frames or bytes. */
  sliceMessages: 64,
  sliceBytes: 65_536,
  /** Bytes written to one space by all its members. */
  spaceBytesPerMinute: 536_870_912,
  /** Ephemeral messages per space, counted once per recipient. The excess is dropped. */
  ephemeralsPerSecond: 100_000,
  ephemeralsBurst: 200_000,
  /** Held in memory. This fits a thousand version vectors of a thousand devices each. */
  spaceRegisterBytesMax: 67_108_864,

  // Blobs over HTTP

  /**
   * Per address, excluding successful downloads. Allows as many bytes as `addressBytesPerMinute`.
   */
  blobRequestsPerMinute: 4_096,
  /** Concurrent requests per address, at six per browser. Lower when few slots are free. */
  blobRequestsPerAddressMax: 48,
  /** How long further requests of an address wait for a slot. Below the 30 s that proxies allow. */
  blobWaitMs: 20_000,
  /** Concurrent requests in total: 64 MB of memory if each holds a blob. */
  blobRequestsMax: 256,
  /** The deadline of a whole request: 256 KiB over the slowest usable link. */
  blobWithinMs: 60_000,

  // Retention

  /** How long pruned entries are retained, for offline devices and owners who made a mistake. */
  retentionMs: 30 * 86_400_000,
  /** A blob's lease. Devices that hold the blob renew it daily. */
  leaseMs: 30 * 86_400_000,

  // Signature checks

  /** Unqueued checks over all logs, about 5% of a core. Further checks are queued. */
  checksPerSecond: 500,
  checksBurst: 100,
  /** The longest wait in that queue, which also delays the author's acknowledgement. */
  checkWaitMsMax: 1_000,
  /** How often the queue advances. */
  checkSliceMs: 20,

  // SQLite writes

  /** The interval between commits under load. A commit costs as much as hundreds of sends. */
  commitEveryMs: 10,

  // Outgoing traffic

  /** A client with this many unread bytes gets no ephemeral messages. */
  outEphemeralBytes: 262_144,
  /** A client with this many unread bytes is disconnected if it reads nothing for `outStallMs`. */
  outStallBytes: 1_048_576,
  outStallMs: 10_000,
  /** Unread bytes per client, plus one long message. This is eight flow-control windows. */
  outBytesMax: 8_388_608,
  /** Unread bytes of all clients. Above it, the slowest are disconnected. */
  outTotalBytesMax: 268_435_456,
  /** The deadline of the closing handshake, after which the socket is destroyed. */
  closeMs: 2_000,

  // WebSocket and HTTP transport

  /** Fragments per WebSocket message. No legitimate client splits 256 KiB into more. */
  fragmentsMax: 16,
  /** How often deadlines and stalls are checked. */
  tickMs: 250,
  /** Request line and headers. */
  headerBytesMax: 8_192,
  urlLengthMax: 2_048,
  headersWithinMs: 10_000,
  requestWithinMs: 60_000,
  /** Timeouts for an inactive connection, and for one that awaits its next request. */
  idleMs: 30_000,
  keepAliveMs: 5_000,
  /** HTTP connections in addition to WebSockets. */
  httpConnectionsMax: 2_048,
  /** The same per address, so that one address cannot take them all. */
  httpConnectionsPerAddressMax: 512,
  /** Requests for unknown invites, per address. Guessing 64 bits is infeasible in any case. */
  invitesPerMinute: 30,
  /** Requests to /push per address. */
  pushRequestsPerMinute: 1_200,
  /** Each costs the relay a key agreement and a request to a push service. */
  spacePushesPerMinute: 6_000,
  /** To one device from one space; further ones are dropped. */
  devicePushesPerMinute: 30,
  /** Requests to /turn per address. A device asks when it joins a call or changes network. */
  turnRequestsPerMinute: 300,
  /** Failed or anonymous attempts to register a space, per address and minute. */
  newSpacesPerMinute: 60,
  /** How long probes wait for the store. Must stay well below `timeout check` in haproxy.cfg. */
  readyWithinMs: 200,
  /** Long enough for a database restart. After it, the relay reports that it is not ready. */
  storeSilentMs: 15_000,

  // Background jobs

  /** The delay from startup to the first sweep, to avoid the rush of reconnections. */
  sweepFirstMs: 60_000,
  /** How often expired data is deleted. */
  sweepEveryMs: 3_600_000,
  /** How often blocked spaces are disconnected and last activity is recorded. */
  sweepBlockedEveryMs: 5_000,
  /** The pause between two slices of a sweep, which leaves the store's thread to other work. */
  sweepPauseMs: 200,
  /** Blobs per slice: at most 12 MB, or about 20 ms of the store's thread. */
  sweepBlobsMax: 64,
  /** Pruning commands per slice. Pruning a log of a million entries is slow. */
  sweepCommandsMax: 1,

  // Polling the store for other relays' writes

  /** Bus messages buffered while a room loads. On overflow, the room polls the store again. */
  meanwhileMax: 1_024,
  /** Concurrent polls. After a bus outage, all rooms want one. */
  looksAtOnceMax: 4,
  /** The regular interval, which catches writes of a relay that died before announcing them. */
  lookEveryMs: 300_000,
  /** The interval after a failed poll. */
  lookRetryMs: 10_000,
  /** The interval while the bus is down. */
  lookAloneMs: 3_000,
  /** How often rooms are checked for a due poll, and how many polls start at once. */
  lookRoundMs: 1_000,
  looksPerSliceMax: 20,

  // The bus between relays, on Redis

  /** The deadline for connecting and subscribing to all open spaces. */
  busOpenWithinMs: 5_000,
  /** How often Redis is pinged and packet counts are repeated. */
  busTickMs: 1_000,
  /** The connection is dropped after this many ticks without data from Redis. */
  busSilentTicksMax: 3,
  /** How often a space's packet count is repeated after its last message. */
  busRepeatsMax: 3,
  /** How long a loading room waits for its subscription. A later one causes another poll. */
  busPatienceMs: 500,
  /** The initial reconnection delay. It doubles with each failure, with jitter. */
  busRetryMs: 100,
  busRetryMsMax: 5_000,
  /** A connection that lasts this long resets the backoff. */
  busLastedMs: 10_000,
  /** Bytes that Redis has not acknowledged. Further messages are dropped. */
  busWaitingBytesMax: 33_554_432,
  /** The target size of one packet. Larger batches are split. */
  busPacketBytes: 262_144,
  /** Spaces without a local room for which a loss is announced once Redis is back. */
  busOwedSpacesMax: 10_000,

  // Generic Yjs rooms

  /** Large, because a client cannot split a document that contains images. */
  yjsMessageBytesMax: 16_777_216,
  /** Distinct Yjs client ids in one message. Each takes memory, however little it wrote. */
  yjsRunsMax: 65_536,
  /** Deleted ranges in one message. */
  yjsDeletedRangesMax: 1_048_576,
  /** A whole document, which a new client receives in one message. */
  yjsDocumentBytesMax: 16_777_216,
  /**
   * Unread bytes per client, excluding long messages. The protocol has no flow control, so this is
   * the only bound on a stalled client. A disconnected client reconnects and catches up.
   */
  yjsOutBytesMax: 1_572_864,
  /** How long updates are batched before they are written to the store. */
  yjsGatherMs: 50,
  /** During a store outage: the retry interval, and the time after which rooms are closed. */
  yjsSaveRetryMs: 1_000,
  yjsSaveWithinMs: 20_000,
  /** Unsaved bytes of all rooms. */
  yjsUnsavedBytesMax: 33_554_432,
  /** Updates up to this size travel on the bus. Other relays read larger ones from the store. */
  yjsPublishedBytesMax: 65_536,
  /**
   * Memory of all open rooms, excluding caches. Enough for a thousand rooms being edited, or ten
   * thousand with a cursor each. Above it, the largest room is closed.
   */
  yjsHeldBytesMax: 268_435_456,
  /** Rooms loading at the same time. Each may read a whole document. */
  yjsOpeningsMax: 8,
  /** How often the total stored size is recounted, to include other relays' writes. */
  yjsCountEveryMs: 60_000,
  /** The cache of documents and replies, over all rooms. */
  yjsCacheBytesMax: 67_108_864,
  /**
   * A room is compacted at this many bytes of updates since its snapshot, or at fewer when idle.
   */
  yjsCompactBytes: 1_048_576,
  yjsCompactIdleBytes: 16_384,
  yjsCompactIdleMs: 10_000,
  /** The minimum interval between compactions that a joining client triggers. */
  yjsProveEveryMs: 60_000,
  /** Limits per document in the compaction thread. A million edits take about a second. */
  yjsCompactWithinMs: 30_000,
  yjsCompactHeapMegabytes: 1_024,
  /** How often rooms expire awareness states and check for due work. */
  yjsTickMs: 1_000,
  /**
   * In a room with more clients, awareness is not resent for a returning client, because every
   * client would echo it to all others.
   */
  yjsRisingMax: 100,
  /** Clients drop a connection that is silent for 30 s. */
  yjsSilenceMs: 15_000,
  yjsPingAfterMs: 25_000,
  yjsDeadAfterMs: 60_000,
  /** The delay before closing on an unauthorized client, since many reconnect immediately. */
  yjsDeniedMs: 1_000,
  /** A Hocuspocus client sends its token after connecting, and may have to fetch it first. */
  yjsTokenWithinMs: 10_000,
  /** Documents open on one Hocuspocus socket. */
  yjsDocumentsPerSocketMax: 256,

  // The cluster

  /** How often relays exchange connection counts and rebalance. */
  clusterRoundMs: 5_000,

  // Shutdown

  /** Reconnections are spread over this time. */
  drainSpreadMs: 4_000,
  /** The process exits after this time even if something hangs. A cluster allows longer. */
  drainWithinMs: 4_500,
} as const;

export type RelayLimits = { readonly [Name in keyof typeof relayLimits]: number };

/** An address may make this many times more requests in all than failed ones (`attempts.ts`). */
export const requestsFactors = {
  /** Joining takes three requests: 400 people a minute. */
  invites: 40,
  /** On a private relay each newcomer registers a personal space. */
  newSpaces: 10,
  /** A hundred people each download 30 MB. */
  blobs: 4,
} as const;

/** The rate and concurrency limits that SKEIN_LIMITS=off removes. */
const rates = [
  "upgradesPerMinute",
  "connectionsPerAddressMax",
  "messagesPerSecond",
  "messagesBurst",
  "helloSignaturesPerSecond",
  "helloSignaturesBurst",
  "bytesPerSecond",
  "bytesBurst",
  "addressMessagesPerMinute",
  "addressBytesPerMinute",
  "spaceBytesPerMinute",
  "ephemeralsPerSecond",
  "ephemeralsBurst",
  "blobRequestsPerMinute",
  "blobRequestsPerAddressMax",
  "httpConnectionsPerAddressMax",
  "invitesPerMinute",
  "pushRequestsPerMinute",
  "spacePushesPerMinute",
  "devicePushesPerMinute",
  "turnRequestsPerMinute",
  "newSpacesPerMinute",
] as const satisfies readonly (keyof RelayLimits)[];

/** Limits on memory and time still apply. */
export const withoutRates = (limits: RelayLimits): RelayLimits => ({
  ...limits,
  ...Object.fromEntries(rates.map((name) => [name, Number.MAX_SAFE_INTEGER])),
});
