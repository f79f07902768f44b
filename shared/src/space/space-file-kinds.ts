/** The operation kinds of a program's files. Their codecs, in space-file.ts, load on demand. */
export const addFileKind = 0x60;
export const deleteFileKind = 0x61;
