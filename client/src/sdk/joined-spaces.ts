import { SkeinError } from "./errors.ts";
import type { SdkApp, SdkSpace } from "./runtime-types.ts";

export const spacesOf = <Space extends SdkSpace>(app: SdkApp<Space>): Space[] =>
  app.spaces.get().flatMap(({ tag }) => app.space(tag) ?? []);

export function checkJoined({ core }: SdkSpace, method: string): void {
  if (method !== "leave" && core.record.get().left !== undefined)
    throw new SkeinError("not-found", "This device has left the space.");
}
