/** A push service on loopback. It verifies VAPID (RFC 8292) and decrypts (RFC 8291) without the relay's library. */
import assert from "node:assert/strict";
import { createDecipheriv, createECDH, hkdfSync, randomBytes, verify } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingHttpHeaders } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import type { WebPushSubscription } from "@skein/shared/protocol/push.ts";

export interface ReceivedPush {
  readonly path: string;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
  readonly atMs: number;
}

export class PushService implements Disposable {
  readonly requests: ReceivedPush[] = [];
  /** The responses to the next requests. Later requests get 201. */
  readonly replies: [status: number, headers?: Record<string, string>][] = [];
  readonly #pair = createECDH("prime256v1");
  readonly #publicKey = this.#pair.generateKeys();
  readonly #auth = randomBytes(16);
  readonly #server = createServer((request, response) => {
    void buffer(request).then(
      (body) => {
        this.requests.push({
          path: request.url ?? "",
          headers: request.headers,
          body,
          atMs: Date.now(),
        });
        response.writeHead(...(this.replies.shift() ?? [201])).end();
      },
      () => {},
    );
  });

  static async start(): Promise<PushService> {
    const service = new PushService();
    await once(service.#server.listen(0, "127.0.0.1"), "listening");
    return service;
  }

  get origin(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  subscription(name: string): WebPushSubscription {
    const keys = {
      p256dh: this.#publicKey.toString("base64url"),
      auth: this.#auth.toString("base64url"),
    };
    return { endpoint: `${this.origin}/${name}`, keys };
  }

  /** The payload of request `index`. Throws unless it is valid and signed with `vapidKey`. */
  open(index: number, vapidKey: string): Buffer {
    const { headers, body } = this.requests.at(index) ?? assert.fail("no such request");
    assert.equal(headers["content-encoding"], "aes128gcm");
    assert(Number(headers["ttl"]) > 0 && body.length <= 4_096);
    this.#verify(headers.authorization ?? "", vapidKey);
    return this.#decrypt(body);
  }

  [Symbol.dispose](): void {
    this.#server.close().closeAllConnections();
  }

  #verify(authorization: string, vapidKey: string): void {
    const [, header = "", claims = "", signature = "", shownKey] =
      /^vapid t=([\w-]+)\.([\w-]+)\.([\w-]+), ?k=([\w-]+)$/.exec(authorization) ?? [];
    assert.equal(shownKey, vapidKey);
    const bytes = (text: string) => Buffer.from(text, "base64url");
    const json = (text: string) => JSON.parse(bytes(text).toString()) as Record<string, unknown>;
    const coordinate = (at: number) => bytes(vapidKey).toString("base64url", at, at + 32);
    const key = { kty: "EC", crv: "P-256", x: coordinate(1), y: coordinate(33) };
    assert.equal(json(header)["alg"], "ES256");
    assert(
      verify(
        "sha256",
        Buffer.from(`${header}.${claims}`),
        { key, format: "jwk", dsaEncoding: "ieee-p1363" },
        bytes(signature),
      ),
    );
    const { aud, exp, sub } = json(claims);
    const secondsLeft = Number(exp) - Date.now() / 1_000;
    assert.equal(aud, this.origin);
    assert(secondsLeft > 0 && secondsLeft <= 86_400);
    assert.match(String(sub), /^(mailto|https):/);
  }

  #decrypt(body: Buffer): Buffer {
    assert.equal(body[20], 65);
    const [salt, sender, record] = [body.subarray(0, 16), body.subarray(21, 86), body.subarray(86)];
    assert(body.readUInt32BE(16) >= record.length);
    const info = Buffer.concat([Buffer.from("WebPush: info\0"), this.#publicKey, sender]);
    const secret = Buffer.from(
      hkdfSync("sha256", this.#pair.computeSecret(sender), this.#auth, info, 32),
    );
    const derive = (name: string, length: number) =>
      Buffer.from(hkdfSync("sha256", secret, salt, `Content-Encoding: ${name}\0`, length));
    const cipher = createDecipheriv("aes-128-gcm", derive("aes128gcm", 16), derive("nonce", 12));
    cipher.setAuthTag(record.subarray(-16));
    const padded = Buffer.concat([cipher.update(record.subarray(0, -16)), cipher.final()]);
    const end = padded.findLastIndex((byte) => byte !== 0);
    assert.equal(padded[end], 2);
    return padded.subarray(0, end);
  }
}
