import { expect, it } from "vitest";
import type { Message } from "@skein/shared/crdt/op/channel.ts";
import { keyOfId } from "@skein/shared/crdt/crdt.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { FirstUnread } from "./first-unread.ts";
import { Cell } from "../../platform/observable.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

const ben = "bb".repeat(16) as ReplicaId;
const message = (seq: number): Message => ({
  id: { replica: ben, seq, index: 0 },
  ...{ lamport: seq, timeMs: seq, text: "" },
});

it("the unread divider moves to a newly arrived message once all earlier messages have been read", () => {
  const read = new Map([[ben, 0]]);
  const core = {
    ...{ me: "ana", memberOf: () => "ben" },
    membership: new Cell({ members: new Map([["ana", { since: message(0) }]]), events: [] }),
    device: { platform: { page: { active: new Cell(false) } } },
  } as unknown as SpaceCore;
  const unread = new FirstUnread(core, "00" as DocumentId, {
    ...{ mark: () => read, flag: () => undefined, setFlag: async () => {} },
  });
  unread.came(message(1), true);
  unread.came(message(2), true);
  expect(unread.key.get()).toBe(keyOfId(message(1).id));
  read.set(ben, 2);
  unread.came(message(3), true);
  expect(unread.key.get()).toBe(keyOfId(message(3).id));
});
