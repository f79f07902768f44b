/**
 * A minimal WebRTC wrapper: one data channel to another device. peer-mesh.ts decides which side
 * offers, so offers never collide. A later offer restarts ICE and keeps the channel.
 */
import type { Candidate, Description } from "@skein/shared/protocol/signal.ts";
import {
  readCandidate,
  readDescription,
  writeCandidate,
  writeDescription,
} from "./session-description.ts";

export interface PeerSocketEvents {
  onOpen(): void;
  /** The receiver owns the bytes. */
  onMessage(message: Uint8Array): void;
  /** Called when fewer than `lowWaterBytes` are buffered. */
  onDrained(): void;
  /** Called with ICE candidates that were found after the description was returned. */
  onCandidates(candidates: readonly Candidate[]): void;
  /** Reports the network path. After `lost`, a new path may still save the channel. */
  onWay(way: "found" | "lost"): void;
  /** The last callback. It is not called after `close`. */
  onClosed(reason: string): void;
}

export interface PeerSocket {
  /** Creates an offer. A repeated call restarts ICE, for a channel that has lost its path. */
  offer(): Promise<Description>;
  answer(offer: Description): Promise<Description>;
  accept(answer: Description): Promise<void>;
  add(candidates: readonly Candidate[]): void;
  /** Retries the known remote candidates after the path was lost, without signalling. */
  knock(): void;
  /** The number of bytes that are buffered but not yet sent. */
  readonly waitingBytes: number;
  send(message: Uint8Array<ArrayBuffer>): void;
  /** Closes after sending buffered data. Idempotent. */
  close(): void;
}

export interface PeerSocketOptions {
  /** As in `RTCIceServer.urls`. There are no default servers. */
  readonly servers: readonly string[];
  /** Whether a description must include all candidates, because none can be sent later. */
  readonly isWhole: boolean;
}

export type NewPeerSocket = (options: PeerSocketOptions, events: PeerSocketEvents) => PeerSocket;

const lowWaterBytes = 65_536;
/** Local addresses are found immediately. Slower candidates are signalled separately. */
const gatherMs = 300;
const gatherAllMs = 5_000;
/** The time allowed for notifying the peer that the channel closes. */
const closeWithinMs = 1_000;

/** Returns undefined if the browser lacks WebRTC or a policy disables it. */
export const peerSockets = (): NewPeerSocket | undefined =>
  typeof RTCPeerConnection === "function" ? openPeerSocket : undefined;

function openPeerSocket(
  { servers, isWhole }: PeerSocketOptions,
  events: PeerSocketEvents,
): PeerSocket {
  const connection = new RTCPeerConnection({
    iceServers: servers.length === 0 ? [] : [{ urls: [...servers] }],
  });
  // Both sides create the same channel, so no in-band negotiation is needed.
  const channel = connection.createDataChannel("skein", { negotiated: true, id: 0 });
  channel.binaryType = "arraybuffer";
  channel.bufferedAmountLowThreshold = lowWaterBytes;
  const listeners = new AbortController();
  const { signal } = listeners;
  /** Local candidates found after the last description, which have yet to be reported. */
  let found: Candidate[] | undefined;
  /** Remote candidates that arrived before the remote description. */
  let early: Candidate[] = [];
  /** The known remote candidates. */
  let known: Candidate[] = [];
  let generation = 0;

  const finish = (reason: string): void => {
    if (signal.aborted) return;
    listeners.abort();
    connection.close();
    events.onClosed(reason);
  };
  channel.addEventListener("open", () => events.onOpen(), { signal });
  channel.addEventListener("close", () => finish("the other device closed the channel"), {
    signal,
  });
  channel.addEventListener("error", () => finish("the channel failed"), { signal });
  channel.addEventListener("bufferedamountlow", () => events.onDrained(), { signal });
  channel.addEventListener(
    "message",
    ({ data }: MessageEvent<unknown>) => {
      // Text is not part of the protocol. Pass on a single zero byte, which the receiver rejects.
      events.onMessage(data instanceof ArrayBuffer ? new Uint8Array(data) : new Uint8Array(1));
    },
    { signal },
  );
  connection.addEventListener(
    "connectionstatechange",
    () => {
      const state = connection.connectionState;
      if (state === "connected") events.onWay("found");
      if (state === "failed") events.onWay("lost");
    },
    { signal },
  );
  connection.addEventListener(
    "icecandidate",
    ({ candidate }) => {
      const read = candidate === null ? undefined : readCandidate(candidate.candidate);
      if (read === undefined || found === undefined) return;
      if (found.length === 0) {
        queueMicrotask(() => {
          if (!signal.aborted && found !== undefined) events.onCandidates(found.splice(0));
        });
      }
      found.push(read);
    },
    { signal },
  );

  /** The local description after a short wait for candidates. */
  const createLocalDescription = async (): Promise<Description> => {
    found = undefined;
    await connection.setLocalDescription();
    await gathered(connection, isWhole ? gatherAllMs : gatherMs);
    found = [];
    return readDescription(connection.localDescription?.sdp ?? "");
  };
  const setRemote = async (type: "offer" | "answer", theirs: Description): Promise<void> => {
    await connection.setRemoteDescription({ type, sdp: writeDescription(type, theirs) });
    known = [...theirs.candidates];
    add(early.splice(0));
  };
  const add = (candidates: readonly Candidate[]): void => {
    if (connection.remoteDescription === null) {
      early = [...early, ...candidates].slice(-earlyMax);
      return;
    }
    known = [...known, ...candidates].slice(-earlyMax);
    addRemoteCandidates(candidates, "");
  };
  const addRemoteCandidates = (candidates: readonly Candidate[], more: string): void => {
    for (const each of candidates) {
      const init = { candidate: writeCandidate(each) + more, sdpMid: "0" };
      // This fails if the description was replaced meanwhile, or the browser rejects the address.
      connection.addIceCandidate(init).catch(() => {});
    }
  };

  return {
    async offer() {
      if (connection.remoteDescription !== null) connection.restartIce();
      return createLocalDescription();
    },
    async answer(offer) {
      await setRemote("offer", offer);
      return createLocalDescription();
    },
    accept: (answer) => setRemote("answer", answer),
    add,
    knock() {
      // Chromium stops probing a silent address unless it is added as a new candidate, which it
      // detects by `generation` (P2PTransportChannel::CreateConnection).
      generation++;
      addRemoteCandidates(known, ` generation ${generation}`);
    },
    get waitingBytes() {
      return channel.bufferedAmount;
    },
    send(message) {
      if (channel.readyState === "open") channel.send(message);
    },
    close() {
      if (signal.aborted) return;
      listeners.abort();
      if (channel.readyState !== "open") return connection.close();
      channel.addEventListener("close", () => connection.close());
      channel.close();
      setTimeout(() => connection.close(), closeWithinMs);
    },
  };
}

const earlyMax = 32;

function gathered(connection: RTCPeerConnection, withinMs: number): Promise<void> {
  if (connection.iceGatheringState === "complete") return Promise.resolve();
  return new Promise((done) => {
    const listeners = new AbortController();
    const finish = (): void => {
      clearTimeout(deadline);
      listeners.abort();
      done();
    };
    const deadline = setTimeout(finish, withinMs);
    const check = (): void => {
      if (connection.iceGatheringState === "complete") finish();
    };
    connection.addEventListener("icegatheringstatechange", check, { signal: listeners.signal });
  });
}
