/**
 * Tests the message composer in the real app, offline. Text in progress must survive other events.
 */
import type { ReactNode } from "react";
import { createRoot, type Root } from "react-dom/client";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { page, userEvent } from "vitest/browser";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import { MemoryDisk } from "@skein/shared/device/memory-kv.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { StorageDialog } from "../files/storage-dialog.tsx";
import type { Engine } from "../../engine/engine.ts";
import { openApp } from "../../runtime/open-app.ts";
import { decodeParts, draftOf, encodeParts } from "../../runtime/chat/draft-form.ts";
import { Cell } from "../../platform/observable.ts";
import { browserPlatform } from "../../runtime/browser-platform.ts";
import type { Space } from "../../engine/space.ts";
import { Outbox } from "../sync/outbox.tsx";
import { SpaceContext, AppNavigationContext } from "../common/app-context.ts";
import { Notices } from "../../ui/notices.tsx";
import { watchPointer } from "../../ui/pointer.ts";
import "../../ui/theme.css";
import "../../ui/base.css";
import { ChannelView } from "./channel-view.tsx";
import { ThreadPanel } from "./thread-panel.tsx";
import { choose } from "./choosing.ts";
import { messageJumpRequest } from "../common/message-jump.ts";
import type { FilePlace } from "../../runtime/files/api.ts";

// The first test loads most of the app, one module at a time.
vi.setConfig({ testTimeout: 60_000 });

watchPointer();

const eventually = { timeout: 15_000 };
const composer = page.getByRole("textbox", { name: /^Message to/ });
const edited = page.getByRole("textbox", { name: "Edited message" });

let app: Engine;
let space: Space;
let general: DocumentId;
let root: Root;
let aheadMs = 0;
const active = new Cell(true);

beforeEach(async () => {
  const real = browserPlatform();
  const kv = new MemoryDisk(deviceStores).open();
  aheadMs = 0;
  app = await openApp({
    platform: {
      ...real,
      page: { ...real.page, active },
      env: { ...real.env, clock: { now: () => real.env.clock.now() + aheadMs } },
      replica: crypto.randomUUID().slice(0, 8),
      openKv: () => Promise.resolve({ kind: "open", kv }),
      loadNotifications: undefined,
    },
  });
  await app.setOffline(true);
  await app.introduce("Ana");
  space = app.space(await app.createSpace("Garden"))!;
  general = space.core.documents.general;
  const frame = document.body.appendChild(document.createElement("div"));
  frame.style.cssText = "display:flex;flex-direction:column;height:500px";
  root = createRoot(frame);
  await show(general);
});

afterEach(() => {
  vi.restoreAllMocks();
  root.unmount();
  app.close();
  document.body.replaceChildren();
});

/** @param channel undefined to show a view other than a channel. */
async function show(channel: DocumentId | undefined, beside?: ReactNode): Promise<void> {
  const ways = { app, go: () => {}, show: () => {}, side: undefined, setSide: () => {} };
  root.render(
    <AppNavigationContext value={ways}>
      <SpaceContext value={space}>
        {channel && <ChannelView id={channel} />}
        {beside}
      </SpaceContext>
      <Notices />
    </AppNavigationContext>,
  );
  const fields = () =>
    page
      .getByRole("textbox")
      .elements()
      .filter((field) => !field.closest(".thread-foot")).length;
  await expect.poll(fields, eventually).toBe(channel === undefined ? 0 : 1);
}

const message = (text: string) => page.getByRole("article").filter({ hasText: text });
const waiting = (text: string) => message(text).getByRole("button", { name: /^Waiting/ });
const onDisk = () => space.core.device.queries.draft(space.tag, general);
const draftOnDisk = async () => draftOf(decodeParts(await onDisk()));

async function say(text: string): Promise<void> {
  await composer.fill(text);
  await userEvent.keyboard("{Enter}");
  await expect.element(waiting(text), eventually).toBeInTheDocument();
}

async function pressAt(text: string, key: string): Promise<void> {
  await expect.element(message(text), eventually).toBeVisible();
  (message(text).element() as HTMLElement).focus();
  // Simulates reaching the message with the keyboard.
  await userEvent.keyboard(`{ArrowLeft}${key}`);
}

/** Attaches a file whose processing does not finish until the returned function is called. */
async function chooseSlowFile(): Promise<() => void> {
  const files = await space.files();
  const encrypted = Promise.withResolvers<void>();
  const keep = files.keep.bind(files);
  vi.spyOn(files, "keep").mockImplementation((...all) =>
    encrypted.promise.then(() => keep(...all)),
  );
  choose(app, space, general, [new File(["Dear Ben"], "letter.txt")]);
  await expect.element(page.getByText("letter.txt"), eventually).toBeVisible();
  return encrypted.resolve;
}

