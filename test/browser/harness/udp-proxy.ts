/**
 * Proxies all WebRTC traffic between local browsers, so that a test can interrupt it. Each page is
 * given proxy ports in place of its peer's real ports.
 */
import { createSocket, type Socket } from "node:dgram";
import { once } from "node:events";
import { networkInterfaces } from "node:os";
import type { BrowserContext } from "@playwright/test";

interface Exposed {
  readonly portFor: (port: number) => Promise<number>;
}

export class UdpProxy {
  readonly #fronts = new Map<number, Promise<Socket>>();
  /** The address to use for browsers that hide their own. */
  readonly #host: string;
  isCut = false;

  constructor() {
    const addresses = Object.values(networkInterfaces()).flatMap((all) => all ?? []);
    const own = addresses.find(({ family, internal }) => family === "IPv4" && !internal);
    if (own === undefined) throw new Error("this machine has no network");
    this.#host = own.address;
  }

  /** Call this before the context opens its first page. */
  async stand(context: BrowserContext): Promise<void> {
    await context.exposeBinding("portFor", async (_source, port: number) => {
      const front = await this.#front(port);
      return front.address().port;
    });
    await context.addInitScript((host) => {
      const { portFor } = globalThis as unknown as Exposed;
      const through = async (text: string): Promise<string> => {
        const lines = await Promise.all(
          text.split("\r\n").map(async (line) => {
            const parts = line.split(" ");
            if (!/^(?:a=)?candidate:/.test(line)) return line;
            parts[4] = host;
            parts[5] = String(await portFor(Number(parts[5])));
            return parts.join(" ");
          }),
        );
        return lines.join("\r\n");
      };
      const wrap = <T>(name: string, change: (value: T) => Promise<T>): void => {
        const plain = Reflect.get(RTCPeerConnection.prototype, name) as (value: T) => Promise<void>;
        Reflect.set(
          RTCPeerConnection.prototype,
          name,
          async function wrapped(this: unknown, value: T) {
            await Reflect.apply(plain, this, [await change(value)]);
          },
        );
      };
      wrap<RTCSessionDescriptionInit>("setRemoteDescription", async ({ type, sdp = "" }) => ({
        type,
        sdp: await through(sdp),
      }));
      wrap<RTCIceCandidateInit>("addIceCandidate", async ({ candidate = "" }) => ({
        candidate: await through(candidate),
        sdpMid: "0",
      }));
    }, this.#host);
  }

  async close(): Promise<void> {
    for (const front of this.#fronts.values()) (await front).close();
  }

  #front(port: number): Promise<Socket> {
    let front = this.#fronts.get(port);
    if (front === undefined) {
      front = this.#open(port);
      this.#fronts.set(port, front);
    }
    return front;
  }

  async #open(port: number): Promise<Socket> {
    const socket = createSocket("udp4");
    socket.on("message", (packet, from) => {
      if (this.isCut) return;
      // Forwards the packet from the proxy port that represents its sender.
      void this.#front(from.port).then((other) => other.send(packet, port, this.#host));
    });
    socket.on("error", () => {});
    socket.bind(0, this.#host);
    await once(socket, "listening");
    return socket;
  }
}
