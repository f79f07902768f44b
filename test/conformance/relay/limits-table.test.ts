/**
 * Maps each client-facing limit to the test that reaches it. A limit without a row does not
 * compile, and a row whose test is missing fails. Settings that only pace the relay's own work are
 * excluded.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { RelayLimits } from "@skein/server/limits/limits.ts";

type OwnPace =
  | `${"bus" | "check" | "drain" | "cluster" | "look" | "sweep"}${string}`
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
  upgradesPerMinute: [sockets, "is refused with 429 and a retry delay over the per-address rate"],
  connectionsPerAddressMax: [
    sockets,
    "is refused with 429 at the per-address connection limit, until one closes",
  ],
  fullRetryMs: [sockets, "is refused with 503 at the session limit, until a session ends"],

  messagesPerSecond: [sockets, "is throttled but fully served slightly above the rate limit"],
  messagesBurst: [sockets, "is closed when WebSocket pings far exceed the rate limit"],
  messagesDebtMs: [sockets, "is closed with 4429 and a retry delay far above the frame rate limit"],
  helloSignaturesPerSecond: [sockets, "opens spaces no faster than the signature rate limit"],
  helloSignaturesBurst: [sockets, "opens spaces no faster than the signature rate limit"],
  bytesPerSecond: [sockets, "is paused above the byte rate limit, and then served"],
  bytesBurst: [sockets, "is paused above the byte rate limit, and then served"],
  addressMessagesPerMinute: [
    sockets,
    "gets a retry delay when its connections together send too many frames",
  ],
  addressBytesPerMinute: [
    sockets,
    "gets a retry delay when its connections together send too many bytes",
  ],
  spaceBytesPerMinute: [
    sockets,
    "is closed with 4429 and a retry delay above its write rate limit",
  ],
  ephemeralsPerSecond: [sockets, "are dropped above the rate limit without disconnecting anyone"],
  ephemeralsBurst: [sockets, "are dropped above the rate limit without disconnecting anyone"],
  spaceRegisterBytesMax: [
    sockets,
    "stores devices' signed values (registers) only as far as they fit in their quota",
  ],

  outEphemeralBytes: [sockets, "loses ephemeral messages first"],
  outStallBytes: [sockets, "is closed with 4430 after the stall timeout"],
  outStallMs: [sockets, "is closed with 4430 after the stall timeout"],
  outBytesMax: [
    sockets,
    "is closed with 4430 when its send buffer is full, without affecting others",
  ],
  outTotalBytesMax: [sockets, "is closed first when all send buffers together exceed the limit"],
  closeMs: [
    "test/conformance/relay/relay-process.test.ts",
    "exits in time with 0 even if a client ignores the close frame",
  ],

  fragmentsMax: [sockets, "is closed when a message has too many fragments"],
  headerBytesMax: [http, "rejects a request with oversized headers"],
  urlLengthMax: [http, "rejects a URL that is too long"],
  headersWithinMs: [http, "closes a connection that never finishes its headers"],
  requestWithinMs: [http, "closes a connection whose request body never arrives"],
  idleMs: [http, "closes an idle connection"],
  keepAliveMs: [http, "closes an idle connection"],
  httpConnectionsMax: [http, "refuses connections above the total limit"],
  httpConnectionsPerAddressMax: [
    http,
    "refuses connections above the per-address limit, except from proxies",
  ],
  pushRequestsPerMinute: [push, "limits pushes per device, per space and per address"],
  spacePushesPerMinute: [push, "limits pushes per device, per space and per address"],
  devicePushesPerMinute: [push, "limits pushes per device, per space and per address"],
  turnRequestsPerMinute: [
    "test/conformance/relay/relay-turn.test.ts",
    "limits requests per address, with or without an access token",
  ],
  invitesPerMinute: [
    http,
    "answer too many requests with 429 and a retry delay that the page can read",
  ],
  newSpacesPerMinute: [
    "test/conformance/relay/relay-new-spaces.test.ts",
    "limits attempts per address, and returns a retry delay",
  ],
  readyWithinMs: [http, "report a store that fails or times out"],
  storeSilentMs: [
    "server/src/http/readiness.test.ts",
    "a relay stays ready during a store restart, but not during a long outage",
  ],

  blobRequestsPerMinute: [
    blobs,
    "rejects requests over the concurrency or rate limit with a retry delay",
  ],
  blobRequestsPerAddressMax: [
    blobs,
    "with too many concurrent requests %s, queues the excess and serves the rest",
  ],
  blobWaitMs: [
    blobs,
    "with too many concurrent requests %s, queues the excess and serves the rest",
  ],
  blobRequestsMax: [
    blobs,
    "with too many concurrent requests %s, queues the excess and serves the rest",
  ],
  blobWithinMs: [blobs, "stores nothing if the body is truncated, too slow or has no length"],

  yjsMessageBytesMax: [yjs, "a message that is too long"],
  yjsRunsMax: [yjs, "an update with too many client ids"],
  yjsDeletedRangesMax: [yjs, "an update that deletes in too many places"],
  yjsDocumentBytesMax: [yjs, "a document that grows too long"],
  yjsOutBytesMax: [
    "test/conformance/relay/relay-stalled.test.ts",
    "disconnects a stalled Yjs client, while the other clients receive everything",
  ],
  yjsSaveWithinMs: [yjs, "an update during a long store outage"],
  yjsUnsavedBytesMax: [yjs, "more than the limit on unsaved data"],
  yjsHeldBytesMax: [
    yjs,
    "opening a room over the memory limit is refused with 503 and a retry delay",
  ],
  yjsCompactWithinMs: [
    compactor,
    "when Yjs takes too long to compact a document, a snapshot is still produced, and the next document is compacted",
  ],
  yjsCompactHeapMegabytes: [
    compactor,
    "when Yjs runs out of memory compacting a document, the error is reported and a snapshot is still produced",
  ],
  yjsSilenceMs: [yjsRooms, "gets a keepalive every 15 s, is pinged, and is closed after a minute"],
  yjsPingAfterMs: [
    yjsRooms,
    "gets a keepalive every 15 s, is pinged, and is closed after a minute",
  ],
  yjsDeadAfterMs: [yjs, "nothing, not even a heartbeat, is disconnected"],
  yjsTokenWithinMs: [hocuspocus, "a socket that sends no token gets no data and is closed"],
  yjsDocumentsPerSocketMax: [hocuspocus, "when one document is refused for exceeding a limit"],
  yjsDeniedMs: [
    "test/conformance/documents/yjs-rooms.test.ts",
    "admits clients with the token, and denies permission to others",
  ],
};

test("every client-facing limit has a test that reaches it", () => {
  const root = join(import.meta.dirname, "../../..");
  const missing = Object.entries(hitIn).filter(
    ([, [file, title]]) => !readFileSync(join(root, file), "utf8").includes(title),
  );
  expect(missing).toEqual([]);
});
