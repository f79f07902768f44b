import type * as NoteJobs from "./note-jobs.ts";

export const loadNoteJobs = (): Promise<typeof NoteJobs> => import("./note-jobs.ts");
