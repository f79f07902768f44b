/** Loads the file service of a space on first use. */
import type { SpaceFiles } from "../api/files.ts";
import type { LeaderLink } from "../core/leader-link.ts";
import type { SpaceCore } from "../core/space-core.ts";

/** After a failed load, the next call tries again. */
export function lazyFiles(core: SpaceCore, link: LeaderLink): () => Promise<SpaceFiles> {
  let files: Promise<SpaceFiles> | undefined;
  return () => {
    files ??= import("./files.ts").then(({ SpaceFiles: Opened }) => new Opened(core, link));
    files.catch(() => {
      files = undefined;
    });
    return files;
  };
}