it("typed stars make text bold, and tildes strike it through", async () => {
  await composer.fill("*Plums* or ~pears~");
  await userEvent.keyboard("{Enter}");
  const shown = () => document.querySelector(".message-text p")?.innerHTML;
  await expect.poll(shown, eventually).toBe("<strong>Plums</strong> or <s>pears</s>");
  await expect.element(composer, eventually).toHaveValue("");
});

it("choosing Edit again keeps the edit in progress", async () => {
  await say("Plums");
  await pressAt("Plums", "e");
  await userEvent.keyboard(" and pears");
  await pressAt("Plums", "e");
  await expect.element(edited).toHaveFocus();
  await show(undefined);
  await show(general);
  await expect.element(edited).toHaveValue("Plums and pears");
});

it("reopening a draft puts the caret at its end", async () => {
  await composer.fill("see you at");
  await show(undefined);
  await show(general);
  await expect.element(composer).toHaveFocus();
  await userEvent.keyboard(" five");
  await expect.element(composer).toHaveValue("see you at five");
});

it("returning to a channel restores the scroll position, unless it was at the bottom", async () => {
  const channel = await space.chat.open(general);
  await Promise.all(Array.from({ length: 150 }, (_, number) => channel.post(`plum ${number}.`)));
  await vi.waitUntil(() => channel.messages.get().every(({ pending }) => !pending), eventually);
  await space.core.untilApplied(space.core.head.get());
  await channel.reachDay(0);
  const sought = channel.messages.get().find(({ text }) => text === "plum 20.")?.key;
  const name = channel.nameOf(sought ?? "") ?? "";
  channel.close();
  /** Virtua keeps scrolling to its last target for a moment. */
  const still = () => new Promise((done) => setTimeout(done, 500));
  const log = () => page.getByRole("log").element();
  const below = () => log().scrollHeight - log().scrollTop - log().clientHeight;
  const top = () => message("plum 20.").query()?.getBoundingClientRect().top ?? Number.NaN;
  await expect.element(message("plum 149."), eventually).toBeVisible();
  messageJumpRequest.set({ channel: general, message: name });
  await expect.element(message("plum 20."), eventually).toHaveFocus();
  await still();
  const before = top();
  await show(undefined);
  await show(general);
  await expect.poll(() => Math.abs(top() - before), eventually).toBeLessThan(2);
  await still();
  expect(Math.abs(top() - before)).toBeLessThan(2);

  await page.getByRole("button", { name: "Newest" }).click();
  await expect.element(message("plum 149."), eventually).toBeInViewport();
  await still();
  await show(undefined);
  await show(general);
  await expect.element(message("plum 149."), eventually).toBeInViewport();
  expect(below()).toBeLessThanOrEqual(2);
});

it("Undo still restores a deleted message after the user leaves the channel and comes back", async () => {
  await say("Plums");
  await pressAt("Plums", "{Delete}");
  await show(undefined);
  await show(general);
  await expect.element(message("Plums")).not.toBeInTheDocument();
  await page.getByRole("button", { name: "Undo" }).click();
  await expect.element(message("Plums")).toBeVisible();
});

it("Undo restores a cancelled edit, but does not overwrite a later edit", async () => {
  await say("Plums");
  await show(general, <Outbox />);
  const edit = async (before: string, after: string) => {
    await pressAt(before, "e");
    await edited.fill(after);
    await userEvent.keyboard("{Enter}");
    await expect.element(message(after), eventually).toBeVisible();
  };
  const press = async (name: string) => {
    const button = page.getByRole("button", { name });
    await expect.element(button, eventually).toBeInTheDocument();
    (button.element() as HTMLElement).click();
  };
  await edit("Plums", "Pears");
  await press("Do not send “Pears”");
  await press("Undo");
  await expect.element(message("Pears"), eventually).toBeVisible();
  await press("Do not send “Pears”");
  await edit("Plums", "Quinces");
  await press("Undo");
  await expect.element(page.getByText(/since been edited/), eventually).toBeVisible();
  await expect.element(message("Quinces")).toBeVisible();
});

it("deleting a message ends its edit and restores the earlier draft", async () => {
  await say("Plums");
  await composer.fill("half a sen");
  await pressAt("Plums", "e");
  await userEvent.keyboard("!");
  await pressAt("Plums", "{Delete}");
  await expect.element(composer).toHaveValue("half a sen");
  await expect.poll(draftOnDisk, eventually).toEqual({ text: "half a sen" });
});

