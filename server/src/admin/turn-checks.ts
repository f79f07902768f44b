/** Uses a TURN server as a call would, and names the first step that fails. */
import { createSocket } from "node:dgram";
import type { SecureContext } from "node:tls";
import { newTurnOffer } from "../base/turn-credentials.ts";
import {
  portProblem,
  type TurnAddress,
  turnAddressOf,
  type TurnConfig,
} from "../base/turn-settings.ts";
import { addressOf } from "./stun-message.ts";
import { type Allocation, TurnClient, TurnRefusal } from "./turn-client.ts";

export interface TurnFinding {
  readonly url: string;
  readonly status: "ok" | "warning" | "failed";
  readonly message: string;
  readonly fix?: string;
}

export interface TurnCheckOptions {
  readonly now: () => number;
  /** The trusted certificates, for `turns:` URLs. */
  readonly secureContext?: SecureContext;
}

type Outcome = Omit<TurnFinding, "url">;

interface Session extends Allocation {
  readonly client: TurnClient;
}

type Allocate = (config: TurnConfig) => Promise<Session>;

const failed = (message: string, fix: string): Outcome => ({ status: "failed", message, fix });

/** More than any clock is ahead. */
const longLifetimeMs = 10 * 365 * 86_400_000;

/** Checks all URLs at once. */
export const checkTurn = (config: TurnConfig, options: TurnCheckOptions): Promise<TurnFinding[]> =>
  Promise.all(config.urls.map(async (url) => ({ url, ...(await checkUrl(url, config, options)) })));

async function checkUrl(
  url: string,
  config: TurnConfig,
  { now, secureContext }: TurnCheckOptions,
): Promise<Outcome> {
  const address = turnAddressOf(url);
  if (address === undefined) return failed("This is not a TURN URL.", "Correct SKEIN_TURN.");
  const problem = portProblem(address);
  if (problem !== undefined) return failed(problem.message, problem.fix);
  const clients: TurnClient[] = [];
  const allocate: Allocate = async (settings) => {
    const client = await TurnClient.connect(address, secureContext);
    clients.push(client);
    return { client, ...(await client.allocate(newTurnOffer(settings, now()))) };
  };
  try {
    return await checkServer(allocate, config);
  } catch (error) {
    return error instanceof TurnRefusal ? explainRefusal(error) : explainError(address, error);
  } finally {
    await Promise.all(clients.map((client) => client.close()));
  }
}

async function checkServer(allocate: Allocate, config: TurnConfig): Promise<Outcome> {
  const first = await unlessRefused(401, allocate(config));
  if (first === undefined) {
    // The server gives the same error for a wrong and an expired credential.
    const lasting = await unlessRefused(401, allocate({ ...config, lifetimeMs: longLifetimeMs }));
    return lasting === undefined
      ? failed(
          "The server rejects the secret.",
          "Turn on use-auth-secret, set static-auth-secret to SKEIN_TURN_SECRET, and restart coturn.",
        )
      : failed(
          `The secret is right, but new credentials have already expired: the server's clock is over ${config.lifetimeMs / 1_000} seconds ahead of this machine's.`,
          "Synchronize the clocks of the TURN server and the relay.",
        );
  }
  if (!first.isAuthenticated) {
    return failed(
      "The server asks for no credential, so anyone can use it.",
      "Start coturn with Skein's turnserver.conf, and check that it can read the file.",
    );
  }
  return (await checkForwarding(first, await allocate(config))) ?? checkRelayPort(first);
}

/** The path between two devices that both use the server. Undefined if it works. */
async function checkForwarding(from: Session, to: Session): Promise<Outcome | undefined> {
  const address = addressOf(to.relayed);
  const behindNat = "Behind NAT, set external-ip=PUBLIC/PRIVATE.";
  const permits = Promise.all([from.client.permit(to.relayed), to.client.permit(from.relayed)]);
  if ((await unlessRefused(403, permits)) === undefined) {
    return failed(
      `The server refuses to forward to its own address, ${address}.`,
      `${behindNat} If all users can reach that address, set allowed-peer-ip=${address}.`,
    );
  }
  if (await to.client.receives((data) => from.client.send(to.relayed, data))) return undefined;
  return failed(
    `Data between two allocations on ${address} is lost.`,
    `Let the server reach its own UDP ports from min-port to max-port. ${behindNat}`,
  );
}

