import type { DocumentId } from "@skein/shared/id/id.ts";
import { expect, it, vi } from "vitest";
import type { SpaceFiles } from "../../runtime/files/api.ts";
import { ChosenFiles } from "./chosen-files.ts";
import { Recording } from "./record-voice.ts";

it("a voice recording too large to attach is saved to Downloads, but an oversized ordinary file is not", () => {
  const click = vi.spyOn(HTMLAnchorElement.prototype, "click").mockImplementation(() => {});
  const chosen = new ChosenFiles(async () => ({}) as SpaceFiles, "general" as DocumentId);
  chosen.add([new Recording(["sound"], "voice.weba"), new File(["text"], "a.txt")], 1);
  expect(click.mock.contexts.map((link) => (link as HTMLAnchorElement).download)).toEqual([
    "voice.weba",
  ]);
  expect(chosen.problem.get()).toContain("The recording is in your downloads.");
  click.mockRestore();
});
