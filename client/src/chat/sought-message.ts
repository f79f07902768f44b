/** Where in a channel somebody wants to be led from elsewhere in the app: it takes that when it is open. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { OpenChannel } from "../runtime/api/chat.ts";
import { Cell } from "../runtime/observable.ts";

/** What becomes of messages that have been seen, by their keys, for as long as the list that it opens is shown. */
export type Marking = (channel: OpenChannel) => (key: string) => void;

export type SoughtMessage = { readonly channel: DocumentId; readonly marking?: Marking } & (
  | {
      /** As `OpenChannel.reach` takes it. */
      readonly message: string;
    }
  /** The first from then on. */
  | { readonly sinceMs: number }
);

export const soughtMessage = new Cell<SoughtMessage | undefined>(undefined);