it("a message keeps its “disappears” label after disappearing messages are turned off, and read-only members see the time limit", async () => {
  await say("Quinces");
  await space.catalog.setStays(general, 7);
  await expect.element(page.getByText(/Disappears after 7 days/), eventually).toBeVisible();
  await say("Plums");
  await space.catalog.setStays(general, 0);
  await expect
    .element(page.getByText(/turned off disappearing messages/), eventually)
    .toBeVisible();
  await expect.element(message("Plums").getByText("disappears")).toBeVisible();
  expect(message("Quinces").getByText("disappears").elements()).toEqual([]);
  await space.catalog.setStays(general, 1);
  await show(undefined);
  vi.spyOn(space.myRole, "get").mockReturnValue("reader");
  await show(general, <textarea />);
  await expect.element(page.getByText(/^You have read-only access/), eventually).toBeVisible();
  await expect.element(page.getByText("Disappears after 1 day")).toBeVisible();
});

it("an unfinished edit is discarded when its message expires", async () => {
  await space.catalog.setStays(general, 7);
  await expect.element(page.getByText(/Disappears after 7 days/), eventually).toBeVisible();
  await say("Plums");
  await pressAt("Plums", "e");
  await userEvent.keyboard("!");
  await show(undefined);
  await expect.poll(onDisk, eventually).toContain("Plums!");
  // Unsent messages do not expire.
  space.core.ownLog.sentUpTo({ sentTo: space.core.head.get(), storedTo: 0 });
  aheadMs = 8 * dayMs;
  await show(general);
  await expect.element(composer).toHaveValue("");
  await expect.poll(onDisk, eventually).toBe("");
});

/** Holds back the file store, as a slow script would, until the returned function is called. */
function delayFileStore(): () => void {
  const loaded = Promise.withResolvers<void>();
  const { files } = space;
  vi.spyOn(space, "files").mockImplementation(() => loaded.promise.then(files));
  return loaded.resolve;
}

/** Sends a caption, ends the delay, and expects one message that has both it and the file. */
async function expectCaptioned(
  channel: DocumentId,
  name: RegExp,
  finish: () => void,
): Promise<void> {
  await composer.fill("For Ben");
  await userEvent.keyboard("{Enter}");
  finish();
  await expect.element(waiting("For Ben"), eventually).toBeInTheDocument();
  const open = await space.chat.open(channel);
  onTestFinished(() => open.close());
  await expect.poll(() => open.messages.get(), eventually).toHaveLength(1);
  expect(open.messages.get()[0]?.files.map((file) => file.name)).toEqual([
    expect.stringMatching(name),
  ]);
}

const waysToAttach: Readonly<Record<string, (data: DataTransfer) => void>> = {
  chosen({ files }) {
    const picker = Object.assign(page.getByLabelText("Files to send").element(), { files });
    picker.dispatchEvent(new Event("change", { bubbles: true }));
  },
  pasted(clipboardData) {
    composer.element().dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
  },
  dropped(dataTransfer) {
    composer.element().dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
  },
};

it.each(Object.entries(waysToAttach))(
  "a caption waits for a file that was %s before the file store had loaded",
  async (_, attach) => {
    const load = delayFileStore();
    const data = new DataTransfer();
    data.items.add(new File(["Dear Ben"], "letter.txt"));
    attach(data);
    await expectCaptioned(general, /^letter\.txt$/u, load);
  },
);

it("a caption waits for the files of a stored draft that is still being restored", async () => {
  const channel = await space.catalog.createChannel("letters");
  const files = await space.files();
  const object = await files.keep(new Blob(["Dear Ben"]), () => {}, new AbortController().signal);
  await files.intoDraft(channel, { name: "letter.txt", object, preview: undefined }, 0);
  const load = delayFileStore();
  await show(undefined);
  await show(channel);
  await expectCaptioned(channel, /^letter\.txt$/u, load);
});

it("a message without files does not wait for the file store", async () => {
  const channel = await space.catalog.createChannel("letters");
  delayFileStore();
  await show(undefined);
  await show(channel);
  await say("Plums");
  await expect.element(composer).toHaveValue("");
});

it("a caption waits for a recording that the browser is still finishing", async () => {
  const audio = new AudioContext();
  onTestFinished(() => audio.close());
  const microphone = audio.createMediaStreamDestination();
  const tone = new OscillatorNode(audio);
  tone.connect(microphone);
  tone.start();
  vi.spyOn(navigator.mediaDevices, "getUserMedia").mockResolvedValue(microphone.stream);
  const stop = vi.spyOn(MediaRecorder.prototype, "stop").mockReturnValue();
  await page.getByRole("button", { name: "Record voice" }).click();
  await audio.resume();
  await expect.element(page.getByRole("timer"), eventually).toMatchTextContent(/0:0[1-9]/u);
  await page.getByRole("button", { name: "Stop and attach" }).click();
  await expectCaptioned(general, /^Voice message/u, () => {
    const [recorder] = stop.mock.contexts as MediaRecorder[];
    stop.mockRestore();
    recorder?.stop();
  });
});

