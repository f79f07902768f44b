/** Sends and opens attachments between whole apps. */
import { createHash } from "node:crypto";
import { expect, vi } from "vitest";
import type { OpenChannel } from "@skein/client/runtime/chat/api.ts";
import type { Space } from "@skein/client/engine/space.ts";
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import { eventually, type Talker } from "./app-people.ts";

export async function sentFile({ space, channel }: Talker) {
  const files = await space.files();
  const object = await files.keep(new Blob(["Plums"]), () => {}, new AbortController().signal);
  const file = { name: "list.txt", object, preview: undefined };
  await files.say([file]);
  await channel.post("", undefined, [file]);
  await vi.waitFor(() => expect(space.core.outgoing.get().size).toBe(0), eventually);
  return file;
}

export async function fileIn(channel: OpenChannel): Promise<AttachedFile> {
  return vi.waitFor(() => {
    const file = channel.messages.get().at(-1)?.files[0];
    if (file === undefined) throw new Error("no file has come");
    return file;
  }, eventually);
}

export const hashOf = (bytes: Uint8Array): string =>
  createHash("sha256").update(bytes).digest("hex");

/** The hash of the bytes that a user gets by opening the file. */
export async function looked(space: Space, { object }: AttachedFile): Promise<string> {
  const files = await space.files();
  const place = files.place(object);
  files.fetch(object);
  await vi.waitFor(() => expect(place.get().kind).toBe("here"), eventually);
  const opened = await files.open(object, "");
  if (opened === undefined) throw new Error("it cannot be opened");
  return hashOf(new Uint8Array(await opened.arrayBuffer()));
}
