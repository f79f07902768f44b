/**
 * Stands in for a browser's microphone, camera and WebRTC. Two connections open once each has the
 * other's current description and a candidate, and stay open until one closes or changes network.
 */
import type {
  CallConnection,
  CallMedia,
  CaptureProblem,
  CaptureState,
  ConnectionHost,
  ConnectionPlan,
  IceSettings,
} from "@skein/client/platform/call-port.ts";
import { Cell } from "@skein/client/platform/observable.ts";
import type { VideoSource } from "@skein/shared/protocol/call-signal.ts";

const candidate = { type: "host", priority: 1, address: "192.0.2.1", port: 9 } as const;

export class FakeCallNetwork {
  readonly connections = new Set<FakeConnection>();
  count = 0;

  /** Opens the connections that have found each other. */
  connect(connection: FakeConnection) {
    const { sdp, remote } = connection;
    if (remote === undefined || connection.partner !== undefined) return;
    const other = [...this.connections].find((each) => each.sdp === remote.sdp);
    if (other?.remote?.sdp !== sdp || other.partner !== undefined) return;
    const pair = [connection, other];
    if (!pair.every((each) => each.isUsable && each.remote!.candidates.length > 0)) return;
    [connection.partner, other.partner] = [other, connection];
    for (const each of pair) each.host.onConnected(true);
  }
}

/** One device's hardware and network. */
export class FakeCallDevice {
  readonly network: FakeCallNetwork;
  /** One for each call that the device has joined or tried to join. */
  readonly media: FakeMedia[] = [];
  /** The settings of each round of each connection. */
  readonly settings: IceSettings[] = [];
  problem: CaptureProblem | undefined;
  isReachable = true;
  address = 0;

  constructor(network: FakeCallNetwork) {
    this.network = network;
  }

  readonly newMedia = (): FakeMedia => {
    this.media.push(new FakeMedia(this));
    return this.media.at(-1)!;
  };

  get connections(): FakeConnection[] {
    return [...this.network.connections].filter(({ device }) => device === this);
  }

  /** The devices that this one exchanges media with. */
  get partners(): FakeCallDevice[] {
    return this.connections.flatMap(({ partner }) => partner?.device ?? []);
  }

  get isCapturing() {
    return this.media.some(({ isCapturing }) => isCapturing);
  }

  changeNetwork() {
    this.address++;
    for (const connection of this.connections) connection.disconnect();
  }
}

class FakeMedia implements CallMedia {
  readonly state = new Cell<CaptureState>({
    isMuted: true,
    video: "off",
    preview: undefined,
    devices: {},
    problem: undefined,
  });
  isCapturing = false;
  readonly #device: FakeCallDevice;

  constructor(device: FakeCallDevice) {
    this.#device = device;
  }

  async setMuted(isMuted: boolean) {
    this.#change({ isMuted }, isMuted ? undefined : "microphone");
  }

  async setVideo(video: VideoSource) {
    this.#change({ video }, video === "off" ? undefined : video);
  }

  startSound = () => {};
  listDevices = async () => [];
  chooseDevice = async () => {};
  connect = (host: ConnectionHost) => new FakeConnection(this.#device, host);

  close() {
    this.isCapturing = false;
  }

  #change(change: Partial<CaptureState>, source: CaptureProblem["source"] | undefined) {
    const { problem } = this.#device;
    const fails = problem !== undefined && problem.source === source;
    this.isCapturing ||= source !== undefined && !fails;
    this.state.set({ ...this.state.get(), ...(fails ? { problem } : change) });
  }
}

class FakeConnection implements CallConnection {
  readonly stream = undefined;
  readonly isSpeaking = false;
  readonly device: FakeCallDevice;
  readonly host: ConnectionHost;
  partner: FakeConnection | undefined;
  sdp = "";
  remote: ConnectionPlan["remote"];
  #round = -1;
  #address = -1;

  constructor(device: FakeCallDevice, host: ConnectionHost) {
    this.device = device;
    this.host = host;
    device.network.connections.add(this);
  }

  /** Whether its candidates still lead to it. */
  get isUsable() {
    return this.device.isReachable && this.#address === this.device.address;
  }

  follow({ round, remote }: ConnectionPlan) {
    if (round === this.#round && remote === this.remote) return;
    this.remote = remote;
    if (round > this.#round) {
      this.#round = round;
      this.#address = this.device.address;
      this.sdp = `description ${this.device.network.count++}`;
      void this.host.settings(round).then((settings) => this.device.settings.push(settings));
      this.host.onDescribed(round, this.sdp);
      this.host.onCandidate(round, candidate);
    }
    this.device.network.connect(this);
  }

  send(bytes: Uint8Array) {
    const { partner } = this;
    if (partner !== undefined) queueMicrotask(() => partner.host.onMessage(bytes));
  }

  disconnect() {
    for (const each of this.partner ? [this.partner, this] : []) {
      each.partner = undefined;
      each.host.onConnected(false);
    }
  }

  close() {
    this.disconnect();
    this.device.network.connections.delete(this);
  }
}
