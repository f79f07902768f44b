/** Decides which paths in its folder `skein sync` ignores. */
import ignore, { type Ignore } from "ignore";
import { stepsTo } from "./paths.ts";
import type { Listing } from "./records.ts";

export const ignoreFile = ".skeinignore";

/** Other programs' backups and conflict copies. */
const defaults = `
**/logseq/bak/
**/logseq/version-files/
# Syncthing
*.sync-conflict-*
# Dropbox, Nextcloud and Obsidian Sync
*(*[Cc]onflicted copy*)*
# Dropbox in other languages
*(*[Ii]n Konflikt stehende Kopie*)*
*([Cc]opia en conflicto de *)*
*([Cc]opia conflictiva de *)*
*([Cc]opie en conflit de *)*
*([Cc]opia in conflitto di *)*
*([Cc]ópia em conflito de *)*
*([Ee]xemplaar met conflict van *)*
*([Kk]opia powodująca konflikt *)*
*([Кк]онфликтующая копия*)*
*(*の競合コピー *)*
*(*충돌된 사본 *)*
*(*的冲突副本 *)*
*(*衝突的複本 *)*
# ownCloud and Seafile
*_conflict-${"[0-9]".repeat(8)}-${"[0-9]".repeat(6)}*
*(SFConflict *)*
# Microsoft Office
~$*
`;

/** `git mergetool` puts this, with its process id, before the ending of the file that it merges. */
const mergetoolSuffix = /_(?:BACKUP|BASE|LOCAL|REMOTE)_\d+(?=\.md$)/u;

/** What the default rules need to know about a folder, and tell it. */
export interface IgnoringFolder {
  readonly hasFile: (path: string) => boolean;
  readonly isSynced: (path: string) => boolean;
  /** Called for a path that only a default rule ignores. */
  readonly onCopy: (path: string) => void;
}

/** @param rules in git's syntax. They follow the defaults, so `!` can undo those. */
export function ignoring(rules: string, folder?: IgnoringFolder): Listing["isIgnored"] {
  const matcherOf = (first: string): Ignore =>
    ignore({ ignorecase: false, allowRelativePaths: true }).add(first).add(rules.normalize("NFC"));
  const [own, all] = [matcherOf(""), matcherOf(defaults)];
  // Notes have such names too, as `KNOWLEDGE_BASE_2026.md` does.
  const isMergetoolCopy = (path: string): boolean =>
    mergetoolSuffix.test(path) &&
    folder?.isSynced(path) === false &&
    folder.hasFile(path) &&
    folder.hasFile(path.replace(mergetoolSuffix, ""));
  return (path) => {
    if (path === "") return false;
    const name = path.normalize("NFC");
    const isIgnored = all.ignores(name) || (isMergetoolCopy(path) && !own.test(name).unignored);
    if (isIgnored && !own.ignores(name)) folder?.onCopy(path);
    return isIgnored;
  };
}

/** Such a file is neither read nor written, and does not count as deleted. */
export const isLeftAlone = ({ blocked, isIgnored }: Listing, path: string): boolean =>
  isIgnored(path) || stepsTo(path).some((step) => blocked.has(step));
