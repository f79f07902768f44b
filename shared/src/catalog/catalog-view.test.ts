import { describe, expect, it } from "vitest";
import type { DocumentId } from "../id/id.ts";
import {
  catalogTextBytesMax,
  channelOf,
  clipped,
  emptyCatalogView,
  generalChannel,
} from "./catalog-view.ts";
import { noteOf, tagOf } from "./note-view.ts";

const idOf = (byte: number): DocumentId =>
  byte.toString(16).padStart(2, "0").repeat(8) as DocumentId;

describe("untrusted data in the catalog (a space's list of notes and channels)", () => {
  it("is read with its invalid values ignored", () => {
    expect(
      noteOf(idOf(1), {
        kind: "spreadsheet",
        title: 7,
        icon: "",
        parent: "zz",
        order: null,
        createdMs: 1.5,
        createdBy: "00".repeat(15),
        archived: "yes",
        trashed: 1,
        template: "true",
        "#Bees": true,
        "#wax": 1,
        "#honey": true,
        "#": true,
      }),
    ).toEqual({
      id: idOf(1),
      kind: "page",
      title: "",
      icon: undefined,
      parent: undefined,
      order: "",
      createdMs: 0,
      createdBy: undefined,
      archived: false,
      trashed: false,
      template: false,
      tags: ["honey"],
    });
    expect(channelOf(idOf(1), {}).name).toBe("");
    const room = "5e".repeat(16);
    expect(noteOf(idOf(1), { published: `${room}/../sync` }).published).toBeUndefined();
    expect(
      noteOf(idOf(1), { published: room, publishedToken: 7, publishedBy: "me" }).published,
    ).toEqual({ room, token: undefined, by: undefined });
  });

  it("is truncated at character boundaries", () => {
    const long = `${"x".repeat(catalogTextBytesMax - 2)}🥊tail`;
    expect(clipped(long)).toBe("x".repeat(catalogTextBytesMax - 2));
    expect(clipped("\ud83e")).toBe("\ufffd");
    expect(noteOf(idOf(1), { title: long }).title).toBe(clipped(long));
  });
});

it.each([
  ["#Bees and  Honey", "bees-and-honey"],
  [" garden/Beds_2 ", "garden/beds_2"],
  ["Caf\u0065\u0301!", "café"],
  ["🐝", "🐝"],
  ["#/-", undefined],
  ["x".repeat(200), "x".repeat(64)],
])("normalises the tag %s", (written, tag) => {
  expect(tagOf(written)).toBe(tag);
  expect(tag && tagOf(tag)).toBe(tag);
});

describe("the general channel", () => {
  it("exists in an empty catalog, and cannot be archived", () => {
    expect(emptyCatalogView(idOf(5)).channels).toEqual([
      expect.objectContaining({ id: idOf(5), name: "general", general: true }),
    ]);
    expect(generalChannel(idOf(5), { archived: true, name: "hall" })).toMatchObject({
      name: "hall",
      archived: false,
    });
  });
});
