/** The settings keys that mark programs' documents as deleted (deleted-documents.ts). */

export const deletionKeyPrefix = "deleted/";
