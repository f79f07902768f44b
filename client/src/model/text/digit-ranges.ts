/** Locates grouped numbers, for views that wrap them in an element. The first paint does not need this. */
import { grouped, isOneNumber } from "./digit-groups.ts";

export const digitGroupsIn = (text: string): (readonly [from: number, to: number])[] =>
  [...text.matchAll(grouped)].flatMap(({ 0: found, index }) =>
    isOneNumber(found) ? [[index, index + found.length] as const] : [],
  );
