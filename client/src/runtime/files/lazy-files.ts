/** Loads the file service of a space on first use. */
import type { Observable } from "../../platform/observable.ts";
import type { SpaceFiles } from "./api.ts";
import type { LeaderLink } from "../app-core/leader-link.ts";
import type { SpaceCore } from "../app-core/space-core.ts";

/** After a failed load, the next call tries again. */
export function lazyFiles(
  core: SpaceCore,
  link: LeaderLink,
  hidden: Observable<ReadonlySet<string>>,
): () => Promise<SpaceFiles> {
  let files: Promise<SpaceFiles> | undefined;
  return () => {
    files ??= import("./files.ts").then(({ SpaceFiles: Opened }) => new Opened(core, link, hidden));
    files.catch(() => {
      files = undefined;
    });
    return files;
  };
}
