/** A request to jump to a message. The channel view consumes it once the channel is open. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { Cell } from "../../platform/observable.ts";

export type MessageJumpRequest = { readonly channel: DocumentId } & (
  | {
      /** The argument for `OpenChannel.reach`. */
      readonly message: string;
      /** Wait for the message, because a push notification can arrive before it has synced. */
      readonly mayBeLate?: true;
    }
  /** Jumps to the first message at or after this time. */
  | { readonly sinceMs: number }
);

export const messageJumpRequest = new Cell<MessageJumpRequest | undefined>(undefined);
