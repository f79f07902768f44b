/** The lazy entry of the notices that open a dialog, or first have to read the disk. */
export { DataLossWarning } from "../devices/data-loss-warning.tsx";
export { QuotaWarning } from "../files/quota-warning.tsx";
export { ReminderLines } from "../reminders/reminder-lines.tsx";
export { RelayQuestion } from "../sync/relay-question.tsx";
export { DepartureLine } from "./departure-line.tsx";
export { DeviceLimitWarning } from "./device-limit.tsx";
export { UnfinishedWorkLines } from "./unfinished-work.tsx";
