/** The origin of the Yjs transaction that deletes content which no operation can encode. */
export const omissionOrigin = "skein/omission";
