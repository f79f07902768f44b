import type { LeaderCommand } from "../core/tabs.ts";

const kinds = ["send files", "fetch file", "leave file"] as const;

export type FileCommand = Extract<LeaderCommand, { kind: (typeof kinds)[number] }>;

export const isFileCommand = (command: LeaderCommand): command is FileCommand =>
  kinds.some((kind) => kind === command.kind);
