/** Finds the version of a synced file that a git commit builds on, as after `git pull`. Pure. */
import { createHash } from "node:crypto";
import type { TextFile } from "./disk.ts";
import { encodeLike } from "./encoding.ts";
import type { History } from "./history.ts";
import type { Base } from "./records.ts";

const sha1Digits = 40;

/**
 * The version that the nearest commit had. Undefined unless the file is as in the latest commit.
 * @param blobs git's ids of the file's committed versions, newest first.
 */
export function committedBase(
  blobs: readonly string[],
  file: TextFile,
  { base, earlier = [] }: History,
): Base | undefined {
  const [latest] = blobs;
  if (latest === undefined || base === undefined) return undefined;
  // Git may have converted the line endings.
  const idsOf = (text: string): string[] =>
    [Buffer.from(text), encodeLike(file.bytes, text)].map((bytes) =>
      createHash(latest.length === sha1Digits ? "sha1" : "sha256")
        .update(`blob ${bytes.length}\0`)
        .update(bytes)
        .digest("hex"),
    );
  if (!idsOf(file.text).includes(latest)) return undefined;
  // Of two versions with one text, the older is the safe guess.
  const byId = new Map(
    [base, ...earlier.map((each) => each.base)].flatMap((version) =>
      idsOf(version.text).map((id) => [id, version]),
    ),
  );
  return blobs.map((id) => byId.get(id)).find((version) => version !== undefined);
}
