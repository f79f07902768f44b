/** The notices of the problems bar that the first paint does not wait for. They load together. */
import { afterFrames } from "../../ui/frames.ts";
import { later, laterOrNothing } from "../../ui/later.tsx";

const load = () => import("./problem-lines.ts");
export const DepartureLine = later(async () => (await load()).DepartureLine);
export const RelayQuestion = later(async () => (await load()).RelayQuestion);
export const DeviceLimitWarning = laterOrNothing(async () => (await load()).DeviceLimitWarning);

// These are always mounted, and usually have nothing to show.
const loadAfterPaint = () => afterFrames(2).then(load);
export const DataLossWarning = laterOrNothing(async () => (await loadAfterPaint()).DataLossWarning);
export const QuotaWarning = laterOrNothing(async () => (await loadAfterPaint()).QuotaWarning);
export const ReminderLines = laterOrNothing(async () => (await loadAfterPaint()).ReminderLines);
export const UnfinishedWorkLines = laterOrNothing(
  async () => (await loadAfterPaint()).UnfinishedWorkLines,
);
