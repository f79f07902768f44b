/** Applies what other tabs and the leader report to the spaces open in this tab. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { applyRebase, noteCopiedPosts } from "../core/rebased.ts";
import { reportSpaceProblems } from "../spaces/space-problems.ts";
import { kindOf } from "../core/space-kind.ts";
import type { Engine } from "../engine.ts";
import type { Observable } from "../../platform/observable.ts";

/** Returns the functions that unsubscribe. */
export function followTabs({ device, held, link, networkSettings }: Engine): (() => void)[] {
  const { offline, relayOnly } = networkSettings;
  const { tabs } = device;
  const core = (tag: SpaceTag) => held.core(tag);
  const bug = (error: unknown) => device.onBug(error);
  const readRegisters = (): void => {
    for (const each of held.cores.get()) each.registers.readRegisters();
  };
  return [
    tabs.on("appended", ({ space, head }) => core(space)?.ownLog.appendedElsewhere(head)),
    tabs.on("arriving", ({ space, entry }) => void core(space)?.entries.arriving(entry)),
    tabs.on("applied", ({ space, entries, state }) => {
      core(space)?.entries.applied(entries, state).catch(bug);
    }),
    tabs.on("rebased", ({ space, rebased }) => {
      const open = core(space);
      if (open !== undefined) applyRebase(open, rebased);
    }),
    tabs.on("copied", ({ space, moves }) => {
      const open = core(space);
      if (open !== undefined) noteCopiedPosts(open, moves);
    }),
    tabs.on("file moved", ({ space, file, way }) => core(space)?.unsentFiles.fileMoved(file, way)),
    tabs.on("hollow", ({ space, entry }) => core(space)?.onErased.emit(entry)),
    tabs.on("filled", ({ space, document }) => core(space)?.onFilled.emit(document)),
    tabs.on("missed", ({ space }) => core(space)?.onMissed.emit()),
    tabs.on("past", ({ space, note }) => core(space)?.onPast.emit(note)),
    tabs.on("register", ({ space, register }) => {
      core(space)?.registers.registered(register).catch(bug);
    }),
    tabs.on("receipts", ({ space, from, parts }) =>
      core(space)?.registers.heardReceipts(from, parts),
    ),
    tabs.on("wish", ({ wish }) => {
      if (wish.kind === "offline") offline.set(wish.offline);
      if (wish.kind === "relay only") relayOnly.set(wish.relayOnly);
      if (wish.kind === "send files") core(wish.space)?.unsentFiles.filesGoOut(wish.files);
    }),
    tabs.on("registers", readRegisters),
    link.onSuccession.on(readRegisters),
  ];
}

export function applyStatus({ held, link, role: { isLeading } }: Engine): void {
  const { spaces } = link.status.get();
  const isRevoked = held.personal.get()?.core.record.get().removed !== undefined;
  for (const core of held.cores.get()) {
    const status = spaces.get(core.tag);
    if (status === undefined) continue;
    core.learnScope(status.scope, status.sent.sentTo);
    if (!isLeading) {
      core.ownLog.goesOnIn(status.ownLog);
      core.ownLog.sentUpTo(status.sent);
    }
    const { within } = core.record.get();
    // A feature sets `conversation` while a nested space is listed to the user.
    const space: { tag: SpaceTag; conversation?: Observable<unknown> } | undefined = held.space(
      core.tag,
    );
    const isSeen =
      within === undefined || kindOf(core) === "private notes" || !!space?.conversation?.get();
    reportSpaceProblems(core, status, isSeen, isRevoked);
  }
}
