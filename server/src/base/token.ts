/** Generates tokens, and compares a client's token with the relay's. */
import { createHash, randomBytes, timingSafeEqual } from "node:crypto";

export const newToken = (): string => randomBytes(16).toString("hex");

/** Runs in constant time, so timing does not reveal how much of the token matched. */
export const isSameToken = (shown: string, token: string): boolean =>
  timingSafeEqual(digest(shown), digest(token));

const digest = (text: string): Buffer => createHash("sha256").update(text).digest();
