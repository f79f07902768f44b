/**
 * Where each limit that a stranger may meet is hit: a limit without a row does not compile, and a row whose
 * test is gone fails. What only paces a relay's own work is no limit of anybody's.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { RelayLimits } from "@skein/server/limits/limits.ts";

type OwnPace =
  | `${"bus" | "check" | "drain" | "fleet" | "look" | "sweep"}${string}`
  | `yjs${"Cache" | "CompactBytes" | "CompactIdle" | "Count" | "Gather" | "Openings"}${string}`
  | `yjs${"Prove" | "Published" | "Rising" | "SaveRetry" | "Tick"}${string}`
  | "commitEveryMs"
  | "looksAtOnceMax"
  | "meanwhileMax"
  | "retentionMs"
  | "leaseMs"
  | "sliceBytes"
  | "sliceMessages"
  | "tickMs";

const sockets = "test/conformance/relay/relay-limits.test.ts";
const http = "server/src/http/http.test.ts";
const yjs = "test/conformance/documents/yjs-limits.test.ts";
const hocuspocus = "test/conformance/documents/hocuspocus.test.ts";
const yjsRooms = "server/src/yjs/rooms.test.ts";
const compactor = "server/src/yjs/compactor.test.ts";
const push = "test/conformance/relay/relay-push.test.ts";
const blobs = "test/conformance/relay/blobs-http.test.ts";

const hitIn: Record<Exclude<keyof RelayLimits, OwnPace>, readonly [file: string, test: string]> = {
  upgradesPerMinute: [sockets, "too often from one address is refused with 429"],
  connectionsPerAddressMax: [
    sockets,
    "of one address with too many connections is refused with 429",
  ],
  fullRetryMs: [sockets, "beyond the sessions there may be is refused with 503"],

  messagesPerSecond: [sockets, "a little beyond its rate is slowed down and served in full"],
  messagesBurst: [sockets, "with pings of the WebSocket itself far beyond its rate is ended too"],
  messagesDebtMs: [
    sockets,
    "with frames far beyond its rate is ended with 4429 and the time to wait",
  ],
  helloSignaturesPerSecond: [sockets, "is let in no faster than signatures are checked"],
  helloSignaturesBurst: [sockets, "is let in no faster than signatures are checked"],
  bytesPerSecond: [sockets, "with bytes beyond its rate is not read for a while, and then served"],
  bytesBurst: [sockets, "with bytes beyond its rate is not read for a while, and then served"],
  addressMessagesPerMinute: [sockets, "with too many frames on all its connections"],
  addressBytesPerMinute: [sockets, "with too many bytes on all its connections"],
  spaceBytesPerMinute: [sockets, "that is written into too fast is left with 4429"],
  whispersPerSecond: [sockets, "beyond what it may are lost, and nobody is sent away"],
  whispersBurst: [sockets, "beyond what it may are lost, and nobody is sent away"],
  spaceRegisterBytesMax: [sockets, "whose registers take up their room keeps the old ones"],

  outWhisperBytes: [sockets, "misses whispers first"],
  outStallBytes: [sockets, "and takes nothing for a while is sent away with 4430"],
  outStallMs: [sockets, "and takes nothing for a while is sent away with 4430"],
  outBytesMax: [sockets, "is sent away with 4430 when too much waits for it"],
  outTotalBytesMax: [sockets, "is the first to go when too much waits for all together"],
  closeMs: [
    "test/conformance/relay/relay-process.test.ts",
    "though a client never answers the closing",
  ],

  fragmentsMax: [sockets, "with a message in too many pieces is ended"],
  headerBytesMax: [http, "with too many headers are turned away"],
  urlLengthMax: [http, "with an address that is too long are turned away"],
  headersWithinMs: [http, "that never finish their headers are cut off"],
  requestWithinMs: [http, "whose body never comes are cut off"],
  idleMs: [http, "are not waited for on connections where nothing moves"],
  keepAliveMs: [http, "are not waited for on connections where nothing moves"],
  httpConnectionsMax: [http, "on more connections than there may be are not taken"],
  httpConnectionsPerAddressMax: [http, "on more connections than one address may have"],
  pushRequestsPerMinute: [push, "limits pushes per device, per space and per address"],
  spacePushesPerMinute: [push, "limits pushes per device, per space and per address"],
  devicePushesPerMinute: [push, "limits pushes per device, per space and per address"],
  invitesPerMinute: [http, "asked for too often answer 429 and when to come back"],
  newSpacesPerMinute: [
    "test/conformance/relay/relay-new-spaces.test.ts",
    "tries are counted by address",
  ],
  readyWithinMs: [http, "say so when the store does not answer, or not in time"],
  storeSilentMs: ["server/src/http/readiness.test.ts", "a store that restarts takes no relay out"],

  blobRequestsPerMinute: [blobs, "at a time or in a minute is turned away with when to come back"],
  blobRequestsPerAddressMax: [blobs, "at a time waits outside, and the others go on"],
  blobWaitMs: [blobs, "at a time waits outside, and the others go on"],
  blobRequestsMax: [blobs, "at a time waits outside, and the others go on"],
  blobWithinMs: [blobs, "of a body that was cut, came too slowly, or said no length"],

  yjsMessageBytesMax: [yjs, "a message that is too long"],
  yjsRunsMax: [yjs, "an update of too many clients"],
  yjsDeletedRangesMax: [yjs, "an update that deletes in too many places"],
  yjsDocumentBytesMax: [yjs, "a document that grows too long"],
  yjsOutBytesMax: ["test/conformance/relay/relay-stalled.test.ts", "so does one in a Yjs room"],
  yjsSaveWithinMs: [yjs, "something while the store stays out of reach"],
  yjsUnsavedBytesMax: [yjs, "more than may wait for the store"],
  yjsHeldBytesMax: [yjs, "a room for which there is no memory is refused with 503"],
  yjsCompactWithinMs: [compactor, "a room that keeps Yjs busy is put together without it"],
  yjsCompactHeapMegabytes: [compactor, "a room that takes Yjs too much memory"],
  yjsSilenceMs: [yjsRooms, "hears something every 15 s, is asked for a sign, and given up"],
  yjsPingAfterMs: [yjsRooms, "hears something every 15 s, is asked for a sign, and given up"],
  yjsDeadAfterMs: [yjs, "nothing, not even a sign of life, is given up"],
  yjsTokenWithinMs: [hocuspocus, "a socket that shows no token gets nothing and is closed"],
  yjsDocumentsPerSocketMax: [hocuspocus, "a refused document leaves the others"],
  yjsDeniedMs: [
    "test/conformance/documents/yjs-rooms.test.ts",
    "and tells others that they may not",
  ],
};

test("every limit that a stranger may meet is hit by a test", () => {
  const root = join(import.meta.dirname, "../../..");
  const missing = Object.entries(hitIn).filter(
    ([, [file, title]]) => !readFileSync(join(root, file), "utf8").includes(title),
  );
  expect(missing).toEqual([]);
});
