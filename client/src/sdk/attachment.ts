/** Prepares a program's file for attaching. */
import { removeMetadata } from "../model/metadata/remove-metadata.ts";
import { SkeinError } from "./errors.ts";

/** Returns what is attached in place of `file`, which is never changed. */
export async function contentToAttach(
  file: Blob,
  name: string,
  keepLocation: boolean | undefined,
): Promise<Blob> {
  if (keepLocation === true) return file;
  const content = await removeMetadata(file);
  if (content !== undefined) return content;
  throw new SkeinError(
    "invalid-input",
    `A location cannot be removed from ${name || "the file"}. To attach it unchanged, pass \`keepLocation\` or --keep-location.`,
  );
}
