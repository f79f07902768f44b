/** Where an export has private channels and direct conversations: `private/NAME/`, laid out like a space. */

export const privateFolder = "private";

/** Takes the place of `space.json`, so that no version of Skein imports the folder as a space. */
export const conversationFileName = "skein-conversation.json";
