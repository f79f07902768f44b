/**
 * Stores a read mark (how far the user has read a document) in their personal space, where only
 * their own devices see it. Resolves once it is on disk.
 */
import { dominates, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { until } from "../../platform/observable.ts";
import type { EngineServices } from "./engine-services.ts";

export async function storePrivateMark(
  { core, marks }: EngineServices,
  document: DocumentId,
  vector: VersionVector,
): Promise<void> {
  await core.know([{ kind: "read", document }]);
  await marks.read(document, vector);
  const isKept = () => dominates(core.board.readMark(document, core.replica), vector);
  await until(core.registersVersion, isKept);
}