it("a message waiting for its attachment does not affect an edit started meanwhile", async () => {
  await say("Plums");
  const encrypt = await chooseSlowFile();
  await composer.fill("The letter");
  await userEvent.keyboard("{Enter}");
  await pressAt("Plums", "e");
  await userEvent.keyboard("!");
  encrypt();
  await expect.element(waiting("The letter"), eventually).toBeInTheDocument();
  await expect.element(edited).toHaveValue("Plums!");
  await userEvent.keyboard("{Escape}");
  await expect.element(composer).toHaveValue("");
});

it("a message delayed by its attachment does not take the focus back when it is sent", async () => {
  await say("Plums");
  const encrypt = await chooseSlowFile();
  await composer.fill("The letter");
  await userEvent.keyboard("{Enter}");
  await pressAt("Plums", "");
  encrypt();
  await expect.element(waiting("The letter"), eventually).toBeInTheDocument();
  await expect.element(message("Plums")).toHaveFocus();
});

it("removing an attachment focuses the composer, and sending clears an attachment error", async () => {
  (await chooseSlowFile())();
  await page.getByRole("button", { name: "Do not send letter.txt" }).click();
  await expect.element(composer).toHaveFocus();
  const film = Object.defineProperty(new File([], "film.mp4"), "size", { value: 1e9 });
  choose(app, space, general, [film]);
  await expect.element(page.getByRole("alert")).toBeVisible();
  await say("Too large");
  await expect.element(page.getByRole("alert")).not.toBeInTheDocument();
});

it("a caption added to an already sent file shows “waiting to be sent”, and a second edit can remove the caption", async () => {
  (await chooseSlowFile())();
  await composer.click();
  await userEvent.keyboard("{Enter}");
  await expect.element(waiting("letter.txt"), eventually).toBeInTheDocument();
  const head = space.core.head.get();
  space.core.ownLog.sentUpTo({ sentTo: head, storedTo: head });
  space.core.outgoing.set(new Set());
  await pressAt("letter.txt", "e");
  await userEvent.keyboard("For Ben{Enter}");
  await expect
    .element(message("For Ben").getByText("waiting to be sent", { exact: true }), eventually)
    .toBeVisible();
  await pressAt("For Ben", "e");
  await edited.clear();
  await userEvent.keyboard("{Enter}");
  await expect.element(message("For Ben"), eventually).not.toBeInTheDocument();
  await pressAt("letter.txt", "e");
  await expect.element(edited).toHaveValue("");
});

it("a message waiting for its attachment is sent once, even after leaving the channel", async () => {
  const encrypt = await chooseSlowFile();
  await composer.fill("The letter");
  await userEvent.keyboard("{Enter}");
  await show(undefined);
  await show(general);
  await composer.click();
  await userEvent.keyboard("{Enter}");
  encrypt();
  await expect.element(composer, eventually).toHaveValue("");
  await expect.poll(onDisk, eventually).toBe("");
  await say("Plums");
  expect(message("The letter").elements()).toHaveLength(1);
});

it("text typed while a message waits for its attachment starts a new message", async () => {
  const encrypt = await chooseSlowFile();
  await composer.fill("The letter");
  await userEvent.keyboard("{Enter}");
  await expect.element(page.getByText(/when its files are ready/), eventually).toBeVisible();
  await userEvent.keyboard("and more");
  encrypt();
  await expect.element(waiting("The letter"), eventually).toBeInTheDocument();
  await expect.element(composer).toHaveValue("and more");
  await expect.element(page.getByText(/when its files are ready/)).not.toBeInTheDocument();
});

it("messages sent during the wait for an attachment follow it in order, and stay stored until then", async () => {
  const encrypt = await chooseSlowFile();
  await composer.fill("Msg one");
  await userEvent.keyboard("{Enter}Msg two{Enter}{Enter}Msg three");
  await expect.element(composer).toHaveValue("Msg three");
  await expect.element(page.getByText("Msg two", { exact: true })).toBeVisible();
  await expect.poll(draftOnDisk, eventually).toEqual({ text: "Msg one\nMsg two\nMsg three" });
  choose(app, space, general, [new File(["Later"], "later.txt")]);
  encrypt();
  await expect.poll(draftOnDisk, eventually).toEqual({ text: "Msg three" });
  const open = await space.chat.open(general);
  onTestFinished(() => open.close());
  const posted = () => open.messages.get().map(({ text, files }) => [text, files.length]);
  await expect.poll(posted, eventually).toEqual([
    ["Msg one", 1],
    ["Msg two", 0],
  ]);
  await expect.element(composer).toHaveValue("Msg three");
});

it("removing the only attachment of a waiting message cancels it and restores the draft", async () => {
  const encrypt = await chooseSlowFile();
  await composer.fill("The letter");
  await userEvent.keyboard("{Enter}More");
  await page.getByRole("button", { name: "Do not send letter.txt" }).click();
  await expect.element(composer).toHaveValue("The letter\nMore");
  encrypt();
  await say("Plums");
  expect(message("The letter").elements()).toEqual([]);
});

