import type { DocumentId } from "@skein/shared/id/id.ts";
import { Cell } from "../../platform/observable.ts";

/** The note that is to open with its unseen changes. Its view consumes the request. */
export const changesRequest = new Cell<DocumentId | undefined>(undefined);
