import type { Space } from "../api/space.ts";
import type { SpaceCore } from "./space-core.ts";
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceSummary } from "../../engine/api/app.ts";
import type { ConversationRow, OpenChannel } from "../chat/api.ts";
import type { Cell, Observable } from "../../platform/observable.ts";

/**
 * A space that is loaded in this tab: the public `Space` interface, plus the internals that
 * services working across spaces need.
 */
export interface OpenSpace extends Space {
  readonly core: SpaceCore;
  readonly catalog: { untilCurrent(): Promise<void> };
  readonly summary: Observable<SpaceSummary>;
  readonly conversationAlone: Observable<ConversationRow | undefined>;
  readonly numberedName: Cell<string | undefined>;
  readonly merged?: Cell<Partial<ConversationRow> | undefined>;
  /** A sparse channel loads only the message that `reach` asks for. */
  openChannel(channel: DocumentId, isSparse?: boolean): Promise<OpenChannel>;
  readMark(document: DocumentId): VersionVector;
}
