/** Announcement-only channels, deleting all of a member's messages, and blocking. */
import type { Moderation } from "@skein/client/runtime/moderation/api.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { Register } from "../model/register.ts";
import { counts } from "../model/rules.ts";
import { all, surelyIf } from "../model/verdict.ts";
import { type Feature, mostlyOwners, skipUnless, type Turn } from "../turn.ts";
import { startDirect } from "./audiences.ts";
import { pickChannel, publishing } from "./chat.ts";

const moderationOf = (turn: Turn): Promise<Moderation> =>
  turn.space(turn.model.workspace).moderation();

export const moderation: Feature = {
  ...publishing,
  setAnnouncementOnly: {
    weight: 4,
    by: mostlyOwners,
    async run(turn) {
      const [channel, isOn, { model }] = [pickChannel(turn), turn.random.chance(0.75), turn];
      skipUnless(channel.audience === model.workspace);
      await turn.attempt(
        (await moderationOf(turn)).setAnnouncementOnly(channel.id, isOn),
        turn.is("owner"),
      );
      const act = turn.did(
        isOn ? "makes a channel announcement-only" : "opens a channel to editors",
      );
      channel.isAnnouncementOnly.write(act, isOn, () =>
        counts(model, act, model.workspace, "owner"),
      );
    },
  },
  deleteMessagesOf: {
    weight: 1,
    by: mostlyOwners,
    async run(turn) {
      const [author, { model }] = [turn.otherMember(), turn];
      await turn.attempt((await moderationOf(turn)).deleteMessagesOf(author.id), turn.is("owner"));
      const act = turn.did(`deletes the messages of ${author.name}`);
      model.purges.push({ act, author });
      const cards = model.events.flatMap(({ card }) => card ?? []);
      for (const { channel, isDeleted, act: posted } of [...model.messages, ...cards]) {
        if (channel.audience !== model.workspace || posted.device.person !== author) continue;
        // A message that crossed its author's demotion may never have left their device.
        const hasArrived = (): boolean =>
          act.sees.has(posted) && counts(model, posted, model.workspace, "editor") === "yes";
        isDeleted.write(act, true, () =>
          all(counts(model, act, model.workspace, "owner"), surelyIf(hasArrived())),
        );
      }
    },
  },
};

export const blocking: Feature = {
  setBlocked: {
    weight: 3,
    async run(turn) {
      if (turn.random.chance(0.5)) await startDirect(turn);
      const [other, isBlocked] = [turn.otherMember(), turn.random.chance(0.8)];
      await turn.attempt((await moderationOf(turn)).setBlocked(other.id, isBlocked), "yes");
      const act = turn.did(`${isBlocked ? "blocks" : "unblocks"} ${other.name}`);
      const block = getOrInsert(turn.person.blocks, other, () => new Register(false));
      block.write(act, isBlocked, () => surelyIf(!act.mayBeLost));
    },
  },
};
