/** The actions of a measured device, which a Node process and a page both implement. */
import type { KvWork } from "../../support/kv-work.ts";

export interface DeviceActions {
  /** Creates a space, and returns an invite link. */
  create(relay: string): Promise<string>;
  /** Joins a space and follows its channel. */
  join(link: string): Promise<void>;
  /** Sends messages one at a time, waiting until each is sent. */
  send(count: number): Promise<void>;
  /** Waits until this many messages have arrived in total. */
  untilReceived(count: number): Promise<void>;
  /** Encrypts, hashes, signs and durably commits rows one at a time, without Skein. */
  floor(count: number): Promise<void>;
  work(): Promise<KvWork>;
}

export interface MeasuredDevice extends DeviceActions {
  /** User and system time of all its threads and processes. */
  cpuMs(): Promise<number>;
  /** The heap and array buffers, after garbage collection. */
  memoryBytes(): Promise<number>;
}

export interface SdkDevice extends MeasuredDevice {
  /** Commits the messages together, ten to a log entry. */
  sendAtOnce(count: number): Promise<void>;
}

/** 65 characters. */
export const messageText = (number: number): string =>
  `${String(number).padStart(6, "0")} Shall we meet at the station at ten, or is that too early?`;

/** The floor's cryptography, through WebCrypto as on a device. */
export async function floorEncryptor(): Promise<(text: string) => Promise<Uint8Array>> {
  const { subtle } = crypto;
  const key = await subtle.generateKey({ name: "AES-GCM", length: 256 }, false, ["encrypt"]);
  const { privateKey } = await subtle.generateKey("Ed25519", false, ["sign"]);
  const encoder = new TextEncoder();
  return async (text) => {
    const iv = crypto.getRandomValues(new Uint8Array(12));
    const body = await subtle.encrypt({ name: "AES-GCM", iv }, key, encoder.encode(text));
    const hash = await subtle.digest("SHA-256", body);
    const signature = await subtle.sign("Ed25519", privateKey, hash);
    return Uint8Array.of(...iv, ...new Uint8Array(body), ...new Uint8Array(signature));
  };
}
