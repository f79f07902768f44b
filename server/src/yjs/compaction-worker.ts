/** The worker thread that compacts Yjs documents, one at a time. */
import { parentPort } from "node:worker_threads";
import { compact, type Compacted, type CompactionInput } from "./compaction.ts";

/** Messages to the main thread: "begun", then the result or an error. */
export type CompactionMessage = "begun" | Compacted | Error;

if (parentPort === null) throw new Error("compaction-worker.ts must be run as a worker");
const port = parentPort;
const answer = (message: CompactionMessage): void => port.postMessage(message);

port.on("message", (input: CompactionInput) => {
  answer("begun");
  compact(input).then(answer, (error: unknown) =>
    answer(error instanceof Error ? error : new Error(String(error))),
  );
});
