/**
 * Converts between a browser's WebRTC session description (SDP, RFC 8866) and the few fields that
 * devices signal (shared/protocol/signal.ts). The rest of the SDP is constant.
 */
import { fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import {
  type Candidate,
  candidatesMax,
  type Description,
  isAddress,
} from "@skein/shared/protocol/signal.ts";

const typeOf = { host: "host", srflx: "reflexive", relay: "relayed" } as const;
const sdpTypeOf = { host: "host", reflexive: "srflx", relayed: "relay" } as const;

/** Parses a local description. Throws without ICE credentials and a SHA-256 DTLS fingerprint. */
export function readDescription(sdp: string): Description {
  const lines = sdp.split(/\r?\n/);
  const valueOf = (name: string): string => {
    const line = lines.find((each) => each.startsWith(`a=${name}:`));
    if (line === undefined) throw new Error(`the session description has no ${name}`);
    return line.slice(name.length + 3).trim();
  };
  const [algorithm, fingerprint = ""] = valueOf("fingerprint").split(" ");
  if (algorithm !== "sha-256")
    throw new Error(`the fingerprint uses ${algorithm} instead of sha-256`);
  const candidates = lines.flatMap((line) => readCandidate(line.replace(/^a=/, "")) ?? []);
  return {
    user: valueOf("ice-ufrag"),
    password: valueOf("ice-pwd"),
    fingerprint: fromHex(fingerprint.replaceAll(":", "").toLowerCase()),
    candidates: candidates.slice(0, candidatesMax),
  };
}

/** Returns undefined for TCP candidates, unknown types and lines that are not candidates. */
export function readCandidate(line: string): Candidate | undefined {
  const match =
    /^candidate:\S+ 1 (\S+) (\d+) (\S+) (\d+) typ (host|srflx|relay)\b/.exec(line) ?? undefined;
  if (match === undefined) return undefined;
  const [, protocol = "", priority, address = "", port, sdpType] = match;
  const where = address.toLowerCase();
  if (protocol.toLowerCase() !== "udp" || !isAddress(where) || Number(port) === 0) return undefined;
  const type = typeOf[sdpType as keyof typeof typeOf];
  return { type, priority: Number(priority), address: where, port: Number(port) };
}

export function writeCandidate({ type, priority, address, port }: Candidate): string {
  // Browsers require a related address. The real one is private, so use a placeholder.
  const related = type === "host" ? "" : " raddr 0.0.0.0 rport 9";
  const foundation = `${sdpTypeOf[type].length}${address.length}`;
  return `candidate:${foundation} 1 udp ${priority} ${address} ${port} typ ${sdpTypeOf[type]}${related}`;
}

export function writeDescription(kind: "offer" | "answer", description: Description): string {
  const { user, password, fingerprint, candidates } = description;
  const pairs = toHex(fingerprint).toUpperCase().match(/../g) ?? [];
  return [
    "v=0",
    "o=- 1 1 IN IP4 0.0.0.0",
    "s=-",
    "t=0 0",
    "a=group:BUNDLE 0",
    "m=application 9 UDP/DTLS/SCTP webrtc-datachannel",
    "c=IN IP4 0.0.0.0",
    `a=ice-ufrag:${user}`,
    `a=ice-pwd:${password}`,
    "a=ice-options:trickle",
    `a=fingerprint:sha-256 ${pairs.join(":")}`,
    `a=setup:${kind === "offer" ? "actpass" : "active"}`,
    "a=mid:0",
    "a=sctp-port:5000",
    "a=max-message-size:262144",
    ...candidates.map((candidate) => `a=${writeCandidate(candidate)}`),
    "",
  ].join("\r\n");
}

/** Removes the addresses to connect to from a call's description. They are signalled and checked separately. */
export const withoutAddresses = (sdp: string): string =>
  sdp
    .split(/\r\n|\r|\n/)
    .filter((line) => !/^\s*a=(?:candidate|remote-candidates|end-of-candidates|rtcp:)/i.test(line))
    .map((line) => (/^\s*c=/i.test(line) ? "c=IN IP4 0.0.0.0" : line))
    .join("\r\n");

/** Firefox keeps the feedback lines of codecs that were left out, and Chromium refuses such an offer. */
export const withoutStrayFeedback = (sdp: string): string =>
  sdp.replaceAll(/^a=rtcp-fb:(\d+) .*\r\n/gmu, (line, codec: string) =>
    sdp.includes(`a=rtpmap:${codec} `) ? line : "",
  );
