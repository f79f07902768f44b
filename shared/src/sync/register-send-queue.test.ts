import { expect, it } from "vitest";
import type { StoredRegister } from "../log/store.ts";
import { RegisterSendQueue } from "./register-send-queue.ts";

it("sends small queued values, such as a snapshot's announcement, before large receipts", () => {
  const sizes = [...Array.from({ length: 10 }, () => 65_536), 300];
  const all = sizes.map(
    (size, at) =>
      ({ replica: "a", name: `${at}`, bytes: new Uint8Array(size) }) as never as StoredRegister,
  );
  const sent: number[] = [];
  const waits: (() => void)[] = [];
  const queue = new RegisterSendQueue({
    send: ({ name }) => sent.push(Number(name)),
    newest: (_, name) => all[Number(name)],
    whenRead(done) {
      waits.push(done);
      return () => {};
    },
  });
  for (const each of all) queue.offer(each);
  for (const done of waits) done();
  expect(sent).toEqual([0, 1, 2, 3, 10, 4, 5, 6, 7, 8, 9]);
});
