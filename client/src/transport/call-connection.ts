/**
 * One WebRTC connection of a call. It always has an audio track, a video track and a data channel,
 * so turning the camera on or sharing a screen needs no new negotiation.
 */
import type { CallConnection, ConnectionHost, ConnectionPlan } from "../platform/call-port.ts";
import type { CallPlayers } from "./call-players.ts";
import {
  readCandidate,
  withoutAddresses,
  withoutStrayFeedback,
  writeCandidate,
} from "./session-description.ts";

/** What to send. */
interface Feed {
  readonly audio: MediaStreamTrack | null;
  readonly video: MediaStreamTrack | null;
  readonly maxBitrate: number;
  readonly scaleResolutionDownBy: number;
}

const kinds = ["audio", "video"] as const;
/** Every browser has these, and a description without the others is half the size. */
const codecs = /^(?:audio\/opus|video\/(?:vp8|rtx))$/iu;
/** About −34 dB. */
const speakingLevel = 0.02;
/** Bridges the pauses between words. */
const speakingHoldMs = 700;

export class BrowserCallConnection implements CallConnection {
  readonly stream = new MediaStream();
  readonly #host: ConnectionHost;
  readonly #onClosed: () => void;
  readonly #players: CallPlayers;
  #stopPlaying: (() => void) | undefined;
  #peer: RTCPeerConnection | undefined;
  #channel: RTCDataChannel | undefined;
  #plan: ConnectionPlan | undefined;
  #feed: Feed | undefined;
  /** WebRTC operations run one at a time. */
  #queue = Promise.resolve();
  #round = { number: -1, user: "", hasRemote: false, candidates: 0 };
  #spokeAtMs = -Infinity;
  #isClosed = false;

  constructor(host: ConnectionHost, players: CallPlayers, onClosed: () => void) {
    this.#host = host;
    this.#players = players;
    this.#onClosed = onClosed;
  }

  get isSpeaking(): boolean {
    const receiver = this.#transceiver("audio")?.receiver;
    const level = receiver?.getSynchronizationSources()[0]?.audioLevel ?? 0;
    const nowMs = performance.now();
    if (level > speakingLevel && this.#peer?.connectionState === "connected")
      this.#spokeAtMs = nowMs;
    return nowMs < this.#spokeAtMs + speakingHoldMs;
  }

  follow(plan: ConnectionPlan): void {
    if (plan.round === this.#plan?.round && plan.remote === this.#plan.remote) return;
    this.#plan = plan;
    this.#enqueue(() => this.#negotiate(plan));
  }

  feed(feed: Feed): void {
    this.#feed = feed;
    this.#enqueue(() => this.#applyFeed());
  }

  send(bytes: Uint8Array<ArrayBuffer>): void {
    if (this.#channel?.readyState === "open") this.#channel.send(bytes);
  }

  close(): void {
    this.#isClosed = true;
    this.#peer?.close();
    this.#stopPlaying?.();
    this.#stopPlaying = undefined;
    this.#onClosed();
  }

  #enqueue(step: () => Promise<void>): void {
    // After a failed step the connection does not open, so its link reports that and replaces it.
    this.#queue = this.#queue.then(() => (this.#isClosed ? undefined : step())).catch(() => {});
  }

  async #negotiate({ isOfferer, round, remote }: ConnectionPlan): Promise<void> {
    if (round > this.#round.number) await this.#beginRound(isOfferer, round, remote?.sdp);
    const [peer, state] = [this.#peer, this.#round];
    if (peer === undefined || remote === undefined || round !== state.number) return;
    if (!state.hasRemote) {
      await peer.setRemoteDescription({ type: "answer", sdp: withoutAddresses(remote.sdp) });
      state.hasRemote = true;
    }
    const added = remote.candidates.slice(state.candidates);
    state.candidates += added.length;
    // One unusable address must not keep the others from being tried.
    await Promise.allSettled(
      added.map((each) =>
        peer.addIceCandidate({ candidate: writeCandidate(each), sdpMLineIndex: 0 }),
      ),
    );
  }

  async #beginRound(isOfferer: boolean, round: number, offer = ""): Promise<void> {
    const settings = await this.#host.settings(round);
    if (this.#isClosed) return;
    const configuration = { ...settings, bundlePolicy: "max-bundle" } as const;
    this.#peer?.setConfiguration(configuration);
    const peer = (this.#peer ??= this.#open(configuration, isOfferer));
    if (!isOfferer)
      await peer.setRemoteDescription({ type: "offer", sdp: withoutAddresses(offer) });
    for (const transceiver of peer.getTransceivers()) transceiver.direction = "sendrecv";
    const description = await (isOfferer
      ? peer.createOffer({ iceRestart: round > 0 })
      : peer.createAnswer());
    const sdp = withoutAddresses(withoutStrayFeedback(description.sdp ?? ""));
    const user = /^a=ice-ufrag:(\S+)/mu.exec(sdp)?.[1] ?? "";
    this.#round = { number: round, user, hasRemote: !isOfferer, candidates: 0 };
    this.#host.onDescribed(round, sdp);
    await peer.setLocalDescription(description);
    this.#enqueue(() => this.#applyFeed());
  }

  #open(configuration: RTCConfiguration, isOfferer: boolean): RTCPeerConnection {
    const peer = new RTCPeerConnection(configuration);
    for (const kind of isOfferer ? kinds : []) {
      const available = RTCRtpReceiver.getCapabilities(kind)?.codecs ?? [];
      const preferred = available.filter(({ mimeType }) => codecs.test(mimeType));
      peer.addTransceiver(kind).setCodecPreferences(preferred);
    }
    this.#channel = peer.createDataChannel("", { negotiated: true, id: 0 });
    this.#channel.binaryType = "arraybuffer";
    this.#channel.onmessage = ({ data }) => {
      if (data instanceof ArrayBuffer) this.#host.onMessage(new Uint8Array(data));
    };
    peer.ontrack = ({ track }) => this.#play(track);
    peer.onconnectionstatechange = () =>
      this.#host.onConnected(peer.connectionState === "connected");
    peer.onicecandidate = ({ candidate }) => {
      const { number, user } = this.#round;
      // The previous round can still find candidates.
      if (candidate === null || (candidate.usernameFragment ?? user) !== user) return;
      const found = readCandidate(candidate.candidate);
      if (found !== undefined) this.#host.onCandidate(number, found);
    };
    return peer;
  }

  #play(track: MediaStreamTrack): void {
    if (track.kind === "video") return this.stream.addTrack(track);
    this.#stopPlaying?.();
    this.#stopPlaying = this.#players.play(track);
  }

  async #applyFeed(): Promise<void> {
    const feed = this.#feed;
    if (feed === undefined) return;
    for (const kind of kinds) {
      const sender = this.#transceiver(kind)?.sender;
      if (sender !== undefined && sender.track !== feed[kind])
        await sender.replaceTrack(feed[kind]);
    }
    const sender = feed.video ? this.#transceiver("video")?.sender : undefined;
    if (sender !== undefined) {
      const { maxBitrate, scaleResolutionDownBy } = feed;
      const parameters = sender.getParameters();
      for (const encoding of parameters.encodings)
        Object.assign(encoding, { maxBitrate, scaleResolutionDownBy });
      await sender.setParameters(parameters);
    }
  }

  #transceiver(kind: "audio" | "video"): RTCRtpTransceiver | undefined {
    return this.#peer?.getTransceivers().find(({ receiver }) => receiver.track.kind === kind);
  }
}
