/**
 * The log of a relay: one JSON object a line on standard error, which leaves standard output to the
 * one line for people. It tells what happened to connections, requests and the store, each under the
 * id of the HTTP request that it began with, which a trusted proxy may have given; never a tag, a
 * replica, an address, a name or a payload.
 */
import { type LevelWithSilent, type Logger, pino } from "pino";

export type Log = Pick<Logger, "fatal" | "error" | "warn" | "info" | "debug" | "child">;

export function openLog(
  level: LevelWithSilent,
  // At once, so that the last words of a process are not lost; there are few of them.
  write: (line: string) => void = (line) => process.stderr.write(line),
): Log {
  return pino(
    {
      level,
      // Process and host name are the supervisor's to know.
      base: null,
      serializers: { error: withoutIds },
      timestamp: () => `,"time":"${new Date().toISOString()}"`,
      formatters: { level: (label) => ({ level: label }) },
    },
    { write },
  );
}

/** Ids, tags and keys in hexadecimal, where an assertion put the values it saw into its message. */
const idLike = /[0-9a-f]{16,}/gi;

function withoutIds(error: unknown): unknown {
  if (!(error instanceof Error)) return String(error).replace(idLike, "…");
  return {
    name: error.name,
    message: error.message.replace(idLike, "…"),
    // Only the code: the message of a network error contains addresses.
    cause: error.cause instanceof Error && "code" in error.cause ? error.cause.code : undefined,
    stack: error.stack?.replace(idLike, "…"),
  };
}
