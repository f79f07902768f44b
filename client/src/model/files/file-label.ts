/** A file's name, as it is safe to display. */
import { t } from "../../language/t.ts";
import { isVoice } from "./voice-name.ts";

const controls = /[\p{Cc}\p{Bidi_Control}]/gu;

/** Removes control and bidirectional characters, which could make a file name look like another. */
export const plainName = (name: string): string => name.replaceAll(controls, "") || t("File");

export const fileLabel = (name: string): string =>
  isVoice(name) ? t("Voice message") : plainName(name);
