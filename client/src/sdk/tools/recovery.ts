/** Reveals, uses and deletes a person's recovery words. */
import { parseCarried } from "@skein/shared/space/linking-secret.ts";
import { seedOfWords } from "../../engine/devices/custody.ts";
import { recoveryKey } from "../../engine/devices/recovery-use.ts";
import type { FullBrowserSpace } from "../types.ts";
import { spacesOf } from "../joined-spaces.ts";
import { SkeinError } from "../errors.ts";
import type { Engine } from "../../engine/engine.ts";
import type { DeviceContext } from "./context.ts";
import { checkKnownWords } from "./known-words.ts";
import {
  checkNotRevoked,
  exclusively,
  isRecoverable,
  personalOf,
  untilArrived,
  untilAtRelay,
} from "./personal-space.ts";
import { isCurrent, isDisconnected, isSent, poll, statusOf } from "./waits.ts";

const seedDeletedWithinMs = 10_000;

export async function recoveryWords(
  { start, life, options, defaultName }: DeviceContext,
  signal: AbortSignal,
): Promise<string> {
  const app = await start();
  if (app.me.get() === undefined)
    await exclusively(app, signal, () =>
      life.write(() => app.introduce(options.name ?? defaultName)),
    );
  const personal = await personalOf(app);
  checkNotRevoked(personal);
  const words = await app.account.recoveryWords();
  if (words === undefined)
    throw new SkeinError("not-found", "This device does not store the recovery words.");
  if (personal.bytesOf(recoveryKey) === undefined)
    await life.write(() => personal.set(recoveryKey, "1"));
  await untilAtRelay(
    app,
    personal,
    () => {
      const waiting = spacesOf(app).filter((space) => !isRecoverable(personal, space));
      const needsToken = app.troubles.get().some(({ kind }) => kind === "token needed");
      const isRefused = statusOf(app, personal.core)?.network.kind === "refused";
      if (waiting.length > 0 && needsToken && isRefused)
        throw new SkeinError("refused", "The relay accepts new spaces only with a `token`.");
      // A private relay refuses the list until the person has a space.
      return waiting.length === 0 && (isSent(personal.core) || isRefused);
    },
    signal,
  );
  return words;
}

export async function recover<Space extends FullBrowserSpace>(
  { start, life, options, defaultName, facade }: DeviceContext<Space>,
  words: string,
  signal: AbortSignal,
): Promise<readonly Space[]> {
  const given = parseCarried(words);
  // The error must not quote them, because errors are logged.
  if (given.kind !== "recovery")
    throw new SkeinError(
      "invalid-input",
      "`words` must be the twelve words from `recoveryWords`. Check their spelling and order.",
    );
  const app = await start();
  await exclusively(app, signal, async () => {
    if (app.me.get() === undefined) {
      await checkKnownWords(app.device, given.seed, signal);
      await life.write(() => app.account.link(words));
    }
    if (!(await areOwnWords(app, words)))
      throw new SkeinError(
        "refused",
        "This device belongs to another person. Call `erase` first, or use another `data`.",
      );
  });
  await untilArrived(app, signal);
  const stored = (await personalOf(app)).get("name").get();
  const name = options.name ?? stored ?? defaultName;
  await life.write(() => (name === stored ? app.account.called(name) : app.rename(name)));
  // A space may name a relay that is gone. The caller then needs it for `moveTo`.
  for (const { core } of spacesOf(app))
    await poll(() => isCurrent(app, core) || isDisconnected(app, core), signal);
  // A program may close right away, which would leave the seed in its folder until the next start.
  await poll(() => !app.account.current.isSeedTemporary, signal, seedDeletedWithinMs);
  return facade.spaces();
}

export async function forgetRecoveryWords({ start }: DeviceContext, words: string): Promise<void> {
  const app = await start();
  checkNotRevoked(await personalOf(app));
  await checkOwnWords(app, words);
  const { account } = app;
  if (account.custody.get() === "none") return;
  await (
    await account.manager()
  ).protect(words, { here: { kind: "none" }, removesElsewhere: false });
}

/** Rejects unless `words` are this person's, or are omitted on a device that stores them. */
export async function checkMayManage(app: Engine, words: string | undefined): Promise<void> {
  if (words !== undefined) return checkOwnWords(app, words);
  if (app.account.custody.get() !== "words")
    throw new SkeinError(
      "invalid-input",
      "This device does not store the recovery words. Pass them as `words`.",
    );
}

async function checkOwnWords(app: Engine, words: string): Promise<void> {
  if (!(await areOwnWords(app, words)))
    throw new SkeinError("invalid-input", "`words` are not this person's recovery words.");
}

const areOwnWords = async (engine: Engine, words: string): Promise<boolean> =>
  (await seedOfWords(engine.device, engine.account.current, words)) !== undefined;
