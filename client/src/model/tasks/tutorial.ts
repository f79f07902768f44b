/**
 * The Welcome note's checklist.
 * Untranslated: task lists recognise it by its English text, which existing notes have too.
 */

const tutorialItems: readonly string[] = [
  "Invite someone with the button in the sidebar",
  "Say hello in the general channel",
  "Go offline and keep writing: nothing gets lost",
];

const earlierItems: readonly string[] = [
  "Invite somebody, with the button in the sidebar",
  "Say hello in the channel general",
  "Switch the network off and go on writing: nothing gets lost",
];

export const isTutorialItem = (text: string): boolean =>
  tutorialItems.includes(text) || earlierItems.includes(text);
