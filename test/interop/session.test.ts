import { expect, test } from "vitest";
import { concat, list, Reader, varint, zeros } from "./client/bytes.ts";
import { publicKey } from "./client/crypto.ts";
import { Frame } from "./client/frames.ts";
import { Log } from "./client/log.ts";
import { Session } from "./client/session.ts";

// A relay's list follows an equal digest if it stores an entry before the client's digest arrives.
test.each([
  ["an equal digest", zeros(16)],
  ["a different digest", Buffer.alloc(16, 1)],
])(
  "the independently written client sends its list of logs exactly once per sync round, after the relay sends %s",
  (_name, digest) => {
    const [tag, seed] = [zeros(16), zeros(32)];
    const replica = { tag, seed, own: new Log(tag, publicKey(seed)), logs: new Map<string, Log>() };
    const sent: number[] = [];
    const session = new Session(replica, 0, (type) => sent.push(type));
    const row = concat(Buffer.alloc(16, 2), varint(1), varint(1), Buffer.alloc(32, 1));

    for (const comparison of [1, 2]) {
      session.receive(Frame.digest, new Reader(concat(varint(0), digest, zeros(16))));
      session.receive(Frame.heads, new Reader(concat(varint(0), zeros(16), list([row]))));

      expect(sent.filter((type) => type === Frame.heads)).toHaveLength(comparison);
      expect(session.isInSync).toBe(false);
    }
  },
);
