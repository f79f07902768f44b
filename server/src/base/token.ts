/** Compares a client's token with the configured one. */
import { createHash, timingSafeEqual } from "node:crypto";

/** Runs in constant time, so timing does not reveal how much of the token matched. */
export const isSameToken = (shown: string, token: string): boolean =>
  timingSafeEqual(digest(shown), digest(token));

const digest = (text: string): Buffer => createHash("sha256").update(text).digest();
