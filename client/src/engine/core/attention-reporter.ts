/**
 * Reports which document this tab shows, and whether the user is typing, to the leader tab, which
 * publishes it as presence. The typing state expires automatically. A visible tab repeats its
 * report periodically, so that the leader can forget tabs that die.
 */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { LeaderLink } from "./leader-link.ts";
import { sameValue } from "../../platform/observable.ts";
import type { Attention } from "./tabs.ts";
import type { Page } from "../../platform/ports.ts";
import { Scheduler, type Timer } from "../../platform/scheduler.ts";

/** The typing state ends after this long without a keystroke. */
const typingForMs = 4_000;
/** The heartbeat interval: under half of the time after which the leader forgets a tab. */
const heartbeatMs = 15_000;
export const forgottenAfterMs = 35_000;

export class AttentionReporter {
  readonly #link: LeaderLink;
  readonly #page: Page;
  readonly #cleanups: (() => void)[];
  #focus: { readonly space: SpaceTag; readonly document: DocumentId } | undefined;
  #typingIn: DocumentId | undefined;
  readonly #typingTimer: Timer;
  readonly #reported = new Map<SpaceTag, Attention>();
  readonly #spaces: () => readonly SpaceTag[];

  constructor(
    link: LeaderLink,
    page: Page,
    spaces: () => readonly SpaceTag[],
    scheduler = new Scheduler(),
  ) {
    this.#link = link;
    this.#page = page;
    this.#spaces = spaces;
    this.#typingTimer = scheduler.timer();
    this.#cleanups = [
      page.active.subscribe(() => this.say()),
      page.visible.subscribe(() => this.say()),
      page.onHide(() => this.say()),
      link.onLeader.on(() => this.sayAll()),
      page.onLeave(() => link.wish({ kind: "gone" })),
      scheduler.every(heartbeatMs, () => {
        this.#reported.clear();
        if (page.visible.get()) this.say();
      }),
    ];
  }

  setFocus(space: SpaceTag, document: DocumentId | undefined): void {
    if (document === undefined && this.#focus?.space !== space) return;
    this.#focus = document === undefined ? undefined : { space, document };
    if (this.#typingIn !== document) this.#stopTyping();
    this.say();
  }

  setTyping(space: SpaceTag, document: DocumentId, typing: boolean): void {
    if (!typing) {
      if (this.#typingIn === document) this.#stopTyping();
      return this.say();
    }
    this.#typingIn = document;
    this.#focus ??= { space, document };
    this.#typingTimer.start(typingForMs, () => {
      this.#stopTyping();
      this.say();
    });
    this.say();
  }

  /**
   * Reports the changed state for every space. Spaces other than the focused one get no document.
   */
  say(): void {
    const visible = this.#page.visible.get();
    for (const space of this.#spaces()) {
      const here = visible && this.#focus?.space === space ? this.#focus.document : undefined;
      const attention: Attention = {
        where: here,
        typing: here !== undefined && this.#typingIn === here,
        active: this.#page.active.get(),
        visible,
      };
      if (sameValue(this.#reported.get(space), attention)) continue;
      this.#reported.set(space, attention);
      this.#link.wish({ kind: "attention", space, attention });
    }
  }

  /** Reports the full state, for a new leader. */
  sayAll(): void {
    this.#reported.clear();
    this.say();
  }

  close(): void {
    this.#typingTimer.cancel();
    for (const cleanup of this.#cleanups) cleanup();
  }

  #stopTyping(): void {
    this.#typingTimer.cancel();
    this.#typingIn = undefined;
  }
}
