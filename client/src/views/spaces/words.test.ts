import { describe, expect, it } from "vitest";
import type { ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Trouble } from "../../engine/api/trouble.ts";
import type { InviteRefusal } from "../../engine/api/invites.ts";
import { refusalWords } from "../../engine/api/refusal-text.ts";
import { storageCaution, troubleWords } from "../../runtime/api/problem-text.ts";

const space = "00" as SpaceTag;
const replica = "00" as ReplicaId;
const hole = { kind: "damaged", atMs: 0, space, replica } as const;
const troubles: Trouble[] = [
  { kind: "storage full", atMs: 0 },
  { kind: "storage failed", atMs: 0, detail: "UnknownError" },
  { kind: "storage evicted", atMs: 0 },
  { kind: "update needed", atMs: 0 },
  { kind: "update ready", atMs: 0, reload: () => {} },
  { kind: "access ended", atMs: 0, space, code: 4403, detail: "" },
  { kind: "access ended", atMs: 0, space, code: 4401, detail: "", why: "removed", by: "Ana" },
  { kind: "access ended", atMs: 0, space, code: 4401, detail: "", why: "new keys" },
  { kind: "token needed", atMs: 0, space, relay: "relay.example" },
  { kind: "fork", atMs: 0, space, replica, author: undefined, healed: false },
  { kind: "fork", atMs: 0, space, replica, author: "Ben", healed: true },
  { kind: "note damaged", atMs: 0, detail: "the check value differs" },
  { ...hole, changes: 12, author: "Ben", shown: true, sent: true },
  { kind: "not opened", atMs: 0, space, detail: "its key is spoilt" },
  { kind: "signed out", atMs: 0 },
  { kind: "not loaded", atMs: 0 },
  { kind: "app outdated", atMs: 0, space, relay: "relay.example" },
  { kind: "relay outdated", atMs: 0, space, relay: "relay.example" },
];

describe("a problem message", () => {
  it("is specific to each kind of problem, and says what to do", () => {
    const titles = troubles.map((trouble) => {
      const { title, advice } = troubleWords(trouble, "Garden");
      expect(advice).toMatch(/\.$/);
      return title;
    });
    expect(new Set(titles).size).toBe(troubles.length);
  });

  it("names the affected space", () => {
    expect(troubleWords(troubles[5]!, "Garden").title).toBe("You can no longer sync “Garden”");
    expect(troubleWords(troubles[5]!, undefined).title).toBe("You can no longer sync a space");
    expect(troubleWords(troubles[6]!, "Garden").title).toBe("Ana removed you from “Garden”");
    const inside = troubleWords(troubles[6]!, "Garden", true);
    expect(inside.title).toBe("Ana removed you from a conversation in “Garden”");
    expect(inside.advice).toContain("and export them");
    expect(troubleWords(troubles[7]!, undefined).title).toMatch(/^A space has new keys/);
  });
});

describe("the warning that a device's log has split into two conflicting versions", () => {
  it("is mild if changes from both versions were kept, and otherwise is serious and tells the user to copy their changes over", () => {
    const words = (author: string | undefined, healed: boolean) =>
      troubleWords({ kind: "fork", atMs: 0, space, replica, author, healed }, "Garden");
    expect(words(undefined, true)).toMatchObject({ weight: "calm" });
    expect(words(undefined, true).advice).toMatch(/kept and synced/);
    expect(words(undefined, false)).toMatchObject({ weight: "serious" });
    expect(words(undefined, false).advice).toMatch(/copy over/);
    expect(words("Ben", true).advice).toMatch(/You see changes from both/);
    expect(words("Ben", false).advice).toMatch(/You see changes from only one/);
  });
});

describe("the warning about corrupted entries", () => {
  it("gives their author, their number, and whether they are lost", () => {
    const words = (trouble: Partial<Extract<Trouble, { kind: "damaged" }>>) =>
      troubleWords(
        { ...hole, changes: 1, author: undefined, shown: true, sent: true, ...trouble },
        "Garden",
      );
    expect(words({}).advice).toMatch(
      /^1 change made here can no longer be read .*will be restored/,
    );
    expect(words({}).weight).toBe("calm");
    const bens = words({ author: "Ben", changes: 12, shown: false });
    expect(bens.advice).toMatch(/^12 changes by Ben .*not shown/);
    expect(bens.weight).toBe("serious");
    expect(words({ sent: false }).advice).toMatch(/cannot be recovered/);
    expect(words({ sent: false }).weight).toBe("serious");
  });
});

describe("the error for a rejected invite link", () => {
  it("has an explanation for every rejection reason", () => {
    const reasons: InviteRefusal["reason"][] = [
      "not a link",
      "damaged",
      "unknown or revoked",
      "expired or used up",
      "relay unreachable",
      "other host unreachable",
      "too fast",
      "removed",
      "relay outdated",
      "older version",
      "newer version",
    ];
    const titles = reasons.map(
      (reason) => refusalWords({ kind: "refusal", reason, detail: "" }).title,
    );
    expect(new Set(titles).size).toBe(reasons.length);
  });

  it("names the other host that the link points to", () => {
    const reason = "other host unreachable";
    const { title } = refusalWords({ kind: "refusal", reason, detail: "skein.example" });
    expect(title).toBe("This link leads to skein.example, which this page cannot reach");
  });
});

describe("the storage warning", () => {
  it("says that the browser may erase the data, or that the window is private, and is absent for persistent storage", () => {
    expect(storageCaution({ isPrivate: true, persistent: false })).toMatch(/^Private window/);
    expect(storageCaution({ isPrivate: false, persistent: false })).toMatch(/may erase/);
    expect(storageCaution({ isPrivate: false, persistent: true })).toBeUndefined();
  });
});
