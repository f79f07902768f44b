/**
 * Runs in a real tab opened by the lab, the app's sync demo. It performs the lab's commands in a
 * dedicated space and reports what the tab shows.
 */
import type * as Y from "yjs";
import { concatBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import { canonicalState } from "@skein/shared/crdt/engine/yjs-canonical.ts";
import type { Engine } from "../engine/engine.ts";
import type { OpenChannel } from "../runtime/chat/api.ts";
import type { OpenNote } from "../runtime/notes/api.ts";
import type { Space } from "../engine/space.ts";
import { databaseName } from "../storage/idb-kv.ts";
import { pathOf } from "../model/places/place.ts";
import { addParagraph, paragraphsOf, textOf } from "./paragraphs.ts";
import {
  labDevice,
  type LabTabCommand,
  type LabTabMessage,
  labChannelName,
} from "./tab-commands.ts";

const reportEveryMs = 400;
const shownCharacters = 80;

/** Puts this tab under the lab's control. `tab` is its number, from 1. */
export async function serveLabCommands(app: Engine, tab: number): Promise<void> {
  const [summary] = app.spaces.get();
  const space = summary === undefined ? undefined : app.space(summary.tag);
  const [note] = space?.catalog.notes.get() ?? [];
  if (space === undefined || note === undefined) {
    if (tab === 1) await begin(app);
    else await untilBegun();
    // Reload, so that every tab starts from the stored state.
    location.reload();
    return;
  }
  location.hash = pathOf({ kind: "note", space: space.tag, note: note.id });
  const [general] = space.chat.channels.get();
  if (general === undefined) return;
  const open = {
    note: await space.notes.open(note.id),
    channel: await space.chat.open(general.id),
  };
  const channel = new BroadcastChannel(labChannelName);
  channel.addEventListener("message", ({ data }: MessageEvent<LabTabMessage>) => {
    if (data.kind === "do" && data.tab === tab) void runCommand(app, open, data.deed, data.word);
  });
  const mine = `skein-lab-tab-${tab}`;
  // Held for the tab's lifetime, so that `isLeading` can find this tab's client id.
  void navigator.locks.request(mine, () => new Promise(() => {}));
  const report = async (): Promise<void> => {
    channel.postMessage({
      kind: "shows",
      tab,
      hash: await hashOf(open),
      text: textIn(open.note.doc).slice(-shownCharacters),
      leads: await isLeading(mine),
      isOffline: app.network.get().kind === "off",
    } satisfies LabTabMessage);
  };
  setInterval(() => void report(), reportEveryMs);
}

interface Open {
  readonly note: OpenNote;
  readonly channel: OpenChannel;
}

/** The first tab creates the space, and then reports repeatedly. */
const untilBegun = (): Promise<void> =>
  new Promise((resolve) => {
    new BroadcastChannel(labChannelName).addEventListener(
      "message",
      ({ data }: MessageEvent<LabTabMessage>) => {
        if (data.kind === "shows") resolve();
      },
    );
  });

async function begin(app: Engine): Promise<Space | undefined> {
  if (app.me.get() === undefined) await app.introduce("Lab");
  const tag = app.spaces.get()[0]?.tag ?? (await app.createSpace("Lab"));
  const space = app.space(tag);
  await space?.catalog.createNote("Written by several tabs");
  return space;
}

async function runCommand(
  app: Engine,
  { note, channel }: Open,
  deed: LabTabCommand,
  word: string,
): Promise<void> {
  switch (deed) {
    case "write":
      return note.doc.transact(() => {
        const texts = paragraphsOf(note.doc);
        const last = texts.at(-1) ?? addParagraph(note.doc, "");
        if (textOf(last).length > shownCharacters) addParagraph(note.doc, word);
        else last.insert(last.length, ` ${word}`);
      });
    case "say":
      return void (await channel.post(word));
    case "reload":
      return location.reload();
    case "go offline":
      return app.setOffline(true);
    case "come online":
      return app.setOffline(false);
    case "close":
      return close();
  }
}

async function hashOf({ note, channel }: Open): Promise<string> {
  // Hash only the text: a tab uses local keys for the messages that it posted.
  const messages = channel.messages.get().map(({ text }) => text);
  const messageBytes = new TextEncoder().encode(messages.join("\n"));
  const bytes = concatBytes(canonicalState(note.doc), messageBytes);
  return toHex(new Uint8Array(await crypto.subtle.digest("SHA-256", bytes)));
}

const textIn = (doc: Y.Doc): string => paragraphsOf(doc).map(textOf).join(" ");

/** Whether this is the leader tab, which owns the network: it then holds both locks. */
async function isLeading(mine: string): Promise<boolean> {
  const { held = [] } = await navigator.locks.query();
  const holderOf = (name: string) => held.find((lock) => lock.name === name)?.clientId;
  const leader = holderOf(`${databaseName(labDevice)}/leader`);
  return leader !== undefined && leader === holderOf(mine);
}
