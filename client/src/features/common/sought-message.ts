/** Where in a channel somebody wants to be led from elsewhere in the app: it takes that when it is open. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { Cell } from "../../platform/observable.ts";

export type SoughtMessage = { readonly channel: DocumentId } & (
  | {
      /** As `OpenChannel.reach` takes it. */
      readonly message: string;
      /** A push may have announced it before it was synced. */
      readonly mayBeLate?: true;
    }
  /** The first from then on. */
  | { readonly sinceMs: number }
);

export const soughtMessage = new Cell<SoughtMessage | undefined>(undefined);
