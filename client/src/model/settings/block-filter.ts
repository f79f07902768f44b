/**
 * Tells a closed app's service worker whom the user has blocked on another device. Senders copy the filter into their
 * pushes, but cannot read it without the secret.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { blockFilterBytes, type PushPreview } from "@skein/shared/chat/push-preview.ts";
import { sha256 } from "@skein/shared/crypto/sha256.ts";

const tokenBytes = 4;

const tokenOf = (secret: string, name: string): string =>
  toHex(sha256(new TextEncoder().encode(`${secret} ${name}`)).subarray(0, tokenBytes));

/** Members beyond the first 16 are left out, and unused places are filled with decoys. */
export const blockFilter = (secret: string, members: readonly string[]): string =>
  Array.from({ length: blockFilterBytes / tokenBytes }, (_, at) =>
    tokenOf(secret, members[at] ?? String(at)),
  )
    .sort()
    .join("");

/** @param ids the blocked members and their replicas, as of when the app was last open. */
export function isBlockedPush(
  secret: string,
  ids: readonly string[],
  { sender, message }: PushPreview,
): boolean {
  if (ids.some((id) => id === sender?.member || message.includes(`@${id}:`))) return true;
  return sender?.filter.includes(tokenOf(secret, sender.member)) === true;
}
