/** The `skein doctor` command, which checks a relay's public address and prints what to fix. */
import { runChecks } from "./check-command.ts";
import { newCommand } from "./command-line.ts";
import { diagnose, type Finding } from "./doctor-checks.ts";
import type { Terminal } from "./terminal.ts";

/** Returns the exit code: 0 if no check failed, 1 if one did, 2 for wrong arguments. */
export function doctorMain(args: readonly string[], terminal: Terminal = process): Promise<number> {
  const command = newCommand("skein doctor", terminal)
    .description(
      "Check TLS, origin, WebSocket upgrade, upload size and the age of the last backup.",
    )
    .argument("<url>", "the address that people open");
  return runChecks(command, args, terminal, {
    run: (extraCa) => diagnose(parseAddress(command.args[0] ?? ""), extraCa),
    format,
  });
}

function parseAddress(text: string): URL {
  const url = URL.parse(text.includes("://") ? text.replace(/^ws/, "http") : `https://${text}`);
  if (url !== null && /^https?:$/.test(url.protocol)) return url;
  throw new Error(`${text} is not a web address. Example: skein doctor https://skein.example`);
}

const format = ({ status, check, message, fix }: Finding): string =>
  `${status.padEnd(9)}${check.padEnd(11)}${message}${fix ? `\n${" ".repeat(20)}Fix: ${fix}` : ""}`;
