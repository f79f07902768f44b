/** Validates the names of Yjs rooms. */
const lengthMax = 200;

export const roomNameRule = `A room's name has 1 to ${lengthMax} visible characters`;

/** Persian words and emoji sequences contain joiners, and regional flags contain tags. */
const invisible = /(?!\p{Join_Control}|\p{Emoji_Component})\p{C}/u;

export const isRoomName = (name: string): boolean =>
  name.length <= lengthMax && /\P{C}/u.test(name) && !invisible.test(name);
