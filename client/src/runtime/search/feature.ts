/** Full-text search of notes and messages. */
import type { Feature } from "../../engine/feature.ts";
import type { TextQuery } from "../../model/search/text-query.ts";
import { conversationsFeature } from "../conversations/feature.ts";
import { type FoundTexts, searchRequest } from "./api.ts";

declare module "../../engine/space.ts" {
  interface Space {
    /** An empty query finds nothing, but starts building the index. Undefined if no tab replies. */
    search(query: TextQuery): Promise<FoundTexts | undefined>;
  }
}

export const searchFeature: Feature = {
  name: "search",
  needs: [conversationsFeature],
  space: ({ tag, link, catalog, comments, conversations }) => ({
    search(query) {
      const without = comments.channels.trashed(catalog.deleted.get());
      return conversations.search(
        link.ask(searchRequest, tag, { ...query, without }),
        (space, open) => open?.search(query) ?? link.ask(searchRequest, space, query),
      );
    },
  }),
  loadLeader: () => import("./leader.ts"),
};
