/** Maintains the daily backups in a thread, since copying and hashing would block the relay. */
import { parentPort, workerData } from "node:worker_threads";
import type { Config } from "../base/config.ts";
import { openBucket } from "../blobs/open-bucket.ts";
import { type DailyBackupOptions, maintainBackups } from "./daily-backup.ts";

export type BackupTask = Pick<Config, "dataFolder" | "databaseUrl" | "s3"> &
  Pick<DailyBackupOptions, "folder" | "retentionDays" | "series" | "nowMs">;

const { dataFolder, databaseUrl, s3, ...task } = workerData as BackupTask;
const bucket = await openBucket(s3);
await maintainBackups({
  ...task,
  address: { dataFolder, databaseUrl, bucket },
  warn: (message) => parentPort?.postMessage(message),
});
