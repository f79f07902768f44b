import { noteOfTexts } from "../../catalog/item-fields.ts";
import type { CheckpointStep } from "../../device/snapshot/checkpoint-builder.ts";
import { decodeOperations, encodeOperations } from "../../device/snapshot/contents.ts";
import { isErasedWithin } from "../../device/snapshot/erasures.ts";
import type { Part } from "../../device/snapshot/manifest.ts";
import { catalogDocuments } from "../../log/known-document.ts";

/** Takes the titles, icons and tags of erased notes out of a checkpoint's parts. */
export async function withoutErasedTexts(
  step: CheckpointStep,
  parts: readonly Part[],
): Promise<readonly Part[]> {
  const { keyring, erasedDocuments } = step.ports;
  if (!erasedDocuments?.size) return parts;
  const { catalogFields } = catalogDocuments(keyring.suite, keyring.space);
  const at = parts.findIndex(
    ({ kind, document }) => kind === "parked" && document === catalogFields,
  );
  const part = parts[at];
  if (part?.kind !== "parked") return parts;
  const all = await step.open(part, (bytes) => decodeOperations(bytes, [...step.vector.keys()]));
  const left = all.filter((operation) => {
    const note = noteOfTexts(operation);
    return note === undefined || !isErasedWithin(erasedDocuments, step.vector, note);
  });
  if (left.length === all.length) return parts;
  // A device that received only erased entries has no such part.
  if (left.length === 0) return parts.toSpliced(at, 1);
  return parts.with(at, {
    ...part,
    ...(await step.encrypt(catalogFields, encodeOperations(left))),
  });
}