it("the reason that a file was refused stays readable after its caption is sent", async () => {
  await composer.fill("Our walk");
  choose(app, space, general, [new File(["RIFF\0\0\0\0AVI "], "walk.avi")]);
  const refusal = page.getByText(/walk\.avi.* was not added/u).first();
  await expect.element(refusal, eventually).toBeVisible();
  await say("Our walk");
  await expect.element(refusal).toBeVisible();
});

it.each(["r", "e"])(
  "“Resume editing” restores an unfinished edit after the user presses %s (reply or edit) on another message",
  async (key) => {
    await say("Plums");
    await say("Pears");
    await pressAt("Plums", "e");
    await userEvent.keyboard(" and quinces");
    await pressAt("Pears", key);
    await page.getByRole("button", { name: "Resume editing" }).last().click();
    await expect.element(edited).toHaveValue("Plums and quinces");
  },
);

it("on a touch screen, Enter inserts a line break and the button or Ctrl+Enter sends", async () => {
  const real = matchMedia.bind(globalThis);
  vi.spyOn(globalThis, "matchMedia").mockImplementation((query) =>
    real(query === "(pointer: coarse)" ? "all" : query),
  );
  await composer.click();
  await userEvent.keyboard("Plums{Enter}Pears");
  await expect.element(composer).toHaveValue("Plums\nPears");
  await userEvent.keyboard("{Control>}{Enter}{/Control}");
  await expect.element(waiting("Pears"), eventually).toBeInTheDocument();
});

it("the newest message stays in view when the composer is resized by script, as in Safari", async () => {
  vi.spyOn(CSS, "supports").mockReturnValue(false);
  composer.element().style.setProperty("field-sizing", "fixed");
  await say("Plums ".repeat(400).trim());
  await userEvent.keyboard("a{Shift>}{Enter}{Enter}{Enter}{/Shift}");
  const log = page.getByRole("log").element();
  const belowPx = () => Math.round(log.scrollHeight - log.scrollTop - log.clientHeight);
  await expect.poll(belowPx, eventually).toBe(0);
  await userEvent.keyboard("b");
  expect(belowPx()).toBe(0);
});

it("sending a message closes the mention suggestions", async () => {
  await composer.click();
  await userEvent.keyboard("Plums for @An");
  await expect.element(page.getByRole("listbox")).toBeVisible();
  await userEvent.keyboard("{Control>}{Enter}{/Control}");
  await expect.element(waiting("Plums for"), eventually).toBeInTheDocument();
  expect(page.getByRole("listbox").elements()).toEqual([]);
});

it("characters with thousands of combining marks do not overflow their message", async () => {
  await say(`a${"\u0301".repeat(2_000)} tower`);
  const words = document.querySelector(".message-text")!;
  expect(getComputedStyle(words).overflow).toBe("clip");
});

it("text typed after clicking a message or a reaction goes into the composer", async () => {
  await say("Plums");
  await message("Plums").getByText("Plums").click();
  await userEvent.keyboard("see you");
  expect(edited.query()).toBeNull();
  await expect.element(composer).toHaveValue("see you");

  await page
    .getByRole("button", { name: /^React with/ })
    .first()
    .click();
  await userEvent.keyboard(", all right");
  await expect.element(composer).toHaveValue("see you, all right");
  await expect.element(page.getByRole("list", { name: "Reactions" })).toBeVisible();

  // This also applies when the click jumps to another message.
  await pressAt("Plums", "r");
  await userEvent.keyboard("{Enter}");
  await message("see you").getByRole("button", { name: /Plums/ }).click();
  await expect.element(page.getByRole("article").first()).toHaveFocus();
  await userEvent.keyboard("yes");
  await expect.element(composer).toHaveValue("yes");

  // After keyboard navigation, letter keys are shortcuts.
  await message("see you")
    .getByText(/see you/)
    .click();
  await userEvent.keyboard("{ArrowUp}e");
  await expect.element(edited).toHaveValue("Plums");
});

it("text pasted on a message, or typed after choosing a file, goes into the composer", async () => {
  await say("Plums");
  await composer.fill("pears");
  await userEvent.keyboard("{ControlOrMeta>}ax{/ControlOrMeta}");
  await pressAt("Plums", "{ControlOrMeta>}v{/ControlOrMeta}");
  expect(composer.element()).toHaveValue("pears");

  (page.getByRole("button", { name: "Add to chat" }).element() as HTMLElement).focus();
  await page.getByLabelText("Files to send").upload(new File(["Dear Ben"], "letter.txt"));
  expect(composer.element()).toHaveFocus();
});

