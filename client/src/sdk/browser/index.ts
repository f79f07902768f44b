/** The public entry point of `skein/browser` (docs/editors.md). Importing it touches no browser API. */
import { openInBrowser } from "./open.ts";
import type { FullBrowserSkein } from "../types.ts";
import type { BrowserOptions } from "./types.ts";

/** @public */
export {
  ProviderError,
  type ProviderErrorCode,
  SkeinError,
  type SkeinErrorCode,
} from "../errors.ts";
/** @public */
export type {
  Author,
  Authors,
  AutomergeHandle,
  ConnectOptions,
  Delivery,
  DocumentInfo,
  LateEdits,
  Provider,
  ProviderEvents,
  ProviderStatus,
  SharedDocument,
} from "../provider-types.ts";
/** @public */
export type {
  AddFileOptions,
  DeviceInfo,
  FileInfo,
  InviteInfo,
  Revocation,
} from "../tool-types.ts";
/** @public */
export type {
  CreateSpaceOptions,
  FullBrowserSkein,
  FullBrowserSpace,
  InviteOptions,
  Member,
  Role,
  WaitOptions,
} from "../types.ts";
export type * from "./types.ts";

/** Opens this browser's device and starts syncing. Its tabs share one database and one connection. */
export function openSkein(options: BrowserOptions): Promise<FullBrowserSkein> {
  return openInBrowser(options);
}
