/** Builds the TLS options for Redis, including the names that its certificate may be for. */
import { isIP } from "node:net";
import { checkServerIdentity, type ConnectionOptions } from "node:tls";

const withoutBrackets = (host: string): string => host.replace(/^\[|\]$/g, "");
const isName = (host: string): boolean => isIP(withoutBrackets(host)) === 0;

/**
 * A cluster node at an IP address may also present a certificate for a configured host name. Azure's
 * nodes announce IP addresses and share the certificate of their endpoint.
 */
export function tlsOptions(
  host: string,
  configuredHosts: readonly string[] = [],
): Pick<ConnectionOptions, "servername" | "checkServerIdentity"> {
  // Node sends SNI only when given a server name, and an IP address is not a valid one.
  if (isName(host)) return { servername: host };
  const names = configuredHosts.filter(isName);
  const [servername] = names;
  if (servername === undefined) return {};
  return {
    servername,
    checkServerIdentity: (_, certificate) =>
      names.some((name) => checkServerIdentity(name, certificate) === undefined)
        ? undefined
        : checkServerIdentity(withoutBrackets(host), certificate),
  };
}
