/** Stored files, as the engine's users see them. */

/** A source that can be read in slices, such as a `File`. */
export type Readable = Pick<Blob, "size" | "slice">;
