/** Secrets that somebody shows, compared with the one that is right. */
import { createHash, timingSafeEqual } from "node:crypto";

/** Without telling by the time it takes how much of it was right. */
export const isSameToken = (shown: string, token: string): boolean =>
  timingSafeEqual(digest(shown), digest(token));

const digest = (text: string): Buffer => createHash("sha256").update(text).digest();
