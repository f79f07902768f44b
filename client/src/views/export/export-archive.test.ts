import { expect, it } from "vitest";
import { exportArchive } from "./export-archive.ts";

it("an archive contains completed files and omits interrupted ones", async () => {
  const { archive } = await exportArchive("Garden", async (target) => {
    async function* pieces(breaks: boolean) {
      yield new TextEncoder().encode("half ");
      if (breaks) throw new Error("no more");
      yield new TextEncoder().encode("and half");
    }
    await target.write("space.json", "{}");
    await expect(target.write("files/film.mp4", pieces(true))).rejects.toThrow("no more");
    await target.write("files/letter.txt", pieces(false));
    return { name: "Garden", missing: 0 };
  });
  // The archive is not compressed.
  const text = new TextDecoder("latin1").decode(await archive.arrayBuffer());
  expect(text).toMatch(/^PK.*Garden\/space\.json\{\}.*Garden\/files\/letter\.txthalf and half/su);
  expect(text).not.toContain("film");
});

it("no archive is produced if writing cannot finish", async () => {
  const writing = exportArchive("Garden", async (target) => {
    await target.write("space.json", "{}");
    throw new Error("the disk is full");
  });
  await expect(writing).rejects.toThrow("the disk is full");
});
