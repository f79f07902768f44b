/** How a note looks as a Word file. Untranslated: Word recognises its styles by their English names. */
import type { ILevelsOptions, IRunOptions, IStylesOptions } from "docx";
import { plainMarker } from "../note/colour-marks.ts";
import { stringOf } from "../note/source-syntax.ts";
import type { SavedNode } from "./space-file.ts";

/** The indentation of one list level, in twentieths of a point. */
export const indentTwips = 480;

/** Sizes are in half points. */
const heading = (size: number, outlineLevel?: number) => ({
  run: { size, bold: true, color: "000000" },
  paragraph: {
    keepNext: true,
    spacing: { before: 240, after: 120 },
    ...(outlineLevel !== undefined && { outlineLevel }),
  },
});

const codeFont = { font: "Consolas", size: 20 };

export const wordStyles: IStylesOptions = {
  default: {
    document: { run: { font: "Calibri", size: 22 }, paragraph: { spacing: { after: 120 } } },
    title: heading(44),
    heading1: heading(36, 0),
    heading2: heading(30, 1),
    heading3: heading(26, 2),
    heading4: heading(24, 3),
    heading5: heading(22, 4),
    heading6: heading(22, 5),
  },
  paragraphStyles: [
    {
      id: "Quote",
      name: "Quote",
      run: { color: "444444" },
      paragraph: { indent: { start: indentTwips } },
    },
    { id: "SourceCode", name: "Source Code", run: codeFont },
    { id: "Caption", name: "caption", run: { italics: true, size: 20 } },
    { id: "Summary", name: "Summary", run: { bold: true }, paragraph: { keepNext: true } },
    { id: "TableHeading", name: "Table Heading", run: { bold: true } },
  ],
  characterStyles: [{ id: "Code", name: "Code", run: codeFont }],
};

const numberFormats = new Map<string, NonNullable<ILevelsOptions["format"]>>([
  ["a", "lowerLetter"],
  ["A", "upperLetter"],
  ["i", "lowerRoman"],
  ["I", "upperRoman"],
]);

/** Word has nine levels. A task has a checkbox instead of a marker. */
export function listLevels(list: string, start: number, type: string): ILevelsOptions[] {
  return Array.from({ length: 9 }, (_, level) => ({
    level,
    style: { paragraph: { indent: { start: (level + 1) * indentTwips, hanging: 360 } } },
    ...(list === "orderedList"
      ? {
          format: numberFormats.get(type) ?? "decimal",
          text: `%${level + 1}.`,
          start: Math.max(0, Math.trunc(start) || 0),
        }
      : { format: "bullet", text: list === "taskList" ? " " : "•" }),
  }));
}

const textColours = new Map(
  Object.entries({
    red: "C00000",
    brown: "833C0B",
    green: "2E7D32",
    teal: "00796B",
    blue: "1F4FBF",
    purple: "7030A0",
    gray: "666666",
  }),
);

/** Word's highlighter has no orange. */
const markers = new Map<string, NonNullable<IRunOptions["highlight"]>>([
  ["pink", "red"],
  ["lightgreen", "green"],
  ["lightblue", "cyan"],
  ["plum", "magenta"],
  ["lightgray", "lightGray"],
]);

type Mark = NonNullable<SavedNode["marks"]>[number];

export function markColours(text: Mark | undefined, marker: Mark | undefined): IRunOptions {
  const color = textColours.get(stringOf(text?.attrs?.["color"]));
  const highlight = markers.get(stringOf(marker?.attrs?.["color"])) ?? plainMarker;
  return { ...(color && { color }), ...(marker && { highlight }) };
}
