/** The `skein check-turn` command, which tests the relay's TURN settings against the server. */
import { createSecureContext, getCACertificates, type SecureContext } from "node:tls";
import { readConfig } from "../base/config.ts";
import { runChecks } from "./check-command.ts";
import { addEnvFileOptions, newCommand } from "./command-line.ts";
import type { Terminal } from "./terminal.ts";
import { checkTurn, type TurnFinding } from "./turn-checks.ts";

/** Returns the exit code: 0 if no URL failed, 1 if one did, 2 for wrong arguments or settings. */
export function checkTurnMain(
  args: readonly string[],
  terminal: Terminal = process,
): Promise<number> {
  const command = addEnvFileOptions(newCommand("skein check-turn", terminal)).description(
    "Send data through each URL in SKEIN_TURN, with a credential made from SKEIN_TURN_SECRET. " +
      "Run it on another network than the TURN server's to check the firewall too.",
  );
  return runChecks(command, args, terminal, {
    run: (extraCa) => checkSettings(terminal.env, extraCa),
    format,
  });
}

function checkSettings(
  env: Terminal["env"],
  extraCa: readonly string[],
): Promise<readonly TurnFinding[]> {
  // The relay's other settings can name files that this machine lacks.
  const settings = Object.entries(env).filter(([name]) => name.startsWith("SKEIN_TURN"));
  const verdict = readConfig(Object.fromEntries(settings));
  if (verdict.kind === "refused") throw new Error(verdict.problems.join("\n"));
  const { turn } = verdict.config;
  if (turn === undefined) throw new Error("TURN is off. Set SKEIN_TURN and SKEIN_TURN_SECRET.");
  const usesTls = turn.urls.some((url) => url.startsWith("turns:"));
  const tls = usesTls && { secureContext: trusting(extraCa) };
  return checkTurn(turn, { now: Date.now, ...tls });
}

function trusting(extraCa: readonly string[]): SecureContext {
  const ca = [...getCACertificates("default"), ...getCACertificates("system"), ...extraCa];
  return createSecureContext({ ca: [...new Set(ca)] });
}

const format = ({ status, url, message, fix }: TurnFinding): string =>
  [status.padEnd(9) + url, message, ...(fix ? [`Fix: ${fix}`] : [])].join(`\n${" ".repeat(9)}`);
