/** The public entry point of the `skein` package (docs/sdk.md). */
import { openDevice } from "./open.ts";
import type { FullSkein, SkeinOptions } from "./types.ts";

/** @public */
export {
  ProviderError,
  type ProviderErrorCode,
  SkeinError,
  type SkeinErrorCode,
} from "./errors.ts";
/** @public */
export type {
  AllDaySpan,
  CalendarOptions,
  CalendarPreview,
  CreatedEvent,
  EventDetails,
  EventFacts,
  EventOccurrence,
  EventRange,
  ImportCalendarOptions,
  ImportedCalendar,
  NewEvent,
  PreviewedEvent,
  TimedSpan,
} from "./event-types.ts";
/** @public */
export type {
  CellInput,
  CellOutput,
  ListColumn,
  ListColumnType,
  ListContent,
  ListRow,
  NewListColumn,
  RowInput,
} from "./list-types.ts";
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
} from "./provider-types.ts";
/** @public */
export type { AddFileOptions, DeviceInfo, FileInfo, InviteInfo, Revocation } from "./tool-types.ts";
export type * from "./types.ts";

/** Opens a device folder and starts syncing. One process can hold a folder at a time. */
export function openSkein(options: SkeinOptions): Promise<FullSkein> {
  return openDevice(options);
}
