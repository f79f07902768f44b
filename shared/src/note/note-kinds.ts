/** The kinds of a note's non-text operations, for code that does not decode them. */

/** A chunk of a named version (named-version.ts). */
export const namedVersionKind = 0x41;
/** Renames a version, or clears its name. */
export const versionNameKind = 0x42;
/** A chunk of the versions from before a move (read-models/moved-history.ts). */
export const movedHistoryKind = 0x43;
