/**
 * Tests the message list in a real browser: scroll position, read detection and keyboard
 * navigation.
 */
import { createRoot, type Root } from "react-dom/client";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { userEvent } from "vitest/browser";
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import type { Engine } from "../../engine/engine.ts";
import type { ChannelRow, Message, OpenChannel, Receipt } from "../../runtime/chat/api.ts";
import type { Space } from "../../engine/space.ts";
import { Cell } from "../../platform/observable.ts";
import {
  type Side,
  SpaceContext,
  type AppNavigation,
  AppNavigationContext,
} from "../common/app-context.ts";
import { attention } from "../../ui/attention.ts";
import { watchPointer } from "../../ui/pointer.ts";
import "../../ui/theme.css";
import "../../ui/base.css";
import { MessageList, type MessageJump } from "./message-list.tsx";
import { ConversingContext } from "../common/writing.ts";

watchPointer();

const startMs = new Date(2026, 10, 18, 8, 0).getTime();

function message(number: number, isMine = false): Message {
  const author = isMine ? "mira" : "ana";
  return {
    key: `r:${number}:0`,
    author: author as MemberId,
    authorName: author,
    isMine,
    // Messages vary in height, as real ones do.
    text: `message ${number}${"\nand a line".repeat((number * 7) % 5)}`,
    atMs: startMs + number * 10_000,
    pending: false,
    isDeleted: false,
    earlier: [],
    reactions: [],
    answers: undefined,
    answered: 0,
    isPinned: false,
    files: [],
    expiresMs: undefined,
  };
}

const sent: Receipt = {
  level: "sent",
  delivered: 0,
  read: 0,
  of: 1,
  sharing: 0,
  reason: undefined,
};

/** A channel of `count` messages. It loads the newest 50 at first, and keeps about 100 at most. */
class FakeChannel implements OpenChannel {
  readonly id = "00" as DocumentId;
  readonly messages = new Cell<readonly Message[]>([]);
  readonly hasOlder = new Cell(false);
  readonly hasNewer = new Cell(false);
  readonly olderComing = new Cell(false);
  readonly read: string[] = [];
  readonly #all: Message[];
  #last = Promise.resolve();
  readonly firstUnread: Cell<string | undefined>;

  constructor(count: number, firstUnread?: number) {
    this.#all = Array.from({ length: count }, (_, number) => message(number, number % 3 === 0));
    this.show(count - 50, count);
    this.firstUnread = new Cell(firstUnread === undefined ? undefined : `r:${firstUnread}:0`);
  }

  show(from: number, to: number): void {
    const begin = Math.max(0, from);
    this.hasOlder.set(begin > 0);
    this.hasNewer.set(to < this.#all.length);
    this.messages.set(this.#all.slice(begin, to));
  }

  loadOlder(): Promise<void> {
    return this.#inTurn(async () => {
      const [from, to] = this.#ends;
      const end = Math.min(to, from + 100);
      this.show(from, end);
      await frames(1);
      this.show(from - 50, end);
    });
  }

