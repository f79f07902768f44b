import type * as Copying from "./copying.ts";

export const loadCopying = (): Promise<typeof Copying> => import("./copying.ts");
