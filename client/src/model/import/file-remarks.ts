/** Sentences about an imported file. It loads no parser. */
import { isolate, language, t } from "../../language/t.ts";

/** In English a remark continues the file's name as a sentence. Other languages set it apart. */
export const separator = language === "en" ? " " : ": ";

export const fileRemark = (file: string, remark: string): string =>
  isolate(file) + separator + remark;

export const encodingRemark = (encoding: string): string =>
  t(
    "has bytes that are invalid in UTF-8, and was read as {encoding}: look at letters with accents",
    {
      encoding,
      context: "remark after a file name",
    },
  );
