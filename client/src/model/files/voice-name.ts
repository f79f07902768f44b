/** Recognises a voice message by its file name. */

export const isVoice = (name: string): boolean => /^Voice message\.(m4a|weba)$/.test(name);
