/**
 * Adds the standard globals that the SDK needs to Node versions before 24.5. The `skein` command
 * switches to Node 24 instead, which a library cannot do. Delete this folder with Node 22 support.
 */
import { KeyObject } from "node:crypto";
import { createRequire } from "node:module";
import { isSupported } from "../launch.mjs";
import { Locks } from "./locks.ts";

const require = createRequire(import.meta.url);

function provide(target: object, name: string, make: () => unknown): void {
  if (name in target) return;
  Object.defineProperty(target, name, { value: make(), writable: true, configurable: true });
}

if (!isSupported(process.version)) {
  require("core-js/es/array/from-async");
  require("core-js/es/array-buffer/transfer");
  require("core-js/es/iterator");
  require("core-js/es/map/group-by");
  require("core-js/es/object/group-by");
  require("core-js/es/promise/with-resolvers");
  require("core-js/es/set");
  provide(
    URL,
    "parse",
    () => (text: string, base?: string) => (URL.canParse(text, base) ? new URL(text, base) : null),
  );
  provide(globalThis, "navigator", () => ({}));
  provide(navigator, "locks", () => new Locks());
  provide(globalThis, "WebSocket", webSocket);
  const template = await crypto.subtle.generateKey({ name: "HMAC", hash: "SHA-256" }, true, [
    "sign",
  ]);
  provide(KeyObject.prototype, "toCryptoKey", () => toCryptoKey(template));
}

function webSocket(): typeof WebSocket {
  return class extends (require("ws") as typeof WebSocket) {
    constructor(url: string | URL, protocols?: string | string[]) {
      super(url, protocols);
      // Unlike the standard class, ws throws errors that have no listener.
      this.addEventListener("error", () => {});
    }
  };
}

/**
 * Before 22.10 there is no synchronous key import, so this uses the hook with which `structuredClone`
 * rebuilds a key. The hook is internal, but those versions no longer change.
 */
function toCryptoKey(template: CryptoKey): unknown {
  const hook = Object.getOwnPropertySymbols(Object.getPrototypeOf(template)).find(
    ({ description }) => description === "messaging_clone_symbol",
  );
  return function (this: KeyObject, name: string, extractable: boolean, usages: string[]) {
    if (hook === undefined) throw new Error("Stored keys cannot be read here. Use Node 24.");
    const data = { keyObject: this, algorithm: { name }, extractable, usages };
    const value = () => ({ data, deserializeInfo: "internal/crypto/keys:InternalCryptoKey" });
    return structuredClone(Object.defineProperty(template, hook, { value, configurable: true }));
  };
}
