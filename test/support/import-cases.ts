/** The sample exports in test/conformance/import-cases. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { findChats, type FoundChats } from "@skein/client/views/import/import-chats.ts";
import { readChosen } from "@skein/client/views/import/read-archive.ts";

export const caseFile = (name: string): File =>
  new File([readFileSync(join(import.meta.dirname, "../conformance/import-cases", name))], name);

export const chatsInCase = async (name: string): Promise<FoundChats> =>
  findChats(await readChosen([caseFile(name)]), new AbortController().signal);
