/** What record-club.ts and the tests of its fixtures share. */
import type { Vault } from "@skein/client/model/import/vault-file.ts";
import type { ImportReport } from "@skein/client/runtime/api/transfer.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { Lifetime } from "@skein/client/sdk/lifetime.ts";
import { notesFacade } from "@skein/client/sdk/notes.ts";
import type { MemberId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Person } from "../support/app-people.ts";
import { calendarOf } from "../support/calendar-text.ts";
import { passkeyOf } from "../support/passkeys.ts";

export interface ClubFacts {
  readonly space: SpaceTag;
  /** The conversation that the list has moved from. */
  readonly direct: SpaceTag;
  /** A link that never expires. */
  readonly invite: string;
  /** A link that brings Dan back. */
  readonly danLink: string;
  readonly benny: MemberId;
  /** Ana's second device, and when it said that it was last online. */
  readonly phone: ReplicaId;
  readonly phoneSeenMs: number;
  /** The id of a program's file. */
  readonly file: string;
}

export const anasPasskey = passkeyOf(1);

/** Ana has posted in each, and Cleo's read marks of them need more than one inbox page. */
export const sideChannels = Array.from({ length: 8 }, (_, index) => `bed-${index + 1}`);

/** Enough to make a space large, so that a device stores its caches. Each has posted `From NAME`. */
export const crowd = Array.from({ length: 32 }, (_, index) => `Member ${index + 1}`);

export const chairs = (count: number): string => `We need ${count} chairs.`;

/** The SDK's methods for notes. */
export const notesOf = ({ space }: Person): ReturnType<typeof notesFacade> =>
  notesFacade(space, Object.assign(new Lifetime(), { catchUpMs: 0 }));

/** Imports a calendar whose only event is on this day of March 2090. */
export async function importFair(space: Space, day: number, sequence: number): Promise<void> {
  const event = ["UID:fair", "SUMMARY:Fair", `DTSTART:209003${day}T090000Z`];
  const text = calendarOf([...event, `SEQUENCE:${sequence}`]);
  await (await space.events()).importCalendar(text, { fromMs: 0, zone: "UTC" });
}

/** Imports a folder whose only file is Wax.md. */
export function importWax(space: Space, text: string): Promise<ImportReport> {
  const blob = new Blob([text]);
  const file = { path: "Wax.md", size: blob.size, modifiedMs: 1_000, open: async () => blob };
  const vault: Vault = { name: "Vault", files: [file], leftOut: [] };
  const { signal } = new AbortController();
  return space.importNotes(vault, { signal, onProgress: () => {}, fileBytesMax: 1_000_000 });
}
