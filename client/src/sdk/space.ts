/** One space of the SDK: membership and sync here, chat and notes in their own files. */
import { derived, sameValue } from "../platform/observable.ts";
import type { SyncState } from "../runtime/api/sync.ts";
import type { LiveApp } from "../runtime/compose/app.ts";
import type { LiveSpace } from "../runtime/compose/space.ts";
import { lastRebase } from "../runtime/core/rebased.ts";
import { chatFacade } from "./chat.ts";
import { SkeinError } from "./errors.ts";
import { type Lifetime, when } from "./lifetime.ts";
import { notesFacade } from "./notes.ts";
import { subscribe } from "./subscribe.ts";
import type { SkeinSpace } from "./types.ts";
import { unlessUnsendable } from "./unsendable.ts";

const inviteLifeMs = 7 * 86_400_000;

export function spaceFacade(app: LiveApp, space: LiveSpace, life: Lifetime): SkeinSpace {
  const { core } = space;
  const members = derived(
    [space.members],
    (rows) =>
      rows.map(({ id, name, role, isMe, presence }) => ({ id, name, role, isMe, presence })),
    sameValue,
  );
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
  return {
    ...chatFacade(app, space, life),
    ...notesFacade(space, life),
    id: space.tag,
    get name() {
      return space.name.get();
    },
    subscribe: (options = {}) => subscribe(app, space, life, options),
    members: () => life.run(() => core.ready.then(() => members.get())),
    requests: () => life.run(async () => [...new Set(space.requests.senders.get())]),
    acceptRequests: (member) =>
      life.run(async () => {
        const sender = space.requests.senders.get().find((id) => id === member);
        if (sender === undefined)
          throw new SkeinError("not-found", `There is no request from ${member}.`);
        await space.requests.accept(sender);
      }),
    onPresence: (listener) => members.subscribe(() => listener(members.get())),
    invite: ({ role = "editor", uses, expiresAt, signal } = {}) =>
      life.run(async (ended) => {
        const expiresMs = expiresAt?.getTime() ?? Date.now() + inviteLifeMs;
        if (!(expiresMs > Date.now()) || !Number.isInteger(uses ?? 1) || (uses ?? 1) < 1) {
          throw new SkeinError(
            "invalid-input",
            "An invite needs a future expiry and at least one use.",
          );
        }
        await untilState(({ network }) => network.kind === "connected", ended);
        const link = await space.createInvite({ role, uses, expiresMs });
        if (link.kind === "failed") throw new SkeinError("refused", link.detail);
        return link.url;
      }, signal),
    sync: ({ signal } = {}) =>
      life.run(async (ended) => {
        await core.ready;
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
}
