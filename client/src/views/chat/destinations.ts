/** The channels and conversations that this person can post in, across all spaces. */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Engine } from "../../engine/engine.ts";

export interface Destination {
  /** The space's id, because `Engine.space` would load an unloaded conversation. */
  readonly space: SpaceTag;
  readonly value: DocumentId;
  readonly label: string;
}

export function destinationsIn(app: Engine): Destination[] {
  if (app.isRevoked.get()) return [];
  const spaces = app.spaces.get();
  return spaces.flatMap(({ tag, name }) => {
    const outer = app.space(tag);
    if (outer === undefined) return [];
    const suffix = spaces.length > 1 ? ` (${name})` : "";
    const role = outer.myRole.get();
    const channels = role === "reader" ? [] : outer.chat.channels.get();
    return [
      ...channels
        .filter((row) => !row.archived && (role === "owner" || !row.isAnnouncementOnly))
        .map((row) => ({ space: tag, value: row.id, label: `#${row.name}${suffix}` })),
      ...outer.conversations.rows
        .get()
        .filter((row) => !row.isDuplicate && !row.isDeserted && !row.isRemoved && !row.archived)
        .map((row) => ({ space: row.space, value: row.channel, label: row.name + suffix })),
    ];
  });
}
