/** Recognises elements that were inserted concurrently at one place. */
import type * as Y from "yjs";

/** Equal for two elements only if neither writer had seen the other's. */
export const neighboursOf = ({ _item: item }: Y.XmlElement): string =>
  JSON.stringify([item?.origin, item?.rightOrigin]);
