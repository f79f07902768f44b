/** The catalog of Node and of workers: English. A page's build uses page-catalog.ts instead. */
import { compileMessage } from "@lingui/message-utils/compileMessage";
import type { Catalog } from "./translator.ts";

export const catalog: Catalog = {
  language: "en",
  messages: {},
  compile: compileMessage,
  isolates: false,
};
