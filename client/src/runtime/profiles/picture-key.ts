/**
 * The key in the personal settings for a member, and in a space's settings for the space. The leader
 * needs it without the code that reads images.
 */
export const pictureKey = "picture";
