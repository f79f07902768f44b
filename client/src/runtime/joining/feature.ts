/** The list of invites, join requests, and codes that people pass by hand. */
import type { ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { AskedRow, AskerRow, InviteRow, InviteRefusal } from "../../engine/api/invites.ts";
import type { HandAnswer } from "../../engine/api/sync.ts";
import { handRequest } from "../../engine/core/leader-requests.ts";
import type { Feature } from "../../engine/feature.ts";
import { askedRows } from "../../engine/invites/asked-rows.ts";
import { askerRows, inviteRows } from "../../engine/invites/invite-rows.ts";
import { loadMemberActions } from "../../engine/tab/load-actions.ts";
import type { Observable } from "../../platform/observable.ts";
import { answerRequest } from "./api.ts";

const loadLeader = () => import("./leader.ts");

declare module "../../engine/engine.ts" {
  interface Engine {
    /** Join requests from the user's devices, each listed until it is accepted or deleted. */
    readonly asked: Observable<readonly AskedRow[]>;
    readonly joining: {
      /** Sends a join request, for a link that needs approval. An owner answers when next online. */
      ask(link: string): Promise<"asked" | InviteRefusal>;
      /** Cancels a pending join request, or deletes a finished one. */
      forgetAsked(id: string): Promise<void>;
      /** Undoes `putAway`. False if the user has left the space on another device. */
      bringBack(tag: SpaceTag): Promise<boolean>;
    };
  }
}

declare module "../../engine/space.ts" {
  interface Space {
    readonly invites: {
      readonly rows: Observable<readonly InviteRow[]>;
      /** Pending join requests, oldest first. Empty unless the user is an owner. */
      readonly askers: Observable<readonly AskerRow[]>;
      /** Answers a join request. False if that could not be delivered; it then stays pending. */
      answer(asker: ReplicaId, letsIn: boolean): Promise<boolean>;
      revoke(
        invite: string,
      ): Promise<{ readonly kind: "done" } | { readonly kind: "failed"; readonly detail: string }>;
      /** Creates a code to pass to another member by hand, to connect without a relay. */
      makeHandCode(): Promise<HandAnswer>;
      /** Like `makeHandCode`, for a non-member, who joins with the code. */
      inviteByHand(): Promise<HandAnswer>;
      /** Accepts another device's code. The result may contain a reply code for that device. */
      takeHandCode(text: string): Promise<HandAnswer>;
    };
  }
}

export const joiningFeature: Feature = {
  name: "joining",
  tab: (engine) => ({
    asked: askedRows(engine.held.personal),
    joining: {
      async ask(link) {
        const { ask } = await loadLeader();
        const found = await engine.findInvite(link);
        return "preview" in found
          ? ask(engine.device, engine.held.personalSpace()[1], found)
          : found;
      },
      forgetAsked: async (id) => engine.held.personalSpace()[1].set(id, ""),
      async bringBack(tag) {
        const { listedIn, recordOf } = await loadMemberActions();
        const space = listedIn(engine.held.personalSpace()[1], tag);
        if (space === "unknown" || space?.state !== "in") return false;
        await engine.held.entry.enterOwn(tag, recordOf(engine.device, space));
        return true;
      },
    },
  }),
  space: ({ core, link, tag }) => ({
    invites: {
      rows: inviteRows(core, link.status),
      askers: askerRows(core, link.status),
      answer: (asker, letsIn) => link.ask(answerRequest, tag, { asker, letsIn }),
      async revoke(invite) {
        const { revokeInvite } = await loadMemberActions();
        return revokeInvite(core, link, invite);
      },
      makeHandCode: () => link.ask(handRequest, tag, undefined),
      async inviteByHand() {
        const { inviteByHand } = await loadMemberActions();
        return inviteByHand(core, link);
      },
      takeHandCode: (text) => link.ask(handRequest, tag, text),
    },
  }),
  loadLeader,
};
