/** Builds the Node SDK's object for one space. */
import type { Engine } from "../engine/engine.ts";
import type { Space } from "../engine/space.ts";
import { chatFacade } from "./chat.ts";
import { SkeinError } from "./errors.ts";
import type { Lifetime } from "./lifetime.ts";
import { listsFacade } from "./lists.ts";
import { notesFacade } from "./notes.ts";
import { subscribe } from "./subscribe.ts";
import type { FullSpace } from "./types.ts";
import { unlessUnsendable } from "./unsendable.ts";
import { amendFacade } from "./amend.ts";
import { spaceSignatures } from "./arguments.ts";
import { changes } from "./changes.ts";
import { conversationsFacade } from "./conversations.ts";
import { noteTreeFacade } from "./note-tree.ts";
import { documentsFacade } from "./documents.ts";
import { eventsFacade } from "./events.ts";
import { withFreshStatus } from "./fresh-status.ts";
import { inTurn } from "./turns.ts";
import { search } from "./search.ts";
import { baseSpaceFacade } from "./base-space.ts";
import { withChecks } from "./checks.ts";
import { checkJoined } from "./joined-spaces.ts";

interface SpaceRuntime {
  readonly app: Engine;
  readonly space: Space;
  readonly life: Lifetime;
}

const runtimes = new WeakMap<FullSpace, SpaceRuntime>();

/** For commands that need more than the public API. */
export function runtimeOf(facade: FullSpace): SpaceRuntime {
  const runtime = runtimes.get(facade);
  if (runtime === undefined) throw new Error("This space was not opened by the SDK.");
  return runtime;
}

export function spaceFacade(app: Engine, space: Space, life: Lifetime): FullSpace {
  const { core } = space;
  const base: ReturnType<typeof baseSpaceFacade> = baseSpaceFacade(app, space, life, {
    inTurn: (write) => inTurn(space, life, write),
    inner: space.conversations.all,
    async aroundSync(untilInSync) {
      await unlessUnsendable(app, space, withFreshStatus(space, untilInSync));
      await space.catalog.catchUp();
      // The program may exit next, and be the only one to have both of two edits that crossed.
      if (await space.notes.crossings.finish()) await base.sync();
    },
  });
  const content: Omit<FullSpace, keyof typeof base> = {
    ...chatFacade(app, space, life),
    ...notesFacade(space, life),
    ...amendFacade(app, space, life),
    ...conversationsFacade(app, space, life),
    ...noteTreeFacade(space, life),
    ...eventsFacade(app, space, life),
    ...listsFacade(space, life),
    ...documentsFacade(
      {
        core,
        link: space.link,
        peers: space.peers,
        isNote: (id) => space.catalog.tree.get().get(id) !== undefined,
        inTurn: (write) => inTurn(space, life, write),
      },
      life,
    ),
    subscribe: (options = {}) => subscribe(app, space, life, options),
    changes: (options = {}) => changes(app, space, life, options),
    search: (query, { signal } = {}) =>
      life.read(space, (ended) => search(app, space, query, ended), signal),
    requests: () => life.run(async () => [...new Set(space.requests.senders.get())]),
    acceptRequests: (member) =>
      life.run(async () => {
        const sender = space.requests.senders.get().find((id) => id === member);
        if (sender === undefined)
          throw new SkeinError("not-found", `There is no request from ${member}.`);
        await space.requests.accept(sender);
      }),
  };
  const facade = Object.assign(base, content);
  runtimes.set(facade, { app, space, life });
  return withChecks<FullSpace>(facade, spaceSignatures, (method) => checkJoined(space, method));
}