it("keys pressed in the emoji picker are handled only by the picker", async () => {
  await say("Plums");
  await pressAt("Plums", "{Shift}");
  await page.getByRole("button", { name: "Other reactions" }).click();
  const search = page.getByRole("searchbox");
  await search.click();
  await userEvent.keyboard("ase{Home}{Shift>}V{/Shift}");
  await expect.element(search).toHaveValue("Vase");
});

it("a message takes the focus when its focused control is removed", async () => {
  await say("Plums");
  await pressAt("Plums", "{Shift}");
  await page
    .getByRole("button", { name: /^React with/ })
    .first()
    .click();
  const reaction = page.getByRole("list", { name: "Reactions" }).getByRole("button");
  await reaction.click();
  await expect.element(reaction).not.toBeInTheDocument();
  await expect.element(message("Plums")).toHaveFocus();

  await page.getByRole("button", { name: "More actions" }).click();
  await page.getByRole("menuitem", { name: "Delete" }).click();
  await expect.element(message("Message deleted")).toHaveFocus();
});

it("a pending upload can be retried immediately, or cancelled with its message", async () => {
  (await chooseSlowFile())();
  await composer.click();
  await userEvent.keyboard("{Enter}");
  const again = page.getByRole("button", { name: "Retry letter.txt" });
  await expect.element(page.getByText(/when connected/), eventually).toBeVisible();
  // Offline mode is the user's choice, so no retry is offered.
  expect(again.elements()).toEqual([]);
  await app.setOffline(false);
  const connectNow = vi.spyOn(app, "connectNow");
  await again.click();
  expect(connectNow).toHaveBeenCalledOnce();
  // When the button disappears, the focus moves to its message.
  await app.setOffline(true);
  await expect.element(message("letter.txt"), eventually).toHaveFocus();
  await page.getByRole("button", { name: "Stop sending and delete the message" }).click();
  await expect.element(message("Message deleted")).toBeVisible();
});

it("moving the caret away from a partial mention closes the suggestions and keeps the text", async () => {
  await composer.fill(" look at the plan");
  await userEvent.keyboard("{Home}@An");
  await expect.element(page.getByRole("option", { name: "Ana" })).toBeVisible();
  await userEvent.keyboard("{End}");
  await expect.element(page.getByRole("option")).not.toBeInTheDocument();
  await userEvent.keyboard("{Enter}");
  await expect.element(message("@An look at the plan"), eventually).toBeVisible();
});

it("the Enter that ends an IME composition does not send, including with Safari's event order", async () => {
  await composer.fill("すもも");
  const init = { key: "Enter", keyCode: 229, bubbles: true, cancelable: true };
  const isLeftToField = composer.element().dispatchEvent(new KeyboardEvent("keydown", init));
  expect(isLeftToField).toBe(true);
});

it("pasting a copied image attaches it, and pasting a copied table inserts its text", async () => {
  const isTaken = (name: string, words?: string) => {
    const clipboardData = new DataTransfer();
    clipboardData.items.add(new File(["bytes"], name));
    clipboardData.setData("text/html", "<img src='https://example.org/bees.png'>");
    if (words !== undefined) clipboardData.setData("text/plain", words);
    const init = { clipboardData, bubbles: true, cancelable: true };
    return !composer.element().dispatchEvent(new ClipboardEvent("paste", init));
  };
  expect([isTaken("table.bin", "Peas\t3"), isTaken("bees.bin")]).toEqual([false, true]);
  await expect.element(page.getByText("bees.bin"), eventually).toBeVisible();
});

it("files pasted or dropped while editing a message are kept for the next message, and the user is told so", async () => {
  await say("Plums");
  await pressAt("Plums", "e");
  const [clipboardData, dataTransfer] = [new DataTransfer(), new DataTransfer()];
  clipboardData.items.add(new File(["bytes"], "pasted.bin"));
  dataTransfer.items.add(new File(["bytes"], "dropped.bin"));
  await expect.element(edited).toHaveFocus();
  edited.element().dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
  edited.element().dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
  await expect
    .element(page.getByText(/^2 files are kept for your next message/), eventually)
    .toBeVisible();
  await userEvent.keyboard("{Escape}");
  await expect.element(page.getByText("pasted.bin")).toBeVisible();
});

it("attaching a folder shows “could not be read”, while an empty file is attached normally", async () => {
  const folder = new File([], "Holiday");
  // Simulates Chromium, where reading a slice of a folder succeeds.
  vi.spyOn(folder, "arrayBuffer").mockRejectedValue(new DOMException("", "NotFoundError"));
  choose(app, space, general, [folder, new File([], "empty.txt")]);
  await expect.element(page.getByText(/^“Holiday” could not be read/), eventually).toBeVisible();
  await expect.element(page.getByText("empty.txt")).toBeVisible();
});

