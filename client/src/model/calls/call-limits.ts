/** The limits and deadlines of calls (docs/protocol/calls.md). */
import { otherParticipantsMax } from "../../platform/call-port.ts";

export const participantsMax: number = otherParticipantsMax + 1;
/** A shared screen counts as a camera. */
export const camerasMax = 4;

export const ringMs = 45_000;
export const statusEveryMs = { ringing: 1_000, joined: 5_000 } as const;
/** A caller who is silent for this long stops ringing. */
export const ringFreshMs = 6_000;
/** A participant who is silent for this long is dropped. */
export const participantExpiresMs = 20_000;
/** A newcomer listens for this long before their rank is final. */
export const settleMs = 3_000;
/** A connection that is down for this long is reported, and tried again. */
export const connectWithinMs = 10_000;
/** Someone who is alone in a channel's call for this long has probably forgotten the microphone. */
export const aloneMsMax = 5 * 60_000;
/** How often the owner of a `CallRoom` must call `tick`. */
export const callTickMs = 250;
