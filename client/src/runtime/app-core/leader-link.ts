/** The app's connection to the leader tab: the engine's, with the requests of search. */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { TextQuery } from "../../model/search/text-query.ts";
import type { FoundMentions } from "../notes/api.ts";
import type { FoundTexts } from "../search/api.ts";
import { EngineLink } from "../../engine/core/engine-link.ts";
import { engineRequests, type LeaderRequests, request } from "../../engine/core/leader-requests.ts";

const appRequests = {
  /** Full-text search. Only the leader has an index. `found` is undefined if it could not run. */
  search: request<{ query: TextQuery }, { kind: "found"; found: FoundTexts | undefined }>({
    isIdempotent: true,
  }),
  /** Finds the notes that link to this one or contain its title. */
  mentions: request<
    { note: DocumentId; title: string },
    { kind: "mentioned"; found: FoundMentions | undefined }
  >({ isIdempotent: true }),
};

declare module "../../engine/core/leader-requests.ts" {
  interface LeaderRequests extends Readonly<typeof appRequests> {}
}

export class LeaderLink extends EngineLink {
  protected override readonly requests: LeaderRequests = { ...engineRequests, ...appRequests };

  async search(space: SpaceTag, query: TextQuery): Promise<FoundTexts | undefined> {
    const answer = await this.ask({ kind: "search", space, query });
    return answer.kind === "found" ? answer.found : undefined;
  }

  async mentions(
    space: SpaceTag,
    note: DocumentId,
    title: string,
  ): Promise<FoundMentions | undefined> {
    const answer = await this.ask({ kind: "mentions", space, note, title });
    return answer.kind === "mentioned" ? answer.found : undefined;
  }
}
