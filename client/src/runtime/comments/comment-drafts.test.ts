import { expect, it } from "vitest";
import type { Draft } from "../chat/api.ts";
import { Cell } from "../../platform/observable.ts";
import { CommentDrafts } from "./comment-drafts.ts";
import { draftName } from "./api.ts";

it("typing one comment draft preserves another tab's changes to other drafts", () => {
  const draft = new Cell<Draft>({ text: "" });
  const channel = {
    draft,
    changeDraft: (change: Partial<Draft>) => draft.set({ ...draft.get(), ...change }),
  };
  const [here, there] = [new CommentDrafts(channel), new CommentDrafts(channel)];
  const answer = draftName.answer("1");
  const kept = () => [draftName.note, answer].map((name) => new CommentDrafts(channel).of(name));
  there.keep(draftName.note, "Plums");
  here.keep(answer, "Pe");
  expect(kept()).toEqual(["Plums", "Pe"]);
  there.forget(draftName.note, "Plums");
  here.keep(answer, "Pears");
  expect(kept()).toEqual(["", "Pears"]);
});
