/** Presents the versions that a note had before it moved to this space. */
import type { KeptOperation } from "@skein/shared/device/operation-rows.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { movedHistoriesIn } from "@skein/shared/read-models/moved-history.ts";
import { readNodes } from "../../model/export/space-file.ts";
import type { Author, NoteVersion, VersionContent } from "./api.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { shownMs } from "../../engine/core/shown-ms.ts";
import { unknownStartMs } from "../notes/past.ts";

export interface MovedVersion {
  readonly version: NoteVersion;
  read(): VersionContent | undefined;
}

/** Newest first. */
export function movedVersionsIn(
  core: SpaceCore,
  operations: readonly KeptOperation[],
): MovedVersion[] {
  const all = movedHistoriesIn(operations).flatMap(({ original, authors, versions, operation }) => {
    const mover = core.memberOf(operation.id.replica);
    const toldBy: NoteVersion["toldBy"] =
      mover === core.me ? "own" : { id: mover, name: mover ? core.nameOf(mover) : "" };
    const authorOf = (replica: ReplicaId): Author =>
      authors.get(replica) ?? { id: undefined, name: "" };
    return versions.map(({ by, fromMs, toMs, blocks, letters }, at): MovedVersion => ({
      version: {
        key: `moved ${original} ${at}`,
        people: [...new Map(by.map(authorOf).map((author) => [author.id, author])).values()],
        fromMs: fromMs === unknownStartMs ? undefined : shownMs(fromMs),
        toMs: shownMs(toMs),
        name: undefined,
        isNew: false,
        toldBy,
      },
      read() {
        const content = readNodes(`[${blocks.join()}]`);
        const written = letters.map(
          ([count, author]) => [count, author && authorOf(author)] as const,
        );
        return content && { content, written };
      },
    }));
  });
  return all.sort((a, b) => a.version.toMs - b.version.toMs).toReversed();
}
