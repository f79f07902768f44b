/** Logs `skein peer`'s lasting connection changes, completed syncs and problems, one a line. */
import type { Trouble } from "../engine/api/trouble.ts";
import type { Network } from "../engine/api/sync.ts";
import type { Observable } from "../platform/observable.ts";
import type { Engine } from "../engine/engine.ts";
import type { Space } from "../engine/space.ts";
import { troubleWords } from "../runtime/api/problem-text.ts";
import { outdatedProblem } from "../sdk/outdated.ts";
import { strandedAdvice } from "../sdk/unsendable.ts";
import { counted } from "../language/formatting.ts";

/** The delay before a change is logged, because networks often drop for a moment. */
const logAfterMs = 2_000;

/** Logs connection changes and problems. Returns a function that stops it. */
export function watchDevice(app: Engine, say: (line: string) => void): () => void {
  const logged = new Set<string>();
  let last = "";

  const logNetwork = (): void => {
    const words = describeNetwork(app.network.get());
    if (words === undefined || words === last) return;
    last = words;
    say(words);
  };
  const logProblems = (): void => {
    const now = app.troubles
      .get()
      // The device's `onError` names the remedy for these.
      .filter((problem) => outdatedProblem(problem) === undefined)
      .map((problem) => describeProblem(problem, app));
    for (const words of now) if (!logged.has(words)) say(words);
    logged.clear();
    for (const words of now) logged.add(words);
  };
  const undo = [soonAfter(app.network, logNetwork), app.troubles.subscribe(logProblems)];
  logProblems();
  return () => {
    for (const each of undo) each();
  };
}

/** Logs when each space is fully synced. Returns a function that stops it. */
export function watchSpaces(app: Engine, say: (line: string) => void): () => void {
  const undo: (() => void)[] = [];
  const watched = new Set<string>();
  const check = (): void => {
    for (const { tag } of app.spaces.get()) {
      const space = app.space(tag);
      if (space === undefined || watched.has(tag)) continue;
      watched.add(tag);
      undo.push(watchSpace(space, say));
    }
  };
  undo.push(app.spaces.subscribe(check));
  check();
  return () => {
    for (const each of undo) each();
  };
}

/** Logs once that the space is fully synced, and again after each disconnection. */
function watchSpace(space: Space, say: (line: string) => void): () => void {
  let isLogged = false;
  const tell = async (): Promise<void> => {
    // The list of notes and channels can lag seconds behind the log on a busy machine.
    await space.catalog.untilCurrent();
    const notes = counted(space.catalog.notes.get().length, "note");
    const channels = counted(space.chat.channels.get().length, "channel");
    say(`“${space.name.get()}” is here in whole: ${notes}, ${channels}`);
  };
  const check = (): void => {
    const { network, equal, missing, coming, devicesDirect } = space.sync.get();
    if (network.kind !== "connected" && devicesDirect === 0) isLogged = false;
    else if (!isLogged && equal && missing === 0 && coming === 0) {
      isLogged = true;
      void tell();
    }
  };
  return soonAfter(space.sync, check);
}

/** Calls `check` shortly after each change, and once at the start. */
function soonAfter(changing: Observable<unknown>, check: () => void): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const ask = (): void => {
    timer ??= setTimeout(() => {
      timer = undefined;
      check();
    }, logAfterMs);
  };
  const stop = changing.subscribe(ask);
  ask();
  return () => {
    stop();
    clearTimeout(timer);
  };
}

function describeNetwork(network: Network): string | undefined {
  switch (network.kind) {
    case "off":
    case "connecting":
      return undefined;
    case "connected":
      return `Connected to ${network.relay}`;
    case "waiting":
      return network.outdated === undefined
        ? `${network.relay} cannot be reached: retrying`
        : `${network.relay} speaks another protocol version: retrying`;
    case "refused":
      return `${network.relay} refused this peer: ${network.reason}`;
  }
}

function describeProblem(problem: Trouble, app: Engine): string {
  if (problem.kind === "fork" && problem.isStranded === true) return strandedAdvice;
  switch (problem.kind) {
    case "storage full":
      return "The disk is full: free some space to resume saving";
    case "storage failed":
      return `The folder cannot be written: ${problem.detail}`;
    case "not opened":
      return `A conversation in this folder cannot be opened: ${problem.detail}`;
    case "relay moved":
      return `An owner has moved a space to ${problem.relay}. This peer follows once it can connect there`;
    case "token needed":
      return `${problem.relay} does not have one of the spaces: set SKEIN_SPACE_TOKEN to its token to upload it`;
    case "update needed":
      return "This folder was written by a newer version of Skein: update to use it";
    default: {
      const name = "space" in problem ? app.space(problem.space)?.name.get() : undefined;
      const { title, advice } = troubleWords(problem, name);
      return `${title}. ${advice}`;
    }
  }
}
