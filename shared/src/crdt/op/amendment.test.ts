import { describe, expect, it } from "vitest";
import type { MemberId, ReplicaId } from "../../id/id.ts";
import type { Delivered, Stamp } from "../crdt.ts";
import { AmendedMessage, type Amendment, type Authors, pinnedIn } from "./amendment.ts";

const log = (name: string) => name.padEnd(32, "0") as ReplicaId;
const [phone, laptop, ben] = [log("a1"), log("a2"), log("b1")];
const [anaMember, benMember] = ["ana" as MemberId, "ben" as MemberId];
const authors: Authors = {
  memberOf: (replica) => ({ a: anaMember, b: benMember })[replica.charAt(0)],
  // A branch of a log has an id of its own.
  signerOf: (replica) => (replica === log("a1f") ? phone : replica),
};

let seq = 1;
const by = (replica: ReplicaId, lamport: number, op: Amendment): Delivered<Amendment> => ({
  id: { replica, seq: ++seq, index: 0 },
  lamport,
  op,
});
const hello = { id: { replica: phone, seq: 1, index: 0 }, lamport: 3, timeMs: 10, text: "hello" };
const message: Stamp = { id: hello.id, lamport: hello.lamport };
const edit = (text: string): Amendment => ({ kind: "edit", message, timeMs: 20, text });
const react = (emoji: string): Amendment => ({ kind: "react", message, emoji });
const after = (...amendments: Delivered<Amendment>[]) =>
  new AmendedMessage(hello, amendments, authors);
const textsOf = (amended: AmendedMessage) => amended.versions.map(({ text }) => text);

describe("a chat message with later edits, deletions or reactions", () => {
  it("shows the newest edit, and keeps the earlier ones (rule 1)", () => {
    const [early, late] = [by(phone, 5, edit("early")), by(laptop, 6, edit("late"))];
    expect(textsOf(after(late, early))).toEqual(["hello", "early", "late"]);
    expect(textsOf(after())).toEqual(["hello"]);
  });

  it("stays deleted after later edits (rule 2)", () => {
    const gone = by(phone, 5, { kind: "delete", message });
    expect(after(gone, by(laptop, 9, edit("back"))).isDeleted).toBe(true);
    expect(after(by(laptop, 9, edit("back"))).isDeleted).toBe(false);
  });

  it("keeps a reaction that a user added on two devices if they removed it on one before seeing the other (rule 3)", () => {
    const seen = by(phone, 5, react("👍"));
    const unseen = by(laptop, 5, react("👍"));
    const removal = by(phone, 6, { kind: "unreact", message, emoji: "👍", observed: [seen.id] });
    expect(after(seen, removal).reactions).toEqual([]);
    expect(after(seen, unseen, removal).reactions).toEqual([{ emoji: "👍", members: [anaMember] }]);
    expect(after(seen, unseen).additionsOf(anaMember, "👍")).toEqual([seen.id, unseen.id]);
  });

  it("counts an emoji once, with or without a variation selector", () => {
    const [plain, coloured] = [by(ben, 5, react("👍")), by(phone, 6, react("👍\uFE0F"))];
    expect(after(plain, coloured).reactions).toEqual([
      { emoji: "👍", members: [benMember, anaMember] },
    ]);
    const observed = after(plain, coloured).additionsOf(anaMember, "👍");
    const removal = by(phone, 7, { kind: "unreact", message, emoji: "👍", observed });
    expect(after(plain, coloured, removal).reactions).toEqual([
      { emoji: "👍", members: [benMember] },
    ]);
  });

  it("lists reactions in the order they were first given, and members once each", () => {
    const reactions = [by(ben, 9, react("👍")), by(ben, 5, react("❤️")), by(phone, 7, react("👍"))];
    expect(after(...reactions, by(phone, 8, react("👍"))).reactions).toEqual([
      { emoji: "❤️", members: [benMember] },
      { emoji: "👍", members: [anaMember, benMember] },
    ]);
  });

  it("counts as a reply only if the reference to its parent immediately follows it in the same log entry (rule 4)", () => {
    const answered: Stamp = { id: { replica: ben, seq: 8, index: 0 }, lamport: 2 };
    const op: Amendment = { kind: "answer", message: answered };
    const id = { ...hello.id, index: 1 };
    expect(after({ id, lamport: 3, op }).answers).toEqual(answered);
    expect(after({ id: { ...id, index: 2 }, lamport: 3, op }).answers).toBeUndefined();
    expect(after({ id: { ...id, seq: 2 }, lamport: 4, op }).answers).toBeUndefined();
  });

  it("ignores edits, deletions and reaction removals by other members (rule 5)", () => {
    const seen = by(phone, 5, react("👍"));
    const amended = after(
      seen,
      by(ben, 5, edit("changed by ben")),
      by(ben, 6, { kind: "delete", message }),
      by(ben, 7, { kind: "unreact", message, emoji: "👍", observed: [seen.id] }),
      by(log("c"), 8, edit("by nobody who is known")),
    );
    expect(textsOf(amended)).toEqual(["hello"]);
    expect(amended.isDeleted).toBe(false);
    expect(amended.reactions).toHaveLength(1);
  });

  it("shows its edit even if the message has since moved to a log with a different id", () => {
    const moved = { ...hello, id: { ...hello.id, replica: log("a1f") } };
    expect(textsOf(new AmendedMessage(moved, [by(phone, 5, edit("new"))], authors))).toEqual([
      "hello",
      "new",
    ]);
  });

  it("ignores changes that refer to another message id or Lamport time", () => {
    const other = { ...message, id: { ...message.id, seq: 99 } };
    const never = { ...message, lamport: 4 };
    for (const each of [other, never]) {
      expect(after(by(phone, 9, { kind: "delete", message: each })).isDeleted).toBe(false);
    }
  });
});

it("the newest pin or unpin decides whether a message is pinned (rule 6)", () => {
  const other: Stamp = { ...message, lamport: 9 };
  const pin = by(ben, 5, { kind: "pin", message });
  const unpin = by(phone, 6, { kind: "unpin", message });
  const another = by(phone, 7, { kind: "pin", message: other });
  expect(pinnedIn([unpin, pin])).toEqual([]);
  expect(pinnedIn([another, pin])).toEqual([other, message]);
  expect(pinnedIn([by(ben, 8, { kind: "pin", message }), unpin, another])).toEqual([
    message,
    other,
  ]);
});
