/**
 * Joins a space by an invite link, retrying until its relay is reachable. A headless peer is
 * usually restarted with the same link, which may have expired by then, so used links are
 * remembered.
 */
import type { Engine } from "../engine/engine.ts";
import { isTransientRefusal, refusalWords } from "../engine/api/refusal-text.ts";

const tryAgainMsMin = 1_000;
const tryAgainMsMax = 60_000;

export interface JoiningOptions {
  readonly app: Engine;
  readonly link: string;
  /** The member's name, if this device has no identity yet. */
  readonly name: string;
  readonly say: (line: string) => void;
  readonly signal: AbortSignal;
  readonly onJoined: (space: string) => Promise<void>;
}

/** Returns the message of a permanent failure, or undefined once joined or aborted. */
export async function join(options: JoiningOptions): Promise<string | undefined> {
  const { app, link, name, say, signal } = options;
  let lastMessage = "";
  for (let waitMs = tryAgainMsMin; !signal.aborted; waitMs = Math.min(2 * waitMs, tryAgainMsMax)) {
    const found = await app.readInvite(link);
    if (found.kind === "invite" && app.me.get() === undefined) await app.introduce(name);
    const joined = found.kind === "invite" ? await app.join(link) : found;
    if (typeof joined === "string") {
      await options.onJoined(joined);
      say(`Joined “${app.space(joined)?.name.get() ?? ""}” as ${app.me.get()?.name ?? ""}`);
      return undefined;
    }
    if (joined.reason === "newer version")
      return "This invite needs a newer version of Skein. Update the skein package.";
    const { title, advice } = refusalWords(joined);
    if (!isTransientRefusal(joined)) return `${title}. ${advice}`;
    const message = `${title}${joined.detail === "" ? "" : ` (${joined.detail})`}`;
    if (message !== lastMessage) say(`${message}: retrying`);
    lastMessage = message;
    await pause(waitMs, signal);
  }
  return undefined;
}

function pause(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((done) => {
    const finish = (): void => {
      clearTimeout(timer);
      signal.removeEventListener("abort", finish);
      done();
    };
    const timer = setTimeout(finish, ms);
    signal.addEventListener("abort", finish);
  });
}
