import { networkInterfaces } from "node:os";
import { describe, expect, test } from "vitest";
import { Origins, type OriginsOptions } from "./origins.ts";

const now = 1_000;
const by = (host: string | undefined, encrypted = false) => ({ host, encrypted });
const own = (options: Partial<OriginsOptions> = {}) =>
  new Origins({ listed: undefined, host: "127.0.0.1", port: 8787, encrypted: false, ...options });

describe("without configured origins", () => {
  test("a relay on the loopback interface accepts only loopback host names", () => {
    const origins = own();
    expect(origins.reachedAt(by("localhost:8787"), now)).toBe("http://localhost:8787");
    expect(origins.reachedAt(by("LOCALHOST:8787"), now)).toBe("http://localhost:8787");
    expect(origins.reachedAt(by("127.0.0.1:8787"), now)).toBe("http://127.0.0.1:8787");
    expect(origins.reachedAt(by("[::1]:8787"), now)).toBe("http://[::1]:8787");
    for (const host of ["localhost", "localhost:8788", "evil.example:8787", "", undefined]) {
      expect(origins.reachedAt(by(host), now)).toBeUndefined();
    }
  });

  test("a relay on all interfaces accepts each of the machine's addresses as its host", () => {
    const origins = own({ host: "0.0.0.0" });
    const rows = Object.values(networkInterfaces()).flatMap((each) => each ?? []);
    const v4 = rows.filter(({ family }) => family === "IPv4");
    expect(v4.length).toBeGreaterThan(0);
    for (const { address } of v4) {
      expect(origins.reachedAt(by(`${address}:8787`), now)).toBe(`http://${address}:8787`);
    }
    expect(origins.reachedAt(by("localhost:8787"), now)).toBe("http://localhost:8787");
    expect(origins.reachedAt(by("evil.example:8787"), now)).toBeUndefined();
  });

  test("a relay bound to one address accepts that address as its host", () => {
    const origins = own({ host: "192.0.2.7" });
    expect(origins.all(now)).toEqual(["http://192.0.2.7:8787"]);
    expect(own({ host: "2001:db8::1" }).all(now)).toEqual(["http://[2001:db8::1]:8787"]);
  });

  test("the scheme's default port is omitted, as in browsers", () => {
    const origins = own({ port: 443, encrypted: true });
    expect(origins.reachedAt(by("localhost"), now)).toBe("https://localhost");
  });
});

test("configured origins replace the defaults", () => {
  const origins = own({ listed: ["https://skein.example", "https://app.example"] });
  expect(origins.reachedAt(by("skein.example"), now)).toBe("https://skein.example");
  expect(origins.reachedAt(by("localhost:8787"), now)).toBeUndefined();
  expect(origins.admits("https://app.example", now)).toBe(true);
  expect(origins.admits("http://localhost:8787", now)).toBe(false);
});

test("the request's scheme is used when a host is listed with both http and https", () => {
  const both = ["http://skein.example:9", "https://skein.example:9"];
  expect(own({ listed: both }).reachedAt(by("skein.example:9"), now)).toBe(
    "http://skein.example:9",
  );
  expect(own({ listed: both }).reachedAt(by("skein.example:9", true), now)).toBe(
    "https://skein.example:9",
  );
});

test("rejects pages from other origins, but accepts non-browser clients", () => {
  const origins = own();
  expect(origins.admits("http://localhost:8787", now)).toBe(true);
  for (const origin of ["http://evil.example", "https://localhost:8787", "null", ""]) {
    expect(origins.admits(origin, now)).toBe(false);
  }
  expect(origins.admits(undefined, now)).toBe(true);
});

test("the relay displays its configured URL or bound address, and localhost when it listens on all interfaces", () => {
  expect(own().shown(now)).toBe("http://localhost:8787");
  expect(own({ host: "0.0.0.0" }).shown(now)).toBe("http://localhost:8787");
  expect(own({ host: "192.0.2.7" }).shown(now)).toBe("http://192.0.2.7:8787");
  expect(own({ listed: ["https://skein.example"] }).shown(now)).toBe("https://skein.example");
});
