/** Recognises an update that records an edit context (edit-context.ts), without loading Yjs. */

/** The first item of a stored context. An update that overwrites a map value omits the key. */
export const contextTag = "skein:context 1";

const decoder = new TextDecoder();

export const mayHaveContext = (update: Uint8Array): boolean =>
  update.length > 2 * contextTag.length && decoder.decode(update).includes(contextTag);
