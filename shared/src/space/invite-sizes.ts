/** The sizes of an invite link's parts. */

export const inviteCodeBytes = 8;
export const inviteSecretBytes = 16;
export const inviteCodeHashBytes = 16;
/** The limit on the address of a relay. */
export const addressBytesMax = 256;
