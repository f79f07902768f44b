/** Which names a Yjs room can have. */
const lengthMax = 200;

export const roomNameRule = `A room's name has 1 to ${lengthMax} visible characters`;

export const isRoomName = (name: string): boolean =>
  name !== "" && name.length <= lengthMax && !/\p{C}/u.test(name);
