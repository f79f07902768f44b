/** Adds files to a note. Each is encrypted and stored locally before the text refers to it. */
import type { Editor } from "@tiptap/core";
import { type AttachedFile, fileNameOf } from "@skein/shared/chat/file.ts";
import { t } from "../../../language/t.ts";
import {
  describeWarnings,
  leftOutText,
  type WarnedFile,
} from "../../../model/files/warning-text.ts";
import { showNotice } from "../../../ui/notices.tsx";
import { deviceFailureText } from "../../files/failure-text.ts";
import { prepareFile } from "../../files/prepare/prepare-file.ts";
import { largestOf, largestSetting } from "../../files/sizes.ts";
import type { Engine } from "../../../engine/engine.ts";
import type { OpenNote } from "../../../runtime/notes/api.ts";
import type { Space } from "../../../engine/space.ts";
import { formatBytes, formatBytesOverLimit } from "../../../language/formatting.ts";
import { attributesOf } from "../../../model/note/file-attributes.ts";
import type { FileAttributes } from "../../../model/note/note-file.ts";
import { placeForFiles } from "../editor/place.ts";
import { photoLocationSetting } from "../../../model/settings/photo-location.ts";

export interface PuttingFiles {
  readonly app: Engine;
  readonly space: Space;
  readonly note: OpenNote;
  readonly editor: Editor;
  /** Reports progress or problems as text, or undefined when there is nothing left to show. */
  readonly onWords: (words: string | undefined) => void;
  readonly onAdded?: (file: File) => void;
}

/** @param at The drop position. Defaults to the caret. */
export async function putFiles(
  { app, space, note, editor, onWords, onAdded }: PuttingFiles,
  chosen: readonly File[],
  at: number = editor.state.selection.to,
): Promise<void> {
  const bytesMax = largestOf(app.setting(largestSetting).get()) * 1e6;
  const place = placeForFiles(editor, at);
  const refused: string[] = [];
  const added: WarnedFile[] = [];
  try {
    for (const file of chosen) {
      const name = fileNameOf(file.name);
      if (file.size > bytesMax) {
        refused.push(
          t("“{name}” is {size}; the maximum file size is {maximum}.", {
            name,
            size: formatBytesOverLimit(file.size, bytesMax),
            maximum: formatBytes(bytesMax),
          }),
        );
        continue;
      }
      const showShare = (share: number): void =>
        onWords(t("Reading “{name}”, {percent} %", { name, percent: Math.floor(share * 100) }));
      showShare(0);
      try {
        const stored = await storeWithPreview(app, space, file, showShare);
        if (stored === undefined) {
          refused.push(leftOutText(name));
          continue;
        }
        const { warnings, ...kept } = stored;
        await note.files.attach([kept]);
        if (editor.isDestroyed) return;
        put(editor, place.now, attributesOf(kept));
        added.push({ name, warnings });
        onAdded?.(file);
      } catch (error) {
        refused.push(
          deviceFailureText(error, name) ??
            t("“{name}” could not be read. Folders cannot be added to a note.", { name }),
        );
      }
    }
  } finally {
    place.leave();
    onWords([...refused, ...describeWarnings(added)].join(" ") || undefined);
  }
}

/** Stores and attaches a file without inserting a node. Rejects if it does not fit. */
export async function storeNoteFile(
  { app, space, note }: Pick<PuttingFiles, "app" | "space" | "note">,
  file: File,
): Promise<Partial<FileAttributes>> {
  if (file.size > largestOf(app.setting(largestSetting).get()) * 1e6)
    throw new Error(t("The file exceeds the maximum file size."));
  const stored = await storeWithPreview(app, space, file, () => {});
  if (stored === undefined) throw new Error(leftOutText(file.name));
  const { warnings, ...kept } = stored;
  await note.files.attach([kept]);
  if (warnings.length > 0) showNotice(describeWarnings([{ name: kept.name, warnings }]).join(" "));
  return attributesOf(kept);
}

/** Undefined if the file would share a location against the user's setting. */
async function storeWithPreview(
  app: Engine,
  space: Space,
  file: File,
  onShare: (share: number) => void,
): Promise<(AttachedFile & Required<WarnedFile>) | undefined> {
  const files = await space.files();
  const { signal } = new AbortController();
  const keepsLocation = app.setting(photoLocationSetting).get() === "keep";
  const {
    name,
    content,
    preview: drawn,
    warnings,
  } = await prepareFile(file, {
    keepsLocation,
    photoSize: "displayable",
    hasStill: false,
  });
  if (!keepsLocation && warnings.includes("location stays")) return undefined;
  const small = drawn && (await files.keep(drawn.bytes, () => {}, signal));
  const object = await files.keep(content, (bytes) => onShare(bytes / content.size), signal);
  const preview = small && drawn && { width: drawn.width, height: drawn.height, object: small };
  const kept = { name, object, preview };
  if ((await files.say([kept])).length > 0)
    throw new Error(t("The file was deleted before it could be attached."));
  return { ...kept, warnings };
}

function put(editor: Editor, wanted: number, attrs: Partial<FileAttributes>): void {
  const { content, lastChild } = editor.state.doc;
  // The empty line that follows the previous file is replaced, so that none stays between two files.
  const endsEmpty = lastChild?.type.name === "paragraph" && lastChild.childCount === 0;
  const at = endsEmpty && wanted === content.size ? wanted - 1 : wanted;
  editor.commands.insertContentAt(at, { type: "file", attrs });
  // Add a paragraph after a final file, so that the user can continue typing.
  const { doc } = editor.state;
  if (doc.lastChild?.type.name === "file") {
    editor.commands.insertContentAt(doc.content.size, { type: "paragraph" });
  }
}