it("an image of any aspect ratio is clickable and leaves room for text, and a long file name shows its end", async () => {
  const pictureOf = (name: string, width: number, height: number) => {
    const canvas = Object.assign(document.createElement("canvas"), { width, height });
    const bytes = Uint8Array.from(atob(canvas.toDataURL().split(",")[1] ?? ""), (letter) =>
      letter.charCodeAt(0),
    );
    return new File([bytes], name);
  };
  const report = new File(["bytes"], `${"report ".repeat(12)}.exe`);
  const picture = (name: string) => page.getByRole("button", { name: `Image ${name}` });
  // Separate messages, because an album crops its pictures.
  for (const files of [[pictureOf("tall", 20, 2_000)], [pictureOf("wide", 2_000, 10), report]]) {
    choose(app, space, general, files);
    await page.getByRole("button", { name: "Send", exact: true }).click();
    await expect.element(picture(files[0]!.name), eventually).toBeInTheDocument();
  }
  const heights = ["tall", "wide"].map((name) => picture(name).element() as HTMLElement);
  const name = message("report").getByText(report.name).element();
  expect(heights.map(({ offsetHeight }) => offsetHeight)).toEqual([280, 24]);
  expect(name.scrollWidth).toBe(name.clientWidth);
});

it("removing a file's local copy keeps the focus in the storage list", async () => {
  (await chooseSlowFile())();
  await page.getByRole("button", { name: "Send", exact: true }).click();
  await expect.element(waiting("letter.txt"), eventually).toBeInTheDocument();
  const freed = Promise.withResolvers<undefined>();
  const free = vi.spyOn(await space.files(), "free").mockReturnValue(freed.promise);
  await show(undefined, <StorageDialog onClose={() => {}} />);
  await expect.element(page.getByText("Not uploaded yet"), eventually).toBeVisible();
  space.core.outgoing.set(new Set());
  const remove = page.getByRole("button", { name: "Remove letter.txt from this device" });
  await remove.click();
  await userEvent.keyboard("{Enter}");
  freed.resolve(undefined);
  await expect.element(page.getByText(/^Nothing was removed/)).toBeVisible();
  await expect.element(remove).toHaveFocus();
  expect(free).toHaveBeenCalledOnce();
});

it("a file is saved once it has downloaded, even after the user navigates away", async () => {
  const files = await space.files();
  const place = new Cell<FilePlace>({ kind: "away", transfer: undefined });
  (await chooseSlowFile())();
  vi.spyOn(files, "place").mockReturnValue(place);
  const click = vi.spyOn(HTMLAnchorElement.prototype, "click").mockReturnValue();
  await composer.click();
  await userEvent.keyboard("{Enter}");
  await page.getByRole("button", { name: "Save letter.txt" }).dblClick();
  await show(undefined);
  place.set({ kind: "here" });
  await expect
    .poll(() => click.mock.contexts, eventually)
    .toMatchObject([{ download: "letter.txt" }]);
});

it("when another tab starts editing a message, this tab's edit field shows that message's text", async () => {
  await say("Plums");
  const other = await space.chat.open(general);
  const message = other.nameOf(other.messages.get()[0]?.key ?? "") ?? "";
  other.close();
  await expect.poll(onDisk, eventually).toBe("");
  active.set(false);
  await space.core.device.queries.changeDraft(space.tag, general, () =>
    encodeParts([{ id: "other", field: "edit", text: null, about: message }]),
  );
  active.set(true);
  await expect.element(edited).toHaveValue("Plums");
});

it("a pinned file is labelled with its file name", async () => {
  (await chooseSlowFile())();
  await composer.click();
  await userEvent.keyboard("{Enter}");
  await expect.element(waiting("letter.txt"), eventually).toBeInTheDocument();
  const other = await space.chat.open(general);
  await other.pin(other.messages.get()[0]?.key ?? "", true);
  other.close();
  await page.getByRole("button", { name: "Pinned messages (1)" }).click();
  await expect.element(page.getByRole("dialog").getByText("letter.txt"), eventually).toBeVisible();
});

it("a thread has its own stored draft, and leaves the channel's text and files alone", async () => {
  await say("Plums");
  await composer.fill("For the channel");
  (await chooseSlowFile())();
  const open = await space.chat.open(general);
  await expect.poll(() => open.messages.get(), eventually).toHaveLength(1);
  const name = open.nameOf(open.messages.get()[0]!.key)!;
  await show(general, <ThreadPanel channel={general} message={name} />);
  const reply = page.getByRole("textbox", { name: "Reply in thread" });
  await reply.fill("Ripe ones");
  await expect.poll(onDisk, eventually).toContain("Ripe ones");
  await userEvent.keyboard("{Enter}");
  await expect
    .element(
      page
        .getByRole("list", { name: "Thread messages" })
        .getByRole("listitem")
        .filter({ hasText: "Ripe ones" })
        .getByText("Waiting"),
      eventually,
    )
    .toBeVisible();
  expect(open.messages.get()[1]).toMatchObject({ answers: { message: name }, files: [] });
  await expect.element(reply).toHaveValue("");
  await expect.poll(draftOnDisk, eventually).toEqual({ text: "For the channel" });
  open.close();
});

