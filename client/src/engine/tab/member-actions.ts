/**
 * The actions that create, join and leave spaces, and change their members. Every tab loads them
 * with the leader's code.
 */
export { awaitRevocations, revocationPending } from "../devices/await-revocations.ts";
export { foundSpace, newPerson } from "../devices/first-setup.ts";
export { judgeOffer } from "../devices/judge-offer.ts";
export { removeOther } from "../devices/removal-lock.ts";
export { setSigned } from "../devices/signed-settings.ts";
export { listedIn, recordOf } from "../devices/space-list.ts";
export { acceptInvite, createInvite, findInvite, inviteByHand } from "../invites/invites.ts";
export { revokeInvite } from "../invites/revoke-invite.ts";
export { admit, removeMember, setRole } from "../keys/member-changes.ts";
export { finishLeaving } from "../spaces/leaving.ts";
