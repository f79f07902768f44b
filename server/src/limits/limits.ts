/**
 * What one relay gives to anybody, with reasons. Sizes that all parties must agree on stand in
 * `shared/src/protocol/limits.ts`; these may differ from relay to relay, and tests make them small.
 */
export const relayLimits = {
  // Opening a connection

  /** Upgrades per address and minute: a school that loses its relay three times, not a program in a loop. */
  upgradesPerMinute: 3_000,
  /** Connections of one address at once: a school behind one address. */
  connectionsPerAddressMax: 1_000,
  /** When the relay is full or draining: long enough for others to leave, spread by as much again. */
  fullRetryMs: 10_000,

  // What comes in

  /** Frames of one connection: far beyond typing, enough for a full comparison at the start. */
  messagesPerSecond: 500,
  messagesBurst: 5_000,
  /** Signatures in hellos of one connection: sixty-four spaces at once, and then as many a minute. */
  helloSignaturesPerSecond: 20,
  helloSignaturesBurst: 1_200,
  /** Who sends frames faster than that by this much is not slowed down but sent away. */
  messagesDebtMs: 2_000,
  /** Bytes of one connection. Beyond, its socket is not read for a while: TCP slows it down. */
  bytesPerSecond: 8_388_608,
  bytesBurst: 33_554_432,
  /** Frames and bytes of one address and minute, all its connections together. */
  addressMessagesPerMinute: 200_000,
  addressBytesPerMinute: 1_073_741_824,
  /** What connections owe their address is charged in slices of this many frames or bytes. */
  sliceMessages: 64,
  sliceBytes: 65_536,
  /** Written into one space in a minute, by everybody together. */
  spaceBytesPerMinute: 536_870_912,
  /** Copies of whispers in one space and second; beyond, whispers are lost, as they may be. */
  whispersPerSecond: 100_000,
  whispersBurst: 200_000,
  /** Registers of one space, which a room keeps in memory: a thousand clocks of a thousand replicas. */
  spaceRegisterBytesMax: 67_108_864,

  // Blobs over HTTP

  /** Of one address and minute, without successful downloads: as many bytes as its connections may send. */
  blobRequestsPerMinute: 4_096,
  /** Of one address at a time: a household's browsers, six each. Fewer where few places are left. */
  blobRequestsPerAddressMax: 48,
  /** How long further requests of an address wait for a place. Below the 30 s that proxies allow. */
  blobWaitMs: 20_000,
  /** Of all together: 64 MB in memory if all are blobs. */
  blobRequestsMax: 256,
  /** For all of a request: 256 KiB over the slowest line that anybody would send a file over. */
  blobWithinMs: 60_000,

  // What stays

  /** What an owner lets go of: long enough for a device that was away, or an owner who was mistaken. */
  retentionMs: 30 * 86_400_000,
  /** A blob that nobody speaks of: its holders do once a day. */
  leaseMs: 30 * 86_400_000,

  // What is checked

  /** Heads checked at once, of all logs: a twentieth of a processor. Beyond, logs take turns. */
  checksPerSecond: 500,
  checksBurst: 100,
  /** How long a log waits for its turn at most, and its author to read that the entries are stored. */
  checkWaitMsMax: 1_000,
  /** How often there are turns. */
  checkSliceMs: 20,

  // What is written to the relay's own file

  /** From one commit to the next, under load: each costs as much as handing a message to hundreds. */
  commitEveryMs: 10,

  // What goes out

  /** Waiting for one reader: from here on whispers are dropped. */
  outWhisperBytes: 262_144,
  /** Waiting for one reader that has taken nothing for `outStallMs`: sent away. */
  outStallBytes: 1_048_576,
  outStallMs: 10_000,
  /** Waiting for one reader, beside one long message: eight windows, for a space of many registers. */
  outBytesMax: 8_388_608,
  /** Waiting for all readers together: the slowest are sent away. */
  outTotalBytesMax: 268_435_456,
  /** For the closing handshake; then the socket is cut. */
  closeMs: 2_000,

  // Messages and requests below the protocol

  /** Pieces of one WebSocket message: nobody has a reason to cut 256 KiB into more. */
  fragmentsMax: 16,
  /** How often deadlines and stalls are looked at. */
  tickMs: 250,
  /** Request line and headers. */
  headerBytesMax: 8_192,
  urlLengthMax: 2_048,
  headersWithinMs: 10_000,
  requestWithinMs: 60_000,
  /** A connection on which nothing moves, and one that waits for its next request. */
  idleMs: 30_000,
  keepAliveMs: 5_000,
  /** HTTP connections beside the WebSockets. */
  httpConnectionsMax: 2_048,
  /** Of one address, beside its WebSockets: else one could take the places of all. */
  httpConnectionsPerAddressMax: 512,
  /** Requests for unknown invites per address and minute: guessing 64 bits would take for ever anyway. */
  invitesPerMinute: 30,
  /** Requests to /push per address. */
  pushRequestsPerMinute: 1_200,
  /** Each costs the relay a key agreement and a request to a push service. */
  spacePushesPerMinute: 6_000,
  /** To one device from one space; further ones are dropped. */
  devicePushesPerMinute: 30,
  /** Failed or anonymous attempts to register a space, per address and minute. */
  newSpacesPerMinute: 60,
  /** How long probes wait for the store. Must stay well below `timeout check` in haproxy.cfg. */
  readyWithinMs: 200,
  /** A store that restarts is back by then; a relay without one leaves the load balancer. */
  storeSilentMs: 15_000,

  // What is done now and then

  /** From the start to the first sweep: after the rush of everybody coming back. */
  sweepFirstMs: 60_000,
  /** How often what nobody wants any longer is looked for. */
  sweepEveryMs: 3_600_000,
  /** How often blocked spaces are disconnected and last activity is recorded. */
  sweepBlockedEveryMs: 5_000,
  /** Between two slices of a sweep: the store's thread is others' meanwhile. */
  sweepPauseMs: 200,
  /** Blobs in a slice: 12 MB at most, about 20 ms of the store's thread. */
  sweepBlobsMax: 64,
  /** Orders in a slice: a log of a million entries takes the store a moment. */
  sweepOrdersMax: 1,

  // What other relays have written into the same store

  /** Told of a space while its room is read from the store; beyond it the room looks at the store again. */
  meanwhileMax: 1_024,
  /** Rooms that look at the store at a time: after a bus was down, all of them want to. */
  looksAtOnceMax: 4,
  /** A room looks again after so long, for what nobody was left to tell of. */
  lookEveryMs: 300_000,
  /** And so soon after a look that failed. */
  lookRetryMs: 10_000,
  /** While the bus is down this is how relays hear of each other. */
  lookAloneMs: 3_000,
  /** How often rooms are searched for those that are due, and how many then begin to look at once. */
  lookRoundMs: 1_000,
  looksPerSliceMax: 20,

  // The bus between relays, on Redis

  /** Greeting, and subscribing to all spaces that are open. */
  busOpenWithinMs: 5_000,
  /** How often Redis is asked whether it is there, and others are told again how far this relay is. */
  busTickMs: 1_000,
  /** Without a sign of Redis for so many ticks, its connection is given up. */
  busSilentTicksMax: 3,
  /** How often the last number is repeated in a space before it counts as quiet. */
  busRepeatsMax: 3,
  /** How long a room that opens waits until the bus hears its space; then it looks once more. */
  busPatienceMs: 500,
  /** Wait before the second attempt to connect; doubled with each, and a part of it by lot. */
  busRetryMs: 100,
  busRetryMsMax: 5_000,
  /** A connection that held so long was a good one. */
  busLastedMs: 10_000,
  /** Told to Redis and not taken yet; beyond it, messages are lost. */
  busWaitingBytesMax: 33_554_432,
  /** What is told at once in one space; more goes in several. */
  busPacketBytes: 262_144,
  /** Spaces without a room here that are still told of a loss when Redis is back. */
  busOwedSpacesMax: 10_000,

  // Rooms for any Yjs editor

  /** One message: a client that brings a document with pictures in it cannot cut it in pieces. */
  yjsMessageBytesMax: 16_777_216,
  /** Each takes memory, however short it is: clients that have written something, in one message. */
  yjsRunsMax: 65_536,
  /** And ranges of what they have deleted. */
  yjsDeletedRangesMax: 1_048_576,
  /** A whole document, which every newcomer is sent at once. */
  yjsDocumentBytesMax: 16_777_216,
  /**
   * Waiting for one reader, beside documents and pictures. The protocol has no window, so this is what bounds
   * a reader who has stalled; who is sent away comes back and is given what they lack.
   */
  yjsOutBytesMax: 1_572_864,
  /** From an update to the call that brings it to the store, with whatever else has come. */
  yjsGatherMs: 50,
  /** While the store is out of reach: how often it is tried, and for how long before rooms end. */
  yjsSaveRetryMs: 1_000,
  yjsSaveWithinMs: 20_000,
  /** What may wait for the store in all rooms together. */
  yjsUnsavedBytesMax: 33_554_432,
  /** Updates that are sent to other relays as they are; more is read from the store. */
  yjsPublishedBytesMax: 65_536,
  /**
   * What all open rooms hold in memory and could not read again: a thousand that somebody writes into, or
   * ten thousand with a cursor in each. Beyond it the largest ends.
   */
  yjsHeldBytesMax: 268_435_456,
  /** Rooms read from the store at a time, each of which may be a whole document. */
  yjsOpeningsMax: 8,
  /** How often it is counted what all rooms take up in the store, others' writing included. */
  yjsCountEveryMs: 60_000,
  /** Documents and answers kept in memory, all rooms together: the store has them too. */
  yjsCacheBytesMax: 67_108_864,
  /** A room is compacted with so much behind its snapshot; or with less, when nobody writes. */
  yjsCompactBytes: 1_048_576,
  yjsCompactIdleBytes: 16_384,
  yjsCompactIdleMs: 10_000,
  /** And so often at most when somebody enters. */
  yjsProveEveryMs: 60_000,
  /** For one document in the thread that compacts: one of a million edits takes a second. */
  yjsCompactWithinMs: 30_000,
  yjsCompactHeapMegabytes: 1_024,
  /** How often awareness expires and rooms look whether something is due. */
  yjsTickMs: 1_000,
  /** In a room with more people, each of whom tells all others, whoever returns waits for renewals. */
  yjsRisingMax: 100,
  /** Clients give up a connection on which they hear nothing for 30 s. */
  yjsSilenceMs: 15_000,
  yjsPingAfterMs: 25_000,
  yjsDeadAfterMs: 60_000,
  /** Who may not come in is sent away after so long: many versions come back at once. */
  yjsDeniedMs: 1_000,
  /** A Hocuspocus client sends its token after connecting, and may have to fetch it first. */
  yjsTokenWithinMs: 10_000,
  /** Documents open on one Hocuspocus socket. */
  yjsDocumentsPerSocketMax: 256,

  // The fleet

  /** How often relays tell each other how many connections they have, and even out by it. */
  fleetRoundMs: 5_000,

  // Going away

  /** Clients told to come back are spread over this time. */
  drainSpreadMs: 4_000,
  /** The process is gone after this, whatever hangs; in a fleet later (`drain.ts`). */
  drainWithinMs: 4_500,
} as const;

