import { SkeinError } from "./errors.ts";
import type { Engine } from "../engine/engine.ts";
import type { Space } from "../engine/space.ts";

export const spacesOf = (app: Engine): Space[] =>
  app.spaces.get().flatMap(({ tag }) => app.space(tag) ?? []);

export function checkJoined({ core }: Space, method: string): void {
  if (method !== "leave" && core.record.get().left !== undefined)
    throw new SkeinError("not-found", "This device has left the space.");
}
