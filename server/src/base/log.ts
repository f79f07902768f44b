/**
 * The relay's log: one JSON object per line on standard error. Standard output is reserved for the
 * startup message. Each event carries the id of the HTTP request that began it, which a trusted
 * proxy may supply. Never log a space tag, replica id, address, name or payload.
 */
import { type LevelWithSilent, type Logger, pino } from "pino";

export type Log = Pick<Logger, "fatal" | "error" | "warn" | "info" | "debug" | "child">;

export function openLog(
  level: LevelWithSilent,
  // Writes immediately, so that the last lines before an exit are not lost. The volume is low.
  write: (line: string) => void = (line) => process.stderr.write(line),
): Log {
  return pino(
    {
      level,
      // The process supervisor records the pid and host name.
      base: null,
      serializers: { error: withoutIds },
      timestamp: () => `,"time":"${new Date().toISOString()}"`,
      formatters: { level: (label) => ({ level: label }) },
    },
    { write },
  );
}

/** Matches hexadecimal ids, tags and keys, which assertion messages can contain. */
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
