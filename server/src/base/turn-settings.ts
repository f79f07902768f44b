/** The settings for the TURN server that forwards calls between devices that cannot connect directly. */
import { isIPv6 } from "node:net";
import { InvalidSetting, parseDuration, parseToken } from "./setting-values.ts";

export interface TurnConfig {
  /** `turn:` and `turns:` URLs that browsers accept. */
  readonly urls: readonly string[];
  /** Shared with the TURN server, which verifies credentials with it. */
  readonly secret: string;
  readonly lifetimeMs: number;
}

export interface TurnAddress {
  readonly host: string;
  readonly port: number;
  readonly transport: "udp" | "tcp" | "tls";
}

/** A browser makes one allocation per URL for each connection, which counts towards the quotas. */
const urlsMax = 8;

const urlPattern =
  /^(turns?):(?:([\w-]+(?:\.[\w-]+)*)|\[([\da-f:.]+)\])(?::(\d{1,5}))?(?:\?transport=(udp|tcp))?$/;

/** Parses a lower-case URL (RFC 7065). Undefined if a browser could not use it. */
export function turnAddressOf(url: string): TurnAddress | undefined {
  const [, scheme, name, ipv6 = "", digits, transport] = urlPattern.exec(url) ?? [];
  if (name === undefined && !isIPv6(ipv6)) return undefined;
  const isSecure = scheme === "turns";
  const port = Number(digits ?? (isSecure ? 5_349 : 3_478));
  if (port < 1 || port > 65_535 || (isSecure && transport === "udp")) return undefined;
  const plain = transport === "tcp" ? "tcp" : "udp";
  return { host: name ?? ipv6, port, transport: isSecure ? "tls" : plain };
}

/** The ports below 1024 that libwebrtc accepts. */
const lowPortsAllowed: ReadonlySet<number> = new Set([53, 80, 443]);

export function portProblem({
  port,
}: TurnAddress): { readonly message: string; readonly fix: string } | undefined {
  if (port >= 1_024 || lowPortsAllowed.has(port)) return undefined;
  const message = `Chrome and Edge never use a TURN server on port ${port}.`;
  return { message, fix: "Use port 443, or one from 1024." };
}

/** Other browsers can use these URLs, so they do not stop the relay. */
export const turnWarnings = ({ urls }: TurnConfig): string[] =>
  urls.flatMap((url) => {
    const address = turnAddressOf(url);
    const problem = address && portProblem(address);
    return problem ? `SKEIN_TURN contains ${url}. ${problem.message} ${problem.fix}` : [];
  });

function parseTurnUrls(text: string): readonly string[] | InvalidSetting {
  const urls = [...new Set(text.toLowerCase().match(/[^\s,]+/g))];
  const invalid = urls.find((url) => turnAddressOf(url) === undefined);
  if (invalid !== undefined) {
    return new InvalidSetting(
      `contains ${invalid}, which is not turn:HOST or turns:HOST with an optional :PORT and ?transport=tcp`,
    );
  }
  if (urls.length > urlsMax) return new InvalidSetting(`lists more than ${urlsMax} URLs`);
  return urls.length === 0 ? new InvalidSetting("contains no URL") : urls;
}

export const turnSettings = {
  turnUrls: {
    name: "SKEIN_TURN",
    standard: "none",
    what: "TURN URLs for calls across networks, separated by commas. Needs SKEIN_TURN_SECRET.",
    example: "turn:turn.example,turn:turn.example?transport=tcp",
    unset: [] as readonly string[],
    parse: parseTurnUrls,
  },
  turnSecret: {
    name: "SKEIN_TURN_SECRET",
    standard: "none",
    what: "The TURN server's static-auth-secret.",
    example: "$(openssl rand -hex 32)",
    unset: "",
    secret: true,
    parse: parseToken,
  },
  // coturn checks the expiry only when it allocates, so this does not limit the length of a call.
  turnSeconds: {
    name: "SKEIN_TURN_SECONDS",
    standard: "3600",
    what: "Seconds for which a TURN credential can open connections. Calls can last longer.",
    example: "600",
    unset: 3_600 as number,
    parse: (text: string): number | InvalidSetting => parseDuration(text, "seconds", 1, 86_400),
  },
} as const;

/** Undefined if TURN is off. Adds to `problems` if only one of the URLs and the secret is set. */
export function turnConfig(
  urls: readonly string[],
  secret: string,
  lifetimeSeconds: number,
  problems: string[],
): TurnConfig | undefined {
  const hasUrls = urls.length > 0;
  if (hasUrls && secret !== "") return { urls, secret, lifetimeMs: lifetimeSeconds * 1_000 };
  // An invalid value has already been reported.
  const isReported = problems.some((problem) => /^SKEIN_TURN(_SECRET)?\b/.test(problem));
  if (isReported || (!hasUrls && secret === "")) return undefined;
  const { turnUrls, turnSecret } = turnSettings;
  const [given, { name, example }] = hasUrls ? [turnUrls, turnSecret] : [turnSecret, turnUrls];
  problems.push(`${given.name} needs ${name}. For example ${name}=${example}`);
  return undefined;
}
