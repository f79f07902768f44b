/** Malicious archives. test/conformance/transfer/import.test.ts covers ordinary ones. */
import { BlobReader, BlobWriter, ZipWriter } from "@zip.js/zip.js/lib/zip-core-native.js";
import { expect, it } from "vitest";
import { readChosen } from "./read-archive.ts";

const { signal } = new AbortController();

async function archiveOf(files: Readonly<Record<string, Blob>>): Promise<Blob> {
  const writer = new ZipWriter(new BlobWriter(), { level: 9, zip64: false, dataDescriptor: false });
  for (const [name, blob] of Object.entries(files)) await writer.add(name, new BlobReader(blob));
  return writer.close();
}

const zeros = new Blob([new Uint8Array(12_000_000)]);

it("skips archive entries with an extreme compression ratio, and extracts the rest", async () => {
  const archive = await archiveOf({ "bomb.md": zeros, "bees.md": new Blob(["words"]) });
  expect(archive.size).toBeLessThan(20_000);
  const { files, leftOut } = await readChosen([new File([archive], "x.zip")]);
  expect(files.map(({ path }) => path)).toEqual(["bees.md"]);
  expect(leftOut).toEqual([
    { path: "bomb.md", reason: "would unpack to far more than there is in it" },
  ]);
});

it("does not extract a file that exceeds its declared size", async () => {
  const bytes = new DataView(await (await archiveOf({ "bomb.md": zeros })).arrayBuffer());
  let told = 0;
  for (let at = 0; at < bytes.byteLength - 4; at++) {
    if (bytes.getUint32(at, true) !== zeros.size) continue;
    bytes.setUint32(at, 1_000, true);
    told++;
  }
  expect(told).toBe(2);
  const [bomb] = (await readChosen([new File([bytes], "x.zip")])).files;
  expect(bomb?.size).toBe(1_000);
  await expect(bomb?.open(signal)).rejects.toThrow("is damaged");
});

const text = new Blob(["text"]);
const conversation = (folder: string): Record<string, Blob> => ({
  [`${folder}/skein-conversation.json`]: text,
  [`${folder}/channels/Ben.md`]: text,
  [`${folder}/files/Ben/WhatsApp Chat.txt`]: text,
});
const zip = async (name: string, files: Record<string, Blob>): Promise<File> =>
  new File([await archiveOf(files)], name);
const folder = (files: Record<string, Blob>): File[] =>
  Object.entries(files).map(([path, blob]) =>
    Object.assign(new File([blob], "file"), { webkitRelativePath: `Chosen/${path}` }),
  );
const garden = {
  "Garden/space.json": text,
  "Garden/notes/private/Bees.md": text,
  ...conversation("Garden/private/Ben"),
};

it("imports no channel as a note from the export of a space without notes", async () => {
  const files = { "Garden/space.json": text, "Garden/channels/general.md": text };
  const vault = await readChosen([await zip("Garden.zip", files)]);
  expect(vault.files).toEqual([]);
  expect(vault.leftOut).toMatchObject([{ path: "channels/general.md" }]);
});

it.each<[string, () => Promise<File[]>]>([
  ["an archive", async () => [await zip("Garden.zip", garden)]],
  ["the folder above an export", async () => folder(garden)],
  [
    "one of several archives",
    async () => [
      await zip("Ben.zip", conversation("Ben")),
      await zip("a.zip", { "Bees.md": text }),
    ],
  ],
  [
    "an archive among notes",
    async () => folder({ "Bees.md": text, "Ben.zip": await archiveOf(conversation("Ben")) }),
  ],
])("private conversations in %s are neither imported nor named", async (_, choose) => {
  const vault = await readChosen(await choose());
  expect(JSON.stringify(vault)).not.toContain("Ben");
  expect(vault.files.filter(({ path }) => path.endsWith("Bees.md"))).toHaveLength(1);
  expect(vault.leftOut).toMatchObject([{ path: "Private conversations" }]);
});
