/** Finds the licence notices that must accompany every copy of a package. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** The names of the files in `folder` with its notices. Some packages have them only in the README. */
export function noticeFiles(folder: string): string[] {
  const names = readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ name }) => name);
  const notices = names.filter((name) => /licen[cs]e|copying|notice/i.test(name));
  if (notices.length > 0) return notices;
  return names
    .filter((name) => /^readme/i.test(name))
    .filter((name) => /licen[cs]e|copyright/i.test(readFileSync(join(folder, name), "utf8")));
}
