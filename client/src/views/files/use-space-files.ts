/** Returns a space's file store. It suspends on first use while the file-handling code loads. */
import type { Space } from "../../engine/space.ts";
import { laterOf } from "../../ui/later.tsx";

export const useSpaceFiles = laterOf((space: Space) => space.files());
