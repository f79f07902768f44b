/** Implements the SDK's methods that create channels and direct conversations. */
import { foldedName } from "../model/chat/channel-names.ts";
import type { Engine } from "../engine/engine.ts";
import type { Space } from "../engine/space.ts";
import { channelsOf, findChannel } from "./channels.ts";
import { SkeinError } from "./errors.ts";
import { type Lifetime, when } from "./lifetime.ts";
import { checkName } from "./names.ts";
import { pick } from "./pick.ts";
import { change } from "./turns.ts";
import type { Channel, FullSpace } from "./types.ts";

type Conversations = Pick<FullSpace, "createChannel" | "startConversation">;

export function conversationsFacade(app: Engine, space: Space, life: Lifetime): Conversations {
  async function describe(channel: string): Promise<Channel> {
    const { id, name, kind } = await findChannel(app, space, channel);
    return { id, name, kind };
  }

  async function checkUnused(name: string): Promise<void> {
    checkName(name);
    const channels = await channelsOf(app, space);
    if (
      channels.some((each) => each.kind !== "direct" && foldedName(each.name) === foldedName(name))
    )
      throw new SkeinError(
        "invalid-input",
        `A channel with the \`name\` "${name}" exists already.`,
      );
  }

  /** @param name makes it a private channel. */
  async function converse(members: readonly string[], name?: string): Promise<Channel> {
    await space.core.ready;
    if (space.isRemoved.get()) throw new SkeinError("read-only", "This member was removed.");
    const ids = members.map((member) => pick("member", space.members.get(), member).id);
    const others = [...new Set(ids)].filter((id) => id !== space.core.me);
    if (name === undefined && others.length === 0)
      throw new SkeinError("invalid-input", "`members` must include someone else.");
    const tag = await app.conversations.start(
      space.tag,
      name === undefined ? { kind: "direct", others } : { kind: "private", name, others },
    );
    const isStarted = (one: { readonly space: string }): boolean => one.space === tag;
    const inner = await when(space.innerSpaces, (all) => all.some(isStarted), life.signal);
    if (inner.find(isStarted)?.isBlocked === true)
      throw new SkeinError("invalid-input", "You blocked one of `members`. Unblock them first.");
    return describe(space.conversations.rows.get().find(isStarted)?.channel ?? tag);
  }

  return {
    createChannel: (given, { members } = {}) =>
      life.write(async () => {
        const name = given.trim().replace(/^#/, "");
        if (members !== undefined) return checkUnused(name).then(() => converse(members, name));
        return describe(
          await change(space, life, () =>
            checkUnused(name).then(() => space.catalog.createChannel(name)),
          ),
        );
      }),
    startConversation: (members) => life.write(() => converse(members)),
  };
}
