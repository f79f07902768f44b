/** Stands in for `node:tls`, which cannot list (before 22.15) or set (22.19) the trusted roots. */
import { existsSync, readFileSync } from "node:fs";
import tls, { type SecureContext } from "node:tls";

export * from "node:tls";

const native: Partial<typeof tls> = tls;
const { createSecureContext } = tls;
/** Debian and Arch, Fedora, SUSE, Alpine. The key stores of macOS and Windows are out of reach. */
const systemBundles = [
  "/etc/ssl/certs/ca-certificates.crt",
  "/etc/pki/tls/certs/ca-bundle.crt",
  "/etc/ssl/ca-bundle.pem",
  "/etc/ssl/cert.pem",
];

function certificatesIn(file: string | undefined): string[] {
  try {
    const text = readFileSync(file ?? "", "utf8");
    return text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  } catch {
    // Node also continues without a file that it cannot read.
    return [];
  }
}

/** @public */
export const getCACertificates =
  native.getCACertificates ??
  ((kind: "default" | "system" = "default"): string[] =>
    kind === "system"
      ? certificatesIn(process.env["SSL_CERT_FILE"] ?? systemBundles.find(existsSync))
      : [...tls.rootCertificates, ...certificatesIn(process.env["NODE_EXTRA_CA_CERTS"])]);

/** @public `tls.connect` looks `createSecureContext` up for each connection. */
export const setDefaultCACertificates =
  native.setDefaultCACertificates ??
  ((ca: string[]): void => {
    // Parsing the roots blocks the thread, so connections without certificates of their own share it.
    let shared: SecureContext | undefined;
    tls.createSecureContext = (options = {}) =>
      options.ca || options.cert || options.key || options.pfx
        ? createSecureContext({ ...options, ca: options.ca ?? ca })
        : (shared ??= createSecureContext({ ca }));
  });
