/** Builds the SDK's object for one space, and implements its invites and `sync`. */
import { derived } from "../platform/observable.ts";
import type { SyncState } from "../runtime/api/sync.ts";
import type { LiveApp } from "../runtime/compose/app.ts";
import type { LiveSpace } from "../runtime/compose/space.ts";
import { lastRebase } from "../runtime/core/rebased.ts";
import { chatFacade } from "./chat.ts";
import { SkeinError } from "./errors.ts";
import { type Lifetime, when } from "./lifetime.ts";
import { notesFacade } from "./notes.ts";
import { subscribe } from "./subscribe.ts";
import type { MemberSpace, SkeinSpace } from "./types.ts";
import { unlessUnsendable } from "./unsendable.ts";
import { amendFacade } from "./amend.ts";
import { spaceSignatures, withChecks } from "./arguments.ts";
import { changes } from "./changes.ts";
import { conversationsFacade } from "./conversations.ts";
import { membersFacade } from "./members.ts";
import { noteTreeFacade } from "./note-tree.ts";
import { documentsFacade } from "./documents.ts";
import { inTurn } from "./turns.ts";
import { linkToPage } from "./page-link.ts";
import { search } from "./search.ts";

const inviteLifeMs = 7 * 86_400_000;

interface SpaceRuntime {
  readonly app: LiveApp;
  readonly space: LiveSpace;
  readonly life: Lifetime;
}

const runtimes = new WeakMap<SkeinSpace, SpaceRuntime>();

/** For commands that need more than the public API. */
export function runtimeOf(facade: SkeinSpace): SpaceRuntime {
  const runtime = runtimes.get(facade);
  if (runtime === undefined) throw new Error("This space was not opened by the SDK.");
  return runtime;
}

export function spaceFacade(app: LiveApp, space: LiveSpace, life: Lifetime): MemberSpace {
  const { core } = space;
  const untilState = async (
    test: (state: SyncState) => boolean,
    signal: AbortSignal,
  ): Promise<void> => {
    const changes = derived([space.sync, core.sent, core.vector], (state) => ({ ...state }));
    const { network } = await when(
      changes,
      (state) => state.network.kind === "refused" || test(state),
      signal,
    );
    if (network.kind !== "refused") return;
    throw new SkeinError("refused", `${network.relay} refuses this space: ${network.reason}`);
  };
  const facade: MemberSpace = {
    ...chatFacade(app, space, life),
    ...notesFacade(space, life),
    ...amendFacade(app, space, life),
    ...conversationsFacade(app, space, life),
    ...noteTreeFacade(space, life),
    ...membersFacade(app, space, life),
    ...documentsFacade(
      {
        core,
        link: space.link,
        peers: space.notePeers,
        inTurn: (write) => inTurn(space, life, write),
      },
      life,
    ),
    id: space.tag,
    get name() {
      return space.name.get();
    },
    subscribe: (options = {}) => subscribe(app, space, life, options),
    changes: (options = {}) => changes(app, space, life, options),
    search: (query, { signal } = {}) =>
      life.run((ended) => search(app, space, query, ended), signal),
    requests: () => life.run(async () => [...new Set(space.requests.senders.get())]),
    acceptRequests: (member) =>
      life.run(async () => {
        const sender = space.requests.senders.get().find((id) => id === member);
        if (sender === undefined)
          throw new SkeinError("not-found", `There is no request from ${member}.`);
        await space.requests.accept(sender);
      }),
    invite: ({ role = "editor", uses, expiresAt, page, signal } = {}) =>
      life.run(async (ended) => {
        const expiresMs = expiresAt?.getTime() ?? Date.now() + inviteLifeMs;
        await untilState(({ network }) => network.kind === "connected", ended);
        // A folder made from a credential (exported keys) must download its log before it writes.
        if ("isDone" in core.record.get().admission) await facade.sync({ signal });
        const link = await space.createInvite({ role, uses, expiresMs });
        if (link.kind === "failed") throw new SkeinError("refused", link.detail);
        return linkToPage(link.url, page);
      }, signal),
    sync: ({ signal } = {}) =>
      life.run(async (ended) => {
        await core.ready;
        await life.flush();
        // The status lags behind a commit, so the log position is checked as well.
        const head = core.head.get();
        const inSync = untilState(
          ({ equal, waiting, missing, coming }) =>
            equal &&
            waiting + missing + coming === 0 &&
            core.sent.get().storedTo >= Math.max(head, lastRebase(core)?.to ?? 0) &&
            !space.waitingForFirst.get(),
          ended,
        );
        await unlessUnsendable(app, space, inSync);
        await space.catalog.untilCurrent();
      }, signal),
  };
  runtimes.set(facade, { app, space, life });
  return withChecks(facade, spaceSignatures, (method) => {
    if (method !== "leave" && core.record.get().left !== undefined)
      throw new SkeinError("not-found", "This device has left the space.");
  });
}
