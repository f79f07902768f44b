import { afterEach, expect, it, vi } from "vitest";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { openIndex } from "./index-thread.ts";
import { textQuery } from "../../model/search/text-query.ts";

afterEach(() => vi.restoreAllMocks());

const newWorker = () =>
  new Worker(new URL("../../worker/search-worker.ts", import.meta.url), { type: "module" });
const plums = textQuery("plums", { members: [], documents: [] });
const text = (id: string) => ({ id: id as DocumentId, text: "Plums" });

it("search indexes share a worker but no data, and closing the last one terminates it", async () => {
  const said = vi.spyOn(Worker.prototype, "postMessage");
  const ended = vi.spyOn(Worker.prototype, "terminate");
  const [ours, theirs] = [openIndex(newWorker), openIndex(newWorker)];
  ours.tell("putNotes", [text("ours")]);
  theirs.tell("putNotes", [text("theirs")]);
  expect([await ours.ask("find", plums), await theirs.ask("find", plums)]).toEqual([
    ["ours"],
    ["theirs"],
  ]);
  expect(new Set(said.mock.contexts).size).toBe(1);

  ours.close();
  await expect(ours.ask("find", plums)).rejects.toThrow("has ended");
  expect(await theirs.ask("find", plums)).toEqual(["theirs"]);
  expect(ended).not.toHaveBeenCalled();
  theirs.close();
  expect(ended).toHaveBeenCalledOnce();

  const next = openIndex(newWorker);
  expect(await next.ask("find", plums)).toEqual([]);
  next.close();
});
