/** Where no link to a note can stand: what these are in the schema of notes (model/note/note-kit.ts). */

export const linklessBlocks: ReadonlySet<string> = new Set(["codeBlock", "detailsSummary"]);
export const linklessMarks: readonly string[] = ["link", "code", "source"];