/** Limits added after a release are optional, because programs pass their own. */
export type RelayLimits = {
  readonly [Name in Exclude<keyof typeof relayLimits, "blobWaitMs">]: number;
} & { readonly blobWaitMs?: number };

/** An address may make this many times more requests in all than failed ones (`attempts.ts`). */
export const requestsFactors = {
  /** Joining takes three requests: 400 people a minute. */
  invites: 40,
  /** On a private relay each newcomer registers a personal space. */
  newSpaces: 10,
  /** A hundred people each download 30 MB. */
  blobs: 4,
} as const;

/** How fast somebody may be, and how much an address may do at a time: what SKEIN_LIMITS=off lifts. */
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
  "whispersPerSecond",
  "whispersBurst",
  "blobRequestsPerMinute",
  "blobRequestsPerAddressMax",
  "httpConnectionsPerAddressMax",
  "invitesPerMinute",
  "pushRequestsPerMinute",
  "spacePushesPerMinute",
  "devicePushesPerMinute",
  "newSpacesPerMinute",
] as const satisfies readonly (keyof RelayLimits)[];

/** What bounds memory and time stays. */
export const withoutRates = (limits: RelayLimits): RelayLimits => ({
  ...limits,
  ...Object.fromEntries(rates.map((name) => [name, Number.MAX_SAFE_INTEGER])),
});
