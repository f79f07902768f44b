/**
 * Posts a call's line, and adds the user's reports to it. People often end a call by closing the
 * tab, so the last report is also kept beside the database, from where the next page adds it.
 */
import { equalBytes, fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import {
  type CallFact,
  type CallReport,
  encodeCallFact,
  encodeCallReport,
} from "../../model/chat/call-facts.ts";
import { isCallMessage } from "../../model/chat/call-messages.ts";
import { noMentions, topics } from "../../model/chat/statements.ts";
import type { Space } from "../../engine/space.ts";
import { mayPost, postSaved } from "../chat/service-posts.ts";
import { besideDatabase, forgetBeside } from "../../engine/core/beside-database.ts";
import { recordName } from "./record-keys.ts";

/** A signal can name a line before the message has arrived. */
const arrivalWaitsMs = [250, 750, 2_000, 7_000, 20_000, 30_000];

export class CallRecord {
  readonly #space: Space;
  readonly #channel: DocumentId;
  /** By line, because the order of its reports matters. */
  readonly #writing = new Map<string, Promise<unknown>>();
  #noted: string | undefined;

  constructor(space: Space, channel: DocumentId) {
    this.#space = space;
    this.#channel = channel;
  }

  /** Resolves with the line's name once it is saved, or with undefined if that failed. */
  async post(fact: CallFact): Promise<string | undefined> {
    try {
      const open = await this.#space.chat.open(this.#channel);
      const stated = { topic: topics.call, data: encodeCallFact(fact) };
      return await postSaved(open, noMentions, undefined, stated).finally(() => open.close());
    } catch (error) {
      this.#space.core.device.troubles.storage("calls", error);
      return undefined;
    }
  }

  /** Stores the report that applies if the tab closes now. */
  note(line: string, report: CallReport): void {
    const value = storedForm(line, report);
    if (value === this.#noted) return;
    this.#noted = value;
    besideDatabase(this.#space.core, recordName(this.#channel), (marks, key) =>
      marks.setItem(key, value),
    );
  }

  report(line: string, report: CallReport): void {
    // The session's last report replaces the note, until it is written.
    if (report.kind !== "joined" && this.#noted?.startsWith(`2 ${line} `)) this.note(line, report);
    const writing = Promise.resolve(this.#writing.get(line)).then(() => this.#write(line, report));
    this.#writing.set(line, this.#space.core.device.troubles.attempt("calls", writing));
  }

  async #write(line: string, report: CallReport): Promise<void> {
    const { core } = this.#space;
    const { scheduler } = core.device;
    for (const waitMs of [...arrivalWaitsMs, 0]) {
      if (core.isClosed) return;
      const adding = addReport(this.#space, this.#channel, line, encodeCallReport(report));
      if (await scheduler.track("call", adding)) break;
      await scheduler.sleep(waitMs);
    }
    forgetRecord(this.#space, this.#channel, storedForm(line, report));
  }
}

/** A call that the user has answered or declined is no news. Earlier unread messages stay unread. */
export async function markCallRead(space: Space, channel: DocumentId): Promise<void> {
  const open = await space.chat.open(channel);
  const last = open.messages.get().at(-1);
  if (last?.statement?.topic === topics.call && last.key === open.firstUnread.get())
    open.markRead(last.key);
  open.close();
}

export async function finishStoredRecord(space: Space, channel: DocumentId): Promise<void> {
  const stored = storedRecord(space, channel);
  const [, version, line = "", value = ""] = /^(\d) (\S+) (.+)$/u.exec(stored) ?? [];
  if (version === "1" && isCallMessage(value)) await editOutcome(space, channel, line, value);
  if (version === "2" && /^(?:[\da-f]{2}){1,16}$/u.test(value))
    await addReport(space, channel, line, fromHex(value));
  forgetRecord(space, channel, stored);
}

/**
 * The value of `<device>/draft/<space tag>/call/<channel id>` in `localStorage`. Release 0.5.0
 * stored lines as English text, which a value of version 1 edits.
 */
const storedForm = (line: string, report: CallReport): string =>
  `2 ${line} ${toHex(encodeCallReport(report))}`;

const storedRecord = ({ core }: Space, channel: DocumentId): string =>
  besideDatabase(core, recordName(channel), (marks, key) => marks.getItem(key)) ?? "";

/** A new call may have stored its own report meanwhile. */
function forgetRecord(space: Space, channel: DocumentId, written: string): void {
  if (storedRecord(space, channel) === written) forgetBeside(space.core, recordName(channel));
}

/** Returns false if the line is not on this device. */
async function addReport(
  space: Space,
  channel: DocumentId,
  line: string,
  data: Uint8Array,
): Promise<boolean> {
  if (!mayPost(space, channel)) return true;
  const open = await space.chat.open(channel, true);
  try {
    const key = await open.reach(line);
    if (key === undefined) return false;
    // A merged line is not listed.
    const found = open.messages.get().find((each) => each.key === key);
    const own = found?.statement?.attestations.findLast(({ member }) => member === space.core.me);
    const isCall = found === undefined || found.statement?.topic === topics.call;
    if (isCall && !(own && equalBytes(own.data, data))) await open.attest(line, data);
    return true;
  } finally {
    open.close();
  }
}

/** Finishes a call of release 0.5.0, whose line is text. */
async function editOutcome(
  space: Space,
  channel: DocumentId,
  line: string,
  text: string,
): Promise<void> {
  const open = await space.chat.open(channel, true);
  try {
    const key = await open.reach(line);
    const found = open.messages.get().find((each) => each.key === key);
    // The message may have been deleted, or may have disappeared.
    if (found && !found.isDeleted && found.text !== text && mayPost(space, channel))
      await open.edit(line, text);
  } finally {
    open.close();
  }
}
