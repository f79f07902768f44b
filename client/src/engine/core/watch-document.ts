/** Reports that a document may have changed on this device. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "./space-core.ts";

/** Returns the unsubscribe function. */
export function watchDocument(
  core: SpaceCore,
  document: DocumentId,
  onChange: () => void,
): () => void {
  const stops = [
    core.onApplied.on(
      (entries) => entries.some((entry) => entry.document === document) && onChange(),
    ),
    core.onFilled.on((filled) => filled === document && onChange()),
    core.onMissed.on(onChange),
  ];
  return () => stops.forEach((stop) => stop());
}
