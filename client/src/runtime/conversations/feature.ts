/** Private channels and direct messages. Each is a space nested in another. */
import { descriptionOf } from "../../engine/members/describe-space.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { SpaceDescription } from "../../engine/api/space-kind.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Feature } from "../../engine/feature.ts";
import type { StoredRecords } from "../../engine/open-spaces.ts";
import { derived, type Observable } from "../../platform/observable.ts";
import type { ConversationRow, NewConversation } from "../chat/api.ts";
import { commentsFeature } from "../comments/feature.ts";
import type { ConversationRequests } from "./api.ts";
import { ChannelList } from "./channel-list.ts";
import type { ChatList, ChatScope } from "./chat-list-api.ts";
import { Conversations, type ListedConversation } from "./conversations.ts";
import type { IdleConversations } from "./idle-conversations.ts";
import { innerSpacesOf } from "./inner-spaces.ts";
import { onlyMe } from "./only-me.ts";
import { conversationRequests } from "./requests.ts";
import { startConversation } from "./start-conversation.ts";

const loadLeader = () => import("./leader.ts");

declare module "../../engine/engine.ts" {
  interface Engine {
    readonly conversations: {
      /** If a direct conversation with the same people exists, returns that one. */
      start(within: SpaceTag, conversation: NewConversation): Promise<SpaceTag>;
      /**
       * The hidden space for this user's private notes in a space. Created on first use, also
       * offline. Rejects on a revoked device.
       */
      onlyMe(within: SpaceTag): Promise<SpaceTag>;
      openList(space: SpaceTag, scope?: ChatScope): Promise<ChatList>;
    };
  }
}

declare module "../../engine/open-spaces.ts" {
  interface OpenSpaces {
    /** The same object as `idle`. */
    idleConversations?: IdleConversations;
  }
}

declare module "../../engine/space.ts" {
  interface Space {
    /** The conversations in this space that the user is in. */
    readonly conversations: Conversations;
    readonly listing: ChannelList;
    /** Set only if this space is a conversation. */
    readonly conversation: Observable<ConversationRow | undefined>;
    /** The stored summary from which this conversation was listed before it was loaded. */
    readonly listed?: ListedConversation;
    /** The source of every label that names its readers. */
    readonly description: Observable<SpaceDescription>;
    /**
     * The user's conversations, private notes and guest copies in this workspace, including those
     * that a block hides. Complete once `Engine.isWhole`.
     */
    readonly innerSpaces: Observable<readonly SpaceDescription[]>;
    readonly requests: ConversationRequests;
  }
}

async function findIdle(engine: Engine, records: StoredRecords): Promise<void> {
  const { held, first } = engine;
  const { IdleConversations: Loaded } = await loadLeader();
  const settings = held.personal.get();
  // Programs open every conversation.
  if (settings === undefined || held.isClosed || first === undefined) return;
  const idle = new Loaded(engine, settings);
  held.idle = idle;
  held.idleConversations = idle;
  await idle.begin(records);
}

export const conversationsFeature: Feature = {
  name: "conversations",
  needs: [commentsFeature],
  tab(engine) {
    const { held } = engine;
    held.findIdle = (records) => findIdle(engine, records);
    return {
      conversations: {
        start: (within, conversation) => startConversation(engine, within, conversation),
        async onlyMe(within) {
          // Untranslated: an error for programs.
          if (engine.isRevoked.get()) throw new Error("This device was revoked.");
          return onlyMe(held, within);
        },
        async openList(space, scope) {
          const { LiveChatList } = await loadLeader();
          return new LiveChatList(held, space, scope);
        },
      },
    };
  },
  space(space) {
    const { core, engine } = space;
    const conversations = space.register(new Conversations());
    const listing = new ChannelList(space);
    space.register({ close: conversations.followNames(core) });
    // `innerSpaces` is derived from these.
    Object.assign(space, {
      conversations,
      conversation: listing.conversation,
      description: derived(
        [descriptionOf(core, engine.settings), listing.numberedName],
        (description, name) => (name === undefined ? description : { ...description, name }),
      ),
    });
    return {
      nested: conversations,
      listing,
      innerSpaces: innerSpacesOf(space, conversations.all),
      requests: conversationRequests(core),
    };
  },
  loadLeader,
};
