/** The blocks and marks of the note schema that cannot contain a note link. */

export const linklessBlocks: ReadonlySet<string> = new Set(["codeBlock", "detailsSummary"]);
export const linklessMarks: readonly string[] = ["link", "code", "source"];
