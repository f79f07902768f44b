import { describe, expect, it, vi } from "vitest";
import type { OrderKey } from "@skein/shared/crdt/order-key.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { Cell } from "../../platform/observable.ts";
import { type Settings, UnreadFlags } from "./unread-flags.ts";

const space = "0123456789abcdef0123456789abcdef" as SpaceTag;
const channel = "00000000000000c1" as DocumentId;
const message = `0000000000001f${"ab".repeat(16)}0000000000000c00` as OrderKey;

function open() {
  const kept = new Cell<string | undefined>(undefined);
  const setSetting = vi.fn<Settings["setSetting"]>(async (_key, value) =>
    kept.set(value || undefined),
  );
  const onChange = vi.fn<() => void>();
  const flags = new UnreadFlags({ setting: () => kept, setSetting }, space, onChange);
  return { kept, setSetting, onChange, flags };
}

describe("the “Mark as unread” flag of a message", () => {
  it("is saved under the expected setting name and value, and can be cleared", async () => {
    const { setSetting, onChange, flags } = open();
    expect(flags.of(channel)).toBeUndefined();
    await flags.set(channel, message);
    expect(flags.of(channel)).toBe(message);
    await flags.set(channel, undefined);
    expect(flags.of(channel)).toBeUndefined();
    const key = "unread/0123456789abcdef0123456789abcdef/00000000000000c1";
    const value = "1 0000000000001fabababababababababababababababab0000000000000c00";
    expect(setSetting.mock.calls).toEqual([
      [key, value],
      [key, ""],
    ]);
    expect(onChange).toHaveBeenCalledTimes(2);
  });

  it("is ignored if it has another format version", () => {
    const { kept, flags } = open();
    kept.set(`2 ${message}`);
    expect(flags.of(channel)).toBeUndefined();
  });
});

describe("the list of replies that were read in a thread", () => {
  const key = "read-ahead/0123456789abcdef0123456789abcdef/00000000000000c1";
  /** A value of version 1, as devices have stored it. Never change it. */
  const stored =
    "1 31@abababababababababababababababab:12:0 40@cdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcd:3:1";
  const names = [`31@${"ab".repeat(16)}:12:0`, `40@${"cd".repeat(16)}:3:1`];

  it("is saved under the expected setting name and value, and can be cleared", async () => {
    const { setSetting, flags } = open();
    await flags.setReadAhead(channel, names);
    await flags.setReadAhead(channel, []);
    expect(setSetting.mock.calls).toEqual([
      [key, stored],
      [key, ""],
    ]);
  });

  it("is read from version 1, and ignored in another version", () => {
    const { kept, flags } = open();
    kept.set(stored);
    expect(flags.readAhead(channel)).toEqual(names);
    kept.set(stored.replace("1", "2"));
    expect(flags.readAhead(channel)).toEqual([]);
  });
});
