/** Exports private channels and direct conversations, each of which is a space of its own. */
import { fileNames } from "../../model/export/file-names.ts";
import { conversationFileName, privateFolder } from "../../model/export/private-layout.ts";
import { spaceFileName } from "../../model/export/space-file.ts";
import { until } from "../../platform/observable.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";
import { type Exported, type ExportOptions, ExportRefused, type ExportTarget } from "./transfer.ts";
import type { KindOfSpace, SpaceDescription } from "../../engine/api/space-kind.ts";

export interface ExportedWithPrivate extends Exported {
  /** The names of conversations that have not finished syncing, and were left out. */
  readonly skipped?: readonly string[];
}

const isExported: Readonly<Record<KindOfSpace, boolean>> = {
  workspace: true,
  conversation: true,
  "private notes": true,
  // A guest copy duplicates a note that is exported from its own space.
  "guest copy": false,
  personal: false,
};

/** The space, and the conversations and private notes that this member has in it, even if a block hides them. */
export async function exportWithPrivate(
  app: Engine,
  space: Space,
  target: ExportTarget,
  options: ExportOptions,
): Promise<ExportedWithPrivate> {
  const own = await space.exportTo(target, options);
  await until(app.isWhole, () => app.isWhole.get());
  const inner = space.innerSpaces.get().filter(({ kind }) => isExported[kind]);
  const rest = await exportEach(app, inner, `${privateFolder}/`, target, options);
  return {
    ...rest,
    ...own,
    missing: own.missing + rest.missing,
    isBehind: own.isBehind || rest.isBehind,
  };
}

/** Exports one conversation. Duplicates that the app shows as one each get a folder. */
export async function exportParts(
  app: Engine,
  conversation: Space,
  target: ExportTarget,
  options: ExportOptions,
): Promise<ExportedWithPrivate> {
  const { name = "", parts } = conversation.conversation.get() ?? {};
  if (parts === undefined) return exportConversation(conversation, target, options);
  const rows = parts.map(({ space }) => ({ space, name }));
  return { name, ...(await exportEach(app, rows, "", target, options)) };
}

async function exportEach(
  app: Engine,
  rows: readonly Pick<SpaceDescription, "space" | "name">[],
  prefix: string,
  target: ExportTarget,
  options: ExportOptions,
): Promise<Omit<ExportedWithPrivate, "name">> {
  const nameFor = fileNames();
  const parts: Exported[] = [];
  const skipped: string[] = [];
  for (const { space: tag, name } of rows) {
    const conversation = app.space(tag);
    if (conversation === undefined) continue;
    const folder = prefix + nameFor(name);
    const inFolder: ExportTarget = {
      write: (path, bytes) => target.write(`${folder}/${path}`, bytes),
    };
    try {
      parts.push(await exportConversation(conversation, inFolder, options));
    } catch (error) {
      if (!(error instanceof ExportRefused)) throw error;
      skipped.push(name);
    }
  }
  return {
    missing: parts.reduce((sum, { missing }) => sum + missing, 0),
    isBehind: parts.some(({ isBehind }) => isBehind),
    skipped,
  };
}

const exportConversation = (
  conversation: Space,
  target: ExportTarget,
  options: ExportOptions,
): Promise<Exported> =>
  conversation.exportTo(
    {
      write: (path, bytes) =>
        target.write(path === spaceFileName ? conversationFileName : path, bytes),
    },
    options,
  );
