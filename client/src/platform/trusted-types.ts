/**
 * The app's only Trusted Types policy (`trusted-types skein`). It allows same-origin script URLs
 * for workers and the service worker, and nothing else. The app never creates HTML from strings.
 */

interface Policy {
  createScriptURL(url: string): unknown;
}

interface PolicyFactory {
  createPolicy(name: string, rules: { createScriptURL(url: string): string }): Policy;
}

function ownScript(url: string): string {
  const address = new URL(url, location.href);
  if (address.origin !== location.origin || !address.pathname.endsWith(".js")) {
    throw new TypeError(`${address.pathname} is not one of the app's scripts`);
  }
  return address.href;
}

const { trustedTypes } = globalThis as { readonly trustedTypes?: PolicyFactory };
const policy: Policy = trustedTypes?.createPolicy("skein", { createScriptURL: ownScript }) ?? {
  createScriptURL: ownScript,
};

/** Wraps a same-origin script URL for `Worker` and `register`. */
export function scriptUrl(url: string): string {
  // The result is a TrustedScriptURL. The DOM typings lack that type and expect a string.
  return policy.createScriptURL(url) as string;
}
