/** Attaches the files in HTML pasted from another space, or from a note with other readers. */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../../language/t.ts";
import { plainName } from "../../../model/files/file-label.ts";
import { formatNames } from "../../../language/formatting.ts";
import { attributeOf } from "./html-attribute.ts";
import type { PuttingFiles } from "./put-files.ts";

const divTag = /<div\s(?:[^<>"']|"[^"]*"|'[^']*')*>/giu;
const namesShownMax = 10;

const advice = {
  unknown: t("The original is not on this device, or was deleted."),
  unavailable: t("Keep Skein open until it is downloaded, or paste again later."),
  full: t("There is not enough storage on this device."),
  failed: t("Please paste again."),
};

/** Resolves with a message for each kind of problem. The text is pasted in any case. */
export async function copyPastedFiles(
  { app, space, note, onWords }: Omit<PuttingFiles, "editor">,
  html: string,
): Promise<string[]> {
  const tags = (html.match(divTag) ?? []).filter((tag) => attributeOf(tag, "data-file") !== "");
  const [first] = tags;
  if (first === undefined) return [];
  onWords(t("Copying pasted files"));
  const labels = new Map(
    tags.map((tag) => [attributeOf(tag, "data-file"), attributeOf(tag, "data-name")]),
  );
  // All files of a paste have the same source.
  const [fromSpace = "", fromNote = ""] = attributeOf(first, "data-source").split("/");
  const from = { space: fromSpace as SpaceTag, note: fromNote as DocumentId };
  const names = [...labels.keys()];
  const problems = await app.sharing
    .copyFiles(from, { space: space.tag, note: note.id }, names)
    .catch((error: unknown) => {
      const isFull = error instanceof Error && "kind" in error && error.kind === "quota";
      return new Map(names.map((name) => [name, isFull ? "full" : "failed"]));
    });
  return Object.entries(advice).flatMap(([problem, text]) => {
    const lost = [...labels]
      .filter(([name]) => problems?.get(name) === problem)
      .map(([, label]) => t("“{name}”", { name: plainName(label) }));
    return lost.length === 0
      ? []
      : `${t("{files} could not be copied.", { files: formatNames(lost, namesShownMax) })} ${text}`;
  });
}
