/** Decides which paths in its folder `skein sync` ignores. */
import ignore from "ignore";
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
# ownCloud and Seafile
*_conflict-[0-9]*-[0-9]*
*(SFConflict *)*
# git mergetool
*_BACKUP_[0-9]*.md
*_BASE_[0-9]*.md
*_LOCAL_[0-9]*.md
*_REMOTE_[0-9]*.md
# Microsoft Office
~$*
`;

/** @param rules in git's syntax. They follow the defaults, so `!` can undo those. */
export function ignoring(rules: string): Listing["isIgnored"] {
  const matcher = ignore({ ignorecase: false, allowRelativePaths: true })
    .add(defaults)
    .add(rules.normalize("NFC"));
  return (path) => path !== "" && matcher.ignores(path.normalize("NFC"));
}

/** Such a file is neither read nor written, and does not count as deleted. */
export const isLeftAlone = ({ blocked, isIgnored }: Listing, path: string): boolean =>
  isIgnored(path) || stepsTo(path).some((step) => blocked.has(step));
