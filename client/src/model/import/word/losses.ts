/** What a Word file can contain that a note cannot, as the import report words it. */
import { t } from "../../../language/t.ts";

export const losses = {
  changes: t("has tracked changes, which were accepted", { context: "remark after a file name" }),
  comments: t("has comments, which were left out", { context: "remark after a file name" }),
  hidden: t("has hidden text, which was left out", { context: "remark after a file name" }),
  headers: t("has headers or footers, which were left out", {
    context: "remark after a file name",
  }),
  boxes: t("has text boxes, which became paragraphs", { context: "remark after a file name" }),
  drawings: t("has charts, shapes or embedded files, which were left out", {
    context: "remark after a file name",
  }),
  equations: t("has equations, which became formulas: check them", {
    context: "remark after a file name",
  }),
  linkedPictures: t("has pictures that are stored outside the file, which were left out", {
    context: "remark after a file name",
  }),
  oddPictures: t("has pictures that browsers cannot show, which became attachments", {
    context: "remark after a file name",
  }),
  places: t("has links to places other than headings, which became text", {
    context: "remark after a file name",
  }),
  unknown: t("has other content that Skein cannot read, which was left out", {
    context: "remark after a file name",
  }),
} as const;

export type Loss = keyof typeof losses;
