/** What stands above a note's text in an export, for Obsidian and others: YAML, of which JSON is a part. */
export interface NoteHead {
  readonly title: string;
  readonly createdMs: number;
  readonly icon: string | undefined;
  readonly tags: readonly string[];
  readonly template: boolean;
  readonly archived: boolean;
}

export function frontMatterOf(note: NoteHead): string {
  const { title, createdMs, icon, tags, template, archived } = note;
  const lines = [
    `title: ${JSON.stringify(title)}`,
    `created: ${new Date(createdMs).toISOString()}`,
    ...(tags.length > 0 ? [`tags: [${tags.map((tag) => JSON.stringify(tag)).join(", ")}]`] : []),
    ...(icon === undefined ? [] : [`icon: ${JSON.stringify(icon)}`]),
    ...(template ? ["template: true"] : []),
    ...(archived ? ["archived: true"] : []),
  ];
  return `---\n${lines.join("\n")}\n---\n\n`;
}
