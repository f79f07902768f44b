/** The files of a space, for views: what handles them is loaded when the first is shown. */
import type { Space } from "../../runtime/api/space.ts";
import { laterOf } from "../../ui/later.tsx";

export const useSpaceFiles = laterOf((space: Space) => space.files());