/** The path from a device that does not use the server. Only this one crosses the firewall. */
async function checkRelayPort({ client, relayed, mapped }: Session): Promise<Outcome> {
  const [address, own] = [addressOf(relayed), addressOf(mapped)];
  const unchecked = (reason: string): Outcome => ({
    status: "warning",
    message: `The server forwards data, but its relay ports were not checked: ${reason}.`,
    fix: "Run this command on another network too.",
  });
  if (own === address) return unchecked("this machine has the server's address");
  if (mapped.ip.length !== relayed.ip.length) return unchecked("this machine reached it over IPv6");
  const permit = client.permit(mapped).then(() => true);
  if ((await unlessRefused(403, permit)) === undefined)
    return unchecked(`it denies this machine's address, ${own}, as a peer`);
  // A send that fails shows as data that does not arrive.
  const socket = createSocket(relayed.ip.length === 4 ? "udp4" : "udp6").on("error", () => {});
  const arrives = await client
    .receives((data) => socket.send(data, relayed.port, address))
    .finally(() => socket.close());
  return arrives
    ? {
        status: "ok",
        message: `The server forwards data, and its relay port ${relayed.port} is open.`,
      }
    : failed(
        `The relay ports are blocked: UDP from this machine to ${address} port ${relayed.port} does not arrive.`,
        "Open the UDP ports from min-port to max-port in the firewall, and check external-ip. Or this machine's network blocks UDP.",
      );
}

const unlessRefused = <T>(status: number, work: Promise<T>): Promise<T | undefined> =>
  work.catch((error: unknown) => {
    if (error instanceof TurnRefusal && error.status === status) return undefined;
    throw error;
  });

function explainRefusal({ status, message }: TurnRefusal): Outcome {
  const fixes: Readonly<Record<number, string>> = {
    486: "Raise total-quota or user-quota.",
    508: "Widen the range from min-port to max-port, and check relay-ip.",
  };
  return failed(`The server refused a request (${message}).`, fixes[status] ?? "See its log.");
}

function explainError({ host, port, transport }: TurnAddress, error: unknown): Outcome {
  const code = error instanceof Error && "code" in error ? String(error.code) : String(error);
  const place = `${transport === "udp" ? "UDP" : "TCP"} port ${port} of ${host}`;
  const listen = `Start coturn${transport === "tls" ? " with cert and pkey" : ""}, and check the port and the firewall.`;
  const known: readonly (readonly [pattern: RegExp, message: string, fix: string])[] = [
    [/ENOTFOUND|EAI_AGAIN/, `${host} does not resolve`, "Check its DNS record."],
    [
      /EXPIRED|NOT_YET_VALID/,
      "The certificate is not valid today",
      "Renew it, and restart coturn.",
    ],
    [/ALTNAME/, "The certificate is for another name", `Get one for ${host}.`],
    [
      /SELF_SIGNED|UNABLE_TO|CERT/,
      "The certificate is not trusted",
      "Set cert to the full chain (fullchain.pem). For a private authority, pass --ca FILE.",
    ],
    [/EPROTO|ERR_SSL/, "The TLS handshake failed", "Check the port, and coturn's cert and pkey."],
    [/EBADMSG/, `The service on ${place} is not a TURN server`, "Check the scheme and the port."],
    [/ECONNRESET|EPIPE/, `${place} closed the connection`, "Check the scheme and the port."],
  ];
  const [, message, fix] = known.find(([pattern]) => pattern.test(code)) ?? [
    undefined,
    `${place} is unreachable`,
    listen,
  ];
  return failed(`${message} (${code}).`, fix);
}
