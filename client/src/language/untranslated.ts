/**
 * Replaces t.ts in `skein/browser`, whose messages are English, so that it needs no ICU formatter.
 * It fills in plain placeholders only.
 */
import type { Values } from "./translator.ts";

/** @public */
export const t = (message: string, values: Values = {}): string =>
  message.replaceAll(/\{(\w+)\}/g, (_, name: string) => String(values[name]));

/** @public */
export const locale = "en-GB";

/** @public */
export const withoutIsolates = (text: string): string => text;