  loadNewer(): Promise<void> {
    return this.#inTurn(async () => {
      const [from, to] = this.#ends;
      const begin = Math.max(from, to - 100);
      this.show(begin, to);
      await frames(1);
      this.show(begin, to + 50);
    });
  }

  toNewest(): Promise<void> {
    return this.#inTurn(async () => this.show(this.#all.length - 50, this.#all.length));
  }

  /**
   * As in `ChannelPages`, a page that is still loading does not replace the result of a later
   * request.
   */
  #inTurn(move: () => Promise<void>): Promise<void> {
    return (this.#last = this.#last.then(move));
  }

  arrive(isMine = false): string {
    const next = message(this.#all.length + 1_000, isMine);
    const [from, to] = this.#ends;
    this.#all.push(next);
    this.show(from, to + 1);
    return next.key;
  }

  /** Inserts messages that their author wrote while offline. */
  arriveLate(before: string, count: number): void {
    const [from, to] = this.#ends;
    const late = Array.from({ length: count }, (_, at) => message(this.#all.length + at + 5_000));
    const at = this.#all.findIndex(({ key }) => key === before);
    this.#all.splice(at, 0, ...late.map((each) => ({ ...each, atMs: this.#all[at]!.atMs })));
    this.show(from, to + count);
  }

  /** Delivers 100 messages, of which the channel keeps only one loaded. */
  overflow(): void {
    const [from, to] = this.#ends;
    for (let count = 0; count < 100; count++) this.#all.push(message(this.#all.length + 1_000));
    this.show(from, to + 1);
  }

  get #ends(): readonly [number, number] {
    const shown = this.messages.get();
    const from = this.#all.findIndex(({ key }) => key === shown[0]?.key);
    return [from, from + shown.length];
  }

  readonly pinned = new Cell([]);
  post = () => Promise.reject(new Error("not here"));
  edit = () => Promise.reject(new Error("not here"));
  remove = () => () => false;
  react = () => Promise.resolve();
  pin = () => Promise.resolve();
  markAllRead = () => Promise.resolve();
  markUnread = () => Promise.resolve();
  reach = (key: string) => Promise.resolve(key);
  reachDay = () => Promise.resolve(undefined);
  receipt = () => new Cell(sent);
  info = () => new Cell({ members: [], myOtherDevices: [], sentByMs: undefined });
  markRead = (key: string) => void this.read.push(key);
  nameOf = () => undefined;
  typing = () => {};
  readonly draft = new Cell({ text: "" });
  readonly draftAbout = new Cell(undefined);
  changeDraft = () => {};
  close = () => {};
}

let root: Root | undefined;
let sides: (Side | undefined)[] = [];
let sought: string[] = [];
let channels: Partial<ChannelRow>[] = [];

function show(channel: OpenChannel): HTMLElement {
  const frame = document.body.appendChild(document.createElement("div"));
  frame.style.cssText = "display:flex;flex-direction:column;height:500px;width:600px";
  root = createRoot(frame);
  draw(channel);
  return frame;
}

function draw(channel: OpenChannel, wanted?: MessageJump, sentCount = 0): void {
  const ways: AppNavigation = {
    app: { setting: () => new Cell(undefined) } as unknown as Engine,
    go: () => {},
    show: () => {},
    side: undefined,
    setSide: (side) => void sides.push(side),
  };
  const space = {
    chat: { channels: new Cell(channels), news: new Cell([]) },
    members: new Cell([]),
    renames: new Cell([]),
    people: { blocked: new Cell(new Map()) },
    guestNote: new Cell(undefined),
    myRole: new Cell("owner"),
  } as unknown as Space;
  root?.render(
    <AppNavigationContext value={ways}>
      <SpaceContext value={space}>
        <ConversingContext
          value={{ write: () => {}, seek: (message) => void sought.push(message) }}
        >
          <MessageList channel={channel} name="general" sent={sentCount} sought={wanted} />
        </ConversingContext>
      </SpaceContext>
    </AppNavigationContext>,
  );
}

const log = () => document.querySelector<HTMLElement>("[role=log]")!;
const rows = () => [...document.querySelectorAll<HTMLElement>("[data-message]")];
const row = (key: string) => rows().find(({ dataset }) => dataset["message"] === key);
const below = () => log().scrollHeight - log().scrollTop - log().clientHeight;
const frames = async (count = 4) => {
  for (let frame = 0; frame < count; frame++) await new Promise(requestAnimationFrame);
};

/** Waits until the list has measured its rows. */
async function still(): Promise<void> {
  await expect.poll(() => rows().length).toBeGreaterThan(3);
  await frames(8);
}

beforeEach(() => {
  sides = [];
  sought = [];
  channels = [];
  attention.set(false);
});

afterEach(() => {
  root?.unmount();
  document.body.replaceChildren();
});

describe("the message list", () => {
  it("does not show the beginning of a channel whose history has not arrived", async () => {
    const notice = () => document.querySelector(".log-beginning")?.textContent;
    const channel = new FakeChannel(0);
    channel.olderComing.set(true);
    show(channel);
    await expect.poll(notice).toMatch(/^Messages are still arriving/);
    channel.olderComing.set(false);
    await expect.poll(notice).toMatch(/^This is the beginning of/);
  });

  it("opens at the newest message when nothing is unread, and renders only nearby rows", async () => {
    show(new FakeChannel(1_000));
    await still();
    expect(below()).toBeLessThanOrEqual(2);
    expect(rows().length).toBeLessThan(40);
    expect(rows().at(-1)?.textContent).toContain("message 999");
  });

  it("opens at the first unread message, with a divider above it", async () => {
    show(new FakeChannel(200, 160));
    await still();
    await expect.poll(() => row("r:160:0")).toBeDefined();
    const top = row("r:160:0")!.getBoundingClientRect().top - log().getBoundingClientRect().top;
    expect(top).toBeGreaterThanOrEqual(0);
    expect(top).toBeLessThan(250);
    expect(document.querySelector(".log-unread")?.textContent).toBe("New");
  });

  it.each([
    ["far above", 160],
    ["on the last screen", 198],
  ])("follows messages sent right after opening at an unread one %s", async (_, firstUnread) => {
    attention.set(true);
    const channel = new FakeChannel(200, firstUnread);
    show(channel);
    await expect.poll(() => row(`r:${firstUnread}:0`), { interval: 1 }).toBeDefined();
    for (let count = 1; count <= 8; count++) {
      channel.arrive(true);
      draw(channel, undefined, count);
      await frames(1);
    }
    await frames(8);
    await expect.poll(below).toBeLessThanOrEqual(2);
  });

  it("goes to the newest message on request right after opening at an unread one", async () => {
    show(new FakeChannel(200, 160));
    const newest = () => document.querySelector<HTMLElement>(".log-jump:last-child button");
    await expect.poll(() => newest()?.textContent, { interval: 1 }).toBe("Newest");
    newest()!.click();
    await frames(8);
    await expect.poll(below).toBeLessThanOrEqual(2);
  });

  it("opens at the first unread message even if the previous one is taller than the viewport", async () => {
    const channel = new FakeChannel(200, 160);
    const long = (each: Message) => ({ ...each, text: "long\n".repeat(60) });
    channel.messages.set(
      channel.messages.get().map((each) => (each.key === "r:159:0" ? long(each) : each)),
    );
    show(channel);
    await expect.poll(() => row("r:160:0")).toBeDefined();
    await frames(8);
    const top = row("r:160:0")!.getBoundingClientRect().top - log().getBoundingClientRect().top;
    expect(top).toBeGreaterThanOrEqual(0);
    expect(top).toBeLessThan(250);
  });

  it("stops scrolling at the first unread message when many arrive while the user is away", async () => {
    const channel = new FakeChannel(200);
    show(channel);
    await still();
    const first = channel.arrive();
    channel.firstUnread.set(first);
    for (let count = 0; count < 20; count++) {
      channel.arrive();
      await frames(1);
    }
    await frames(8);
    const listTop = log().getBoundingClientRect().top;
    const top = () => row(first)!.getBoundingClientRect().top - listTop;
    expect(top()).toBeGreaterThanOrEqual(0);
    expect(top()).toBeLessThan(100);
  });

  it("offers a button to the first unread message until the user has seen it", async () => {
    attention.set(true);
    const channel = new FakeChannel(200);
    show(channel);
    await still();
    channel.firstUnread.set("r:20:0");
    const button = () =>
      [...document.querySelectorAll("button")].find((each) => each.textContent === "First unread");
    await expect.poll(button).toBeDefined();
    const newest = row("r:199:0")!.getBoundingClientRect();
    expect(button()!.getBoundingClientRect().bottom).toBeLessThan(newest.top);
    button()!.click();
    expect(sought).toEqual(["r:20:0"]);
    channel.show(0, 100);
    draw(channel, { message: "r:20:0" });
    await expect.poll(button).toBeUndefined();
  });

  it("jumps to a linked message, and from there back to the newest", async () => {
    const channel = new FakeChannel(2_000);
    show(channel);
    await still();
    channel.show(650, 750);
    draw(channel, { message: "r:700:0" });
    const focused = () => (document.activeElement as HTMLElement).dataset["message"];
    await expect.poll(focused).toBe("r:700:0");
    const { top, bottom } = row("r:700:0")!.getBoundingClientRect();
    const frame = log().getBoundingClientRect();
    expect(top).toBeGreaterThanOrEqual(frame.top);
    expect(bottom).toBeLessThanOrEqual(frame.bottom);
    await userEvent.click(document.querySelector(".log-jump button")!);
    await expect.poll(() => rows().at(-1)?.textContent).toContain("message 1999");
    await expect.poll(below).toBeLessThanOrEqual(2);
  });

  it.each([
    ["older messages load above", -900],
    ["newer messages load below", 900],
  ])("keeps its scroll position while %s, and unloads distant messages", async (_, step) => {
    const channel = new FakeChannel(2_000);
    if (step > 0) channel.show(1_000, 1_100);
    show(channel);
    await still();
    if (step > 0) log().scrollTop = 2_000;
    const begun = channel.messages.get()[0]?.key;
    for (let turn = 0; turn < 12; turn++) {
      log().scrollTop += step;
      await frames(2);
      const listTop = log().getBoundingClientRect().top;
      const watched = rows().find((at) => at.getBoundingClientRect().top > listTop + 120);
      const before = watched?.getBoundingClientRect().top ?? Number.NaN;
      await frames(10);
      expect(row(watched?.dataset["message"] ?? "")).toBe(watched);
      expect(Math.abs((watched?.getBoundingClientRect().top ?? Number.NaN) - before)).toBeLessThan(
        2,
      );
    }
    const left = channel.messages.get();
    expect(left[0]?.key).not.toBe(begun);
    expect(left.length).toBeLessThanOrEqual(150);
  });

  it("does not recreate a visible message's DOM element when older messages are added or dropped just after a scroll", async () => {
    const channel = new FakeChannel(2_000);
    channel.loadOlder = () => Promise.resolve();
    channel.show(1_800, 2_000);
    show(channel);
    await still();
    for (const from of [1_750, 1_700, 1_760, 1_710, 1_770, 1_720]) {
      log().scrollTop -= 600;
      await frames(1);
      // After this frame, the list has compensated for the heights but not received the scroll
      // event.
      await new Promise((resolve) => setTimeout(resolve));
      const listTop = log().getBoundingClientRect().top;
      const watched = rows().find((at) => at.getBoundingClientRect().top > listTop + 150)!;
      channel.show(from, 2_000);
      await frames();
      expect(watched.isConnected).toBe(true);
    }
  });

  it.each([
    ["above", "r:110:0"],
    ["below", "r:195:0"],
  ])("keeps its scroll position when late messages are inserted %s", async (_, before) => {
    const channel = new FakeChannel(200);
    channel.loadOlder = () => Promise.resolve();
    channel.show(100, 200);
    show(channel);
    await still();
    log().scrollTop -= 2_500;
    await frames(20);
    const listTop = log().getBoundingClientRect().top;
    const watched = rows().find((at) => at.getBoundingClientRect().top > listTop + 120)!;
    const topPx = watched.getBoundingClientRect().top;
    channel.arriveLate(before, 20);
    await frames(10);
    expect(Math.abs(watched.getBoundingClientRect().top - topPx)).toBeLessThan(2);
  });

  it("still scrolls to new messages after a jump to a message that was already visible at the bottom", async () => {
    const channel = new FakeChannel(100);
    show(channel);
    await still();
    await frames(20);
    draw(channel, { message: "r:99:0" });
    await expect.poll(() => row("r:99:0")?.matches(":focus")).toBe(true);
    await frames(30);
    for (let count = 0; count < 3; count++) channel.arrive();
    await frames(8);
    expect(below()).toBeLessThanOrEqual(2);
  });

  it("hides the “new messages” button when every message fits on the screen", async () => {
    const channel = new FakeChannel(2, 1);
    const frame = show(channel);
    frame.style.height = "900px";
    await expect.poll(() => rows().length).toBe(2);
    await frames(20);
    const arrived = channel.arrive();
    await expect.poll(() => row(arrived)).toBeDefined();
    await frames();
    await expect.poll(() => frame.querySelector(".log-jump button")).toBeNull();
  });

  it("scrolls to a new message while the user is away, if they had scrolled to the bottom before leaving", async () => {
    attention.set(true);
    const channel = new FakeChannel(200, 160);
    show(channel);
    await still();
    await frames(20);
    await expect.poll(() => ((log().scrollTop += 1_000), below())).toBeLessThanOrEqual(2);
    await frames(8);
    attention.set(false);
    channel.arrive();
    await frames(8);
    expect(below()).toBeLessThanOrEqual(2);
  });

  it("loads newer messages even when older ones are not available yet", async () => {
    const channel = new FakeChannel(2_000);
    channel.show(1_000, 1_030);
    channel.loadOlder = () => Promise.resolve();
    show(channel);
    await still();
    log().scrollTop = log().scrollHeight;
    await expect.poll(() => channel.messages.get().length).toBeGreaterThan(30);
  });

  it("scrolls to new messages when at the bottom, and shows an indicator when scrolled up", async () => {
    const channel = new FakeChannel(100);
    const frame = show(channel);
    await still();
    const first = channel.arrive();
    await expect.poll(() => row(first)).toBeDefined();
    await frames();
    expect(below()).toBeLessThanOrEqual(2);
    log().scrollTop -= 300;
    await frames();
    const place = log().scrollTop;
    channel.arrive();
    await expect.poll(() => frame.textContent).toContain("1 new");
    await frames();
    expect(log().scrollTop).toBe(place);
    await userEvent.click(document.querySelector(".log-jump button")!);
    await expect.poll(below).toBeLessThanOrEqual(2);
  });

  it("shows no new messages indicator when the newest message is removed", async () => {
    const channel = new FakeChannel(100);
    const frame = show(channel);
    await still();
    log().scrollTop -= 300;
    await frames();
    channel.messages.set(channel.messages.get().slice(0, -1));
    await frames(8);
    expect(frame.textContent).not.toMatch(/\d new/u);
  });

  it("stays at the bottom when more messages arrive than it keeps loaded", async () => {
    attention.set(true);
    const channel = new FakeChannel(200);
    show(channel);
    await still();
    channel.overflow();
    await expect.poll(() => rows().at(-1)?.textContent).toContain("message 1299");
    await expect.poll(below).toBeLessThanOrEqual(2);
  });

  it("stays at the newest message when thousands of older messages arrive late", async () => {
    attention.set(true);
    const channel = new FakeChannel(20);
    show(channel);
    await still();
    channel.arriveLate("r:10:0", 2_500);
    channel.show(0, 2_000);
    await expect.poll(() => channel.hasNewer.get()).toBe(false);
    await expect.poll(() => rows().at(-1)?.textContent).toContain("message 19");
    await expect.poll(below).toBeLessThanOrEqual(2);
  });

  it("ends at the newest message when thousands of older messages arrive, even if its first jump to the end falls short", async () => {
    attention.set(true);
    const channel = new FakeChannel(20);
    show(channel);
    await still();
    vi.spyOn(channel, "toNewest").mockImplementationOnce(async () => {
      await frames(1);
      document.querySelector('[role="log"]')?.dispatchEvent(new Event("scroll"));
      channel.show(2_100, 4_100);
    });
    channel.arriveLate("r:10:0", 9_000);
    channel.show(0, 2_000);
    await expect.poll(() => rows().at(-1)?.textContent).toContain("message 19");
    await expect.poll(() => channel.hasNewer.get()).toBe(false);
    await expect.poll(below).toBeLessThanOrEqual(2);
  });

  it("loads no page in between while the newest messages load slowly", async () => {
    attention.set(true);
    const channel = new FakeChannel(20);
    show(channel);
    await still();
    const loadNewer = vi.spyOn(channel, "loadNewer");
    vi.spyOn(channel, "toNewest").mockImplementationOnce(async () => {
      // Longer than the list waits before it looks for more pages.
      await new Promise((resolve) => setTimeout(resolve, 600));
      channel.show(2_100, 4_100);
    });
    channel.arriveLate("r:10:0", 9_000);
    channel.show(0, 2_000);
    await expect.poll(() => rows().at(-1)?.textContent).toContain("message 19");
    expect(loadNewer).not.toHaveBeenCalled();
  });

  it("stays at the bottom when it is resized twice in quick succession", async () => {
    const frame = show(new FakeChannel(100));
    await still();
    // The list scrolls at the end of one frame, and receives the scroll event in the next.
    const between = () => (frame.style.height = "200px");
    frame.addEventListener("scroll", between, { capture: true, once: true });
    frame.style.height = "400px";
    await expect.poll(() => log().clientHeight).toBe(200);
    await expect.poll(below).toBeLessThanOrEqual(2);
  });

  it("stays at the bottom after the user sends a message, and keeps the rows just above the visible area rendered", async () => {
    attention.set(true);
    const channel = new FakeChannel(50);
    show(channel);
    await still();
    for (const number of [50, 51, 52]) {
      const own = { ...message(number, true), pending: true };
      channel.messages.set([...channel.messages.get(), own]);
      await Promise.resolve();
      // A scroll event may arrive before the new row is measured.
      if (number === 52) log().dispatchEvent(new Event("scroll"));
      await frames(3);
      expect(row(own.key)).toBeDefined();
      expect(below()).toBeLessThanOrEqual(2);
      const abovePx = log().getBoundingClientRect().top - rows()[0]!.getBoundingClientRect().top;
      expect(abovePx).toBeGreaterThan(190);
    }
  });

  it("stays at the bottom when its container shrinks", async () => {
    const frame = show(new FakeChannel(100));
    await still();
    frame.style.height = "300px";
    await expect.poll(() => log().clientHeight).toBeLessThan(320);
    await expect.poll(below).toBeLessThanOrEqual(2);
  });
});

describe("below a channel's introduction", () => {
  /** On a narrow screen, the introduction wraps to several lines. */
  async function showNarrow(channel: OpenChannel): Promise<void> {
    show(channel).style.width = "240px";
    await still();
  }

  it("the list renders messages without a blank gap", async () => {
    await showNarrow(new FakeChannel(40));
    const beginningPx = document.querySelector(".log-beginning")!.clientHeight;
    log().scrollTop = 0;
    await frames(8);
    for (let step = 1; step <= 8; step++) {
      log().scrollTop = beginningPx + 70 * step;
      await frames(4);
      const firstPx = rows()[0]!.getBoundingClientRect().top - log().getBoundingClientRect().top;
      expect(firstPx).toBeLessThanOrEqual(0);
    }
  });

  it("keyboard navigation keeps the focused message in view", async () => {
    await showNarrow(new FakeChannel(40));
    row("r:39:0")?.focus();
    await userEvent.keyboard("{Home}");
    await expect.poll(() => row("r:0:0")?.matches(":focus")).toBe(true);
    await userEvent.keyboard("{ArrowDown>12/}");
    await expect.poll(() => row("r:12:0")?.matches(":focus")).toBe(true);
    const beyondPx = () =>
      row("r:12:0")!.getBoundingClientRect().bottom - log().getBoundingClientRect().bottom;
    await expect.poll(beyondPx).toBeLessThanOrEqual(1);
  });
});

describe("read detection", () => {
  it("marks only other members' visible messages as read, and only while the user is active", async () => {
    const channel = new FakeChannel(200);
    show(channel);
    await still();
    const inView = rows()
      .filter((at) => at.getBoundingClientRect().top >= log().getBoundingClientRect().top)
      .map(({ dataset }) => dataset["message"]!);
    expect(channel.read).toEqual([]);
    attention.set(true);
    await expect.poll(() => channel.read.length, { timeout: 5_000 }).toBeGreaterThan(0);
    const others = inView.filter((key) => Number(key.split(":")[1]) % 3 !== 0);
    await expect.poll(() => others.every((key) => channel.read.includes(key))).toBe(true);
    expect(channel.read.filter((key) => Number(key.split(":")[1]) % 3 === 0)).toEqual([]);
    expect(channel.read.length).toBeLessThan(30);
  });

  it("marks a message several screens tall as read when the user scrolls into it", async () => {
    const channel = new FakeChannel(50);
    const long = { ...message(10), text: Array.from({ length: 200 }, () => "line").join("\n") };
    channel.messages.set(channel.messages.get().with(10, long));
    attention.set(true);
    show(channel);
    await still();
    // Uses the next row's position, which is stable while the tall row is measured.
    const endPx = () => row("r:11:0")?.getBoundingClientRect().top ?? Number.NEGATIVE_INFINITY;
    while (endPx() < log().getBoundingClientRect().bottom - 100) {
      log().scrollTop -= 100;
      await frames(2);
    }
    await expect.poll(() => channel.read, { timeout: 5_000 }).toContain(long.key);
  });
});

describe("keyboard navigation", () => {
  it("moves between messages, jumps to either end, and opens message info", async () => {
    show(new FakeChannel(60));
    await still();
    const focused = () => (document.activeElement as HTMLElement | null)?.dataset["message"];
    row("r:59:0")?.focus();
    await userEvent.keyboard("{ArrowUp}{ArrowUp}");
    await expect.poll(focused).toBe("r:57:0");
    await userEvent.keyboard("{Shift>}V{/Shift}");
    expect(sides).toEqual([{ kind: "message", message: "r:57:0" }]);
    await userEvent.keyboard("{Home}");
    await expect.poll(focused).toBe("r:10:0");
    await userEvent.keyboard("{End}");
    await expect.poll(focused).toBe("r:59:0");
  });

  it("moves by a page, and continues from the new position", async () => {
    show(new FakeChannel(50));
    await still();
    row("r:49:0")!.focus();
    const focused = () =>
      Number((document.activeElement as HTMLElement).dataset["message"]?.split(":")[1]);
    await userEvent.keyboard("{PageUp}{PageUp}");
    await expect.poll(below).toBeGreaterThan(500);
    await frames(20);
    const place = log().scrollTop;
    await userEvent.keyboard("{ArrowUp}");
    await expect.poll(focused).toBeLessThan(45);
    const there = focused();
    await userEvent.keyboard("{ArrowUp}");
    await expect.poll(focused).toBe(there - 1);
    expect(Math.abs(log().scrollTop - place)).toBeLessThan(200);
  });

  it("enters the list at the first unread message, which is labelled as such", async () => {
    show(new FakeChannel(200, 160));
    await still();
    await userEvent.tab();
    expect(document.activeElement).toBe(row("r:160:0"));
    expect(document.activeElement?.ariaLabel).toMatch(/^First unread\. ana, /);
  });

  it("continues from the previous message when the focused one disappears", async () => {
    const channel = new FakeChannel(200);
    show(channel);
    await still();
    row("r:197:0")?.focus();
    await frames();
    channel.messages.set(channel.messages.get().filter(({ key }) => key !== "r:197:0"));
    await expect.poll(() => document.activeElement).toBe(row("r:196:0"));
  });

  it("uses physical key positions on a non-Latin layout, and ignores Ctrl+Shift+V", async () => {
    show(new FakeChannel(200));
    await still();
    const press = (more: KeyboardEventInit) => {
      const init = { bubbles: true, code: "KeyV", shiftKey: true, ...more };
      row("r:199:0")?.dispatchEvent(new KeyboardEvent("keydown", init));
      return sides.length;
    };
    expect([press({ key: "V", ctrlKey: true }), press({ key: "М" })]).toEqual([0, 1]);
  });

  it("focuses the newest message after the jump button is pressed and disappears", async () => {
    const channel = new FakeChannel(2_000);
    channel.show(650, 750);
    show(channel);
    await still();
    row(rows()[0]!.dataset["message"]!)?.focus();
    await userEvent.keyboard("{Shift}");
    document.querySelector<HTMLElement>(".log-jump button")!.focus();
    await userEvent.keyboard("{Enter}");
    await expect.poll(() => row("r:1999:0")?.matches(":focus")).toBe(true);
  });
});

it("with disappearing messages on, a reply says that its missing parent may have expired", async () => {
  const channel = new FakeChannel(5);
  channels = [{ id: channel.id, stays: { days: 1, setBy: "ana" as MemberId, setMs: startMs } }];
  const answers = { message: "gone", state: "not here", authorName: "", text: "" } as const;
  channel.messages.set([{ ...message(1), answers }]);
  show(channel);
  await expect.poll(() => document.querySelector(".quote")?.textContent).toContain("disappeared");
});

it("gives each of an author's consecutive messages its own bubble", async () => {
  show(new FakeChannel(100));
  await still();
  const bubbleOf = (key: string): Element =>
    row(key)!.querySelector(".message-text")!.parentElement!;
  const [first, second] = [bubbleOf("r:97:0"), bubbleOf("r:98:0")];
  const gapPx = second.getBoundingClientRect().top - first.getBoundingClientRect().bottom;
  expect(gapPx).toBeGreaterThanOrEqual(4);
  expect(["rgba(0, 0, 0, 0)", getComputedStyle(log()).backgroundColor]).not.toContain(
    getComputedStyle(first).backgroundColor,
  );
});

it("shows the toolbar after a tap on a message, but not on a control in it", async () => {
  show(new FakeChannel(100));
  await still();
  // A mouse over a message would show its toolbar too.
  await userEvent.hover(document.body.appendChild(document.createElement("button")));
  const tap = (element: HTMLElement): void => {
    element.dispatchEvent(new PointerEvent("pointerdown", { bubbles: true, pointerType: "touch" }));
    element.focus();
  };
  const toolbar = (): Element | null => row("r:99:0")!.querySelector("[role=toolbar]");
  tap(row("r:99:0")!);
  await expect.poll(toolbar, { timeout: 15_000 }).not.toBeNull();
  tap(row("r:98:0")!);
  await expect.poll(toolbar).toBeNull();
  tap(row("r:99:0")!.querySelector<HTMLElement>(".tick")!);
  await frames();
  expect(toolbar()).toBeNull();
});
