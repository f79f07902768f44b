/** Decides which addresses a link may have. */
import { parseUrl } from "../../platform/parse-url.ts";

/** An allowlist, because some schemes start programs with arguments that the link controls. */
const appAddress =
  /^(?:tel|sms|zotero|obsidian|logseq|notion|evernote|bear|x-devonthink-item):[^\s<>]+$/iu;

/** Accepts absolute web, mail and known app URLs. Relative, script and data URLs are rejected. */
export function isLinkAddress(address: string | null | undefined): boolean {
  if (typeof address === "string" && appAddress.test(address)) return true;
  if (typeof address !== "string" || !/^(?:https?|mailto):/iu.test(address)) return false;
  const url = parseUrl(address);
  return url !== null && (url.protocol === "mailto:" || url.hostname !== "");
}
