import { expect, it } from "vitest";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { answerKey, leadTimeOf, messageRemindersIn } from "./reminder-settings.ts";

const [space, inner] = ["ab".repeat(16) as SpaceTag, "cd".repeat(16) as SpaceTag];
const id = "0123456789abcdef" as DocumentId;

it("reads the settings' first version, and skips past, malformed and newer values", () => {
  expect(answerKey({ tag: inner, within: space }, id, "2027-03-02")).toBe(
    `remind/event/${space}/0123456789ab/2027-03-02`,
  );
  expect(["1 10", "1 7", "2 10"].map(leadTimeOf)).toEqual(["10", "none", "none"]);
  const values = ["1 2000", "1 999", "1 soon", "2 2000"];
  const settings = new Map(
    values.map((v, at) => [`remind/message/${space}/${id}/5@ef:1:${at}`, v]),
  );
  expect(messageRemindersIn(settings, 1_000)).toEqual([
    { space, channel: id, message: "5@ef:1:0", dueMs: 2_000 },
  ]);
});
