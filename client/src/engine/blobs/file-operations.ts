/** Finds the operations on a program's files. Most spaces have none, and need no more of this folder. */
import type { KeptOperation } from "@skein/shared/device/operation-rows.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { knownDocument } from "@skein/shared/log/known-document.ts";
import type { SpaceCore } from "../core/space-core.ts";

export const filesDocument = ({ device, tag }: SpaceCore): DocumentId =>
  knownDocument(device.suite, tag, "files");

export const fileOperations = (core: SpaceCore): Promise<readonly KeptOperation[]> =>
  core.device.models.operations(core.tag, filesDocument(core));