const inThread = (text: string) =>
  page
    .getByRole("list", { name: "Thread messages" })
    .getByRole("article")
    .filter({ hasText: text });

/** Posts a message, a reply to it and `later` other messages, and shows the thread. */
async function showThread(later: number): Promise<void> {
  await show(undefined);
  const open = await space.chat.open(general);
  const isStored = () => open.messages.get().every(({ pending }) => !pending);
  await open.post("Plums");
  await expect.poll(isStored, eventually).toBe(true);
  const name = open.nameOf(open.messages.get()[0]!.key)!;
  await open.post("Rpie ones", name);
  for (let count = 0; count < later; count++) await open.post(`Later ${count}`);
  await expect.poll(isStored, eventually).toBe(true);
  await space.core.untilApplied(space.core.head.get());
  open.close();
  await show(general, <ThreadPanel channel={general} message={name} />);
  await expect.element(inThread("Rpie ones"), eventually).toBeVisible();
  // The field appears once the channel is open, and would take the focus from a message.
  const reply = page.getByRole("textbox", { name: "Reply in thread" });
  await expect.element(reply, eventually).toHaveFocus();
}

async function pressInThread(text: string, keys: string): Promise<void> {
  (inThread(text).element() as HTMLElement).focus();
  await userEvent.keyboard(keys);
}

it.each([
  ["has loaded", 0],
  ["has not loaded", 150],
])(
  "a reply that the channel %s can be edited, reacted to and deleted in its thread",
  async (_, later) => {
    await showThread(later);
    await pressInThread("Plums", "{ArrowDown}e");
    await expect.element(edited).toHaveValue("Rpie ones");
    await edited.fill("Ripe ones");
    await userEvent.keyboard("{Enter}");
    await expect.element(inThread("Ripe ones"), eventually).toMatchTextContent("edited");

    await pressInThread("Ripe ones", "{Shift}");
    await inThread("Ripe ones").getByRole("button", { name: "React with 👍" }).click();
    const reactions = inThread("Ripe ones").getByRole("list", { name: "Reactions" });
    await expect.element(reactions, eventually).toMatchTextContent("👍");

    await pressInThread("Ripe ones", "{Delete}");
    await expect.element(inThread("Message deleted"), eventually).toBeVisible();
    await page.getByRole("button", { name: "Undo" }).click();
    await expect.element(inThread("Ripe ones"), eventually).toBeVisible();
  },
);

it("a thread can reply to one of its replies, and passes an unfinished edit to the channel when it closes", async () => {
  await showThread(0);
  await pressInThread("Rpie ones", "r");
  await userEvent.keyboard("Which?{Enter}");
  await expect
    .element(inThread("Which?").getByRole("button", { name: /^Reply to/ }), eventually)
    .toMatchTextContent("Rpie ones");

  await pressInThread("Plums", "e");
  await edited.fill("Plums and pears");
  await show(general);
  await expect.element(edited, eventually).toHaveValue("Plums and pears");
});

async function pressInChannel(text: string, key: string): Promise<void> {
  const row = page.getByRole("log").getByRole("article").filter({ hasText: text });
  (row.element() as HTMLElement).focus();
  await userEvent.keyboard(`{ArrowLeft}${key}`);
}

it("an edit in a thread is stored while it is typed, and leaves the channel's composer alone", async () => {
  await showThread(0);
  await composer.fill("For the channel");
  await pressInThread("Rpie ones", "e");
  await edited.fill("Ripe ones");
  await expect
    .poll(draftOnDisk, eventually)
    .toMatchObject({ text: "For the channel", edit: { text: "Ripe ones" } });
  await expect.element(composer).toHaveValue("For the channel");

  await pressInChannel("Rpie ones", "r");
  await expect.element(composer).toHaveFocus();
  await expect.element(edited).toHaveValue("Ripe ones");
  await edited.click();
  await userEvent.keyboard("{Escape}");
  await expect.poll(onDisk, eventually).not.toContain("Ripe ones");
});

it("a thread takes over the channel's edit of the same message, and offers back that of another", async () => {
  await showThread(0);
  await pressInChannel("Rpie ones", "e");
  await edited.fill("Ripe ones");
  await pressInThread("Rpie ones", "e");
  await expect.element(composer, eventually).toBeVisible();
  await expect.element(edited, eventually).toHaveValue("Ripe ones");

  await pressInChannel("Rpie ones", "e");
  await pressInThread("Plums", "e");
  await expect.element(edited, eventually).toHaveValue("Plums");
  await page.getByRole("button", { name: "Resume editing" }).click();
  await expect.element(edited, eventually).toHaveValue("Ripe ones");
});
