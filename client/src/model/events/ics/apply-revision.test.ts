import type { DocumentId } from "@skein/shared/id/id.ts";
import { expect, it } from "vitest";
import { plainText } from "../../content/content.ts";
import { eventContent } from "../event-content.ts";
import { readEvent } from "../event-properties.ts";
import { recordText } from "../import-record.ts";
import { applyRevision, type FileRevision, recordFor } from "./apply-revision.ts";

const note = "0123456789abcdef" as DocumentId;
const revision = (day: string, description: string): FileRevision => ({
  sequence: 2,
  stampMs: 1_800_000_000_000,
  calendar: undefined,
  values: new Map([["when", `${day}/P1D`]]),
  text: { title: "Fair", description },
});
const firstVersion = "1 0123456789ab - 2 1800000000 1 77e2f2b3dc341806e7fba449";

const revised = (yaml: string, body: string, next: FileRevision) =>
  applyRevision(note, { content: eventContent(readEvent(yaml)!, body), title: "Fair" }, next)!;

it("writes and reads the first version of an import's record", () => {
  expect(recordText(recordFor(note, revision("2027-03-06", "Hats")))).toBe(firstVersion);
  const yaml = `when: 2027-03-06/P1D\nimported: ${firstVersion}`;
  const { content, events } = revised(yaml, "Hats\nI bring tea", revision("2027-03-13", "Boots"));
  expect([events[1].when.start, events[1].conflicts]).toEqual(["2027-03-13", undefined]);
  expect(plainText(content.slice(1))).toBe("Boots\nI bring tea");
});

it("offers the file's time for an event that was imported without a record", () => {
  const { content, events } = revised(
    "when: 2027-03-06/P1D",
    "Hats",
    revision("2027-03-13", "Boots"),
  );
  expect(events[1].conflicts).toEqual({ when: ["2027-03-06/P1D", "2027-03-13/P1D"] });
  expect(plainText(content.slice(1))).toBe("Hats\nBoots");
});
