/** Recognises the kinds of `base` blocks by their text, so that the editor needs no parser. */

/** Selects the notes in the folder that is named like the note, as exports lay out a list. */
export const listFilter = 'file.folder + ".md" == this.file.path';

/** Whether the block defines the list whose note holds it. */
export const isListYaml = (yaml: string): boolean => yaml.includes(listFilter);

/** A block that shows a list in another note. It has no title, which some readers may not see. */
export const embedYaml = (list: string, view?: string): string =>
  `list: ${list}${view === undefined ? "" : `\nview: ${JSON.stringify(view)}`}`;

/** The index of a note's own list among its `base` blocks, or -1. */
export const ownBlockIn = (blocks: readonly string[]): number => blocks.findIndex(isListYaml);
