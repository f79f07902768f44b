/** Finds the removals that end the published addresses and guest links of a space's notes. */
import type { LinkEnding } from "@skein/shared/space/membership.ts";
import type { EngineCore } from "./engine-core.ts";

/** For a conversation, this includes its participants' removals from the enclosing space. */
export function readerEndings(core: EngineCore): LinkEnding[] {
  const { endings = [], members } = core.membership.get();
  const outer = core.outer?.()?.membership.get().endings ?? [];
  return [...endings, ...outer.filter(({ member }) => members.has(member))];
}
