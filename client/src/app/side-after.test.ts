import { expect, it } from "vitest";
import type { Side } from "../views/common/app-context.ts";
import type { Place } from "../model/places/place.ts";
import { sideAfter } from "./side-after.ts";

const places = [{ kind: "note" }, { kind: "channel" }, { kind: "space", list: "tasks" }] as Place[];

it.each([
  [{ kind: "comments", note: "n" }, ["note"]],
  [{ kind: "mentions", note: "n" }, ["note"]],
  [{ kind: "files", channel: "c" }, ["note", "channel"]],
  [{ kind: "members" }, ["note", "channel", "space"]],
])(
  "the side panel %j stays open only on navigating to the pages %j, and always closes on a phone",
  (side, kinds) => {
    const kept = (isSheet: boolean) =>
      places.filter((to) => sideAfter(side as Side, to, isSheet)).map(({ kind }) => kind);
    expect(kept(false)).toEqual(kinds);
    expect(kept(true)).toEqual([]);
  },
);
