/**
 * Posts a call's message, and edits its outcome in. People often end a call by closing the tab, so
 * the outcome so far is also kept beside the database, from where the next page finishes it.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { participantExpiresMs } from "../../model/calls/call-limits.ts";
import { type CallOutcome, callText } from "../../model/calls/call-text.ts";
import { isCallMessage } from "../../model/chat/call-messages.ts";
import type { CallEnd } from "./api.ts";
import type { Space } from "../../engine/space.ts";
import { mayPost, postSaved } from "../chat/service-posts.ts";
import { besideDatabase, forgetBeside } from "../../engine/core/beside-database.ts";
import { recordName } from "./record-keys.ts";

export class CallRecord {
  /** Resolves once the message is saved, or has failed. */
  readonly posted: Promise<void>;
  /** When another member joined. */
  answeredAtMs: number | undefined;
  /** Why the call ended in this tab. */
  end: CallEnd | undefined;
  readonly #space: Space;
  readonly #channel: DocumentId;
  readonly #hasVideo: boolean;
  #message: string | undefined;
  #stored: string | undefined;

  constructor(space: Space, channel: DocumentId, hasVideo: boolean) {
    this.#space = space;
    this.#channel = channel;
    this.#hasVideo = hasVideo;
    this.posted = this.#post().catch((error: unknown) =>
      space.core.device.troubles.storage("calls", error),
    );
  }

  /** Stores the outcome that applies if the tab closes now. It is unknown if the call would go on. */
  note(nowMs: number, wouldGoOn: boolean): void {
    if (this.#message === undefined) return;
    const text = callText(this.#hasVideo, wouldGoOn ? undefined : this.#outcome(nowMs));
    const value = `1 ${this.#message} ${text}`;
    if (value === this.#stored) return;
    this.#stored = value;
    besideDatabase(this.#space.core, recordName(this.#channel), (marks, key) =>
      marks.setItem(key, value),
    );
  }

  async finish(nowMs: number): Promise<void> {
    this.note(nowMs, false);
    await this.posted;
    if (this.#message === undefined || this.#space.core.isClosed) return;
    const text = callText(this.#hasVideo, this.#outcome(nowMs));
    await writeOutcome(this.#space, this.#channel, this.#message, text);
  }

  /** Nobody misses a channel's call, because it does not ring. */
  #outcome(nowMs: number): CallOutcome | undefined {
    if (this.answeredAtMs !== undefined) {
      const endedAtMs = this.end === "lost" ? nowMs - participantExpiresMs : nowMs;
      return Math.round(Math.max(0, endedAtMs - this.answeredAtMs) / 1_000);
    }
    if (this.#space.core.record.get().kind !== "direct") return undefined;
    return this.end === "declined" ? "declined" : "missed";
  }

  async #post(): Promise<void> {
    const open = await this.#space.chat.open(this.#channel);
    this.#message = await postSaved(open, callText(this.#hasVideo)).finally(() => open.close());
  }
}

/** A call that the user has answered or declined is no news. Earlier unread messages stay unread. */
export async function markCallRead(space: Space, channel: DocumentId): Promise<void> {
  const open = await space.chat.open(channel);
  const last = open.messages.get().at(-1);
  if (last !== undefined && last.key === open.firstUnread.get() && isCallMessage(last.text))
    open.markRead(last.key);
  open.close();
}

export async function finishStoredRecord(space: Space, channel: DocumentId): Promise<void> {
  const [, message, text = ""] = /^1 (\S+) (.+)$/u.exec(storedRecord(space, channel)) ?? [];
  if (message !== undefined && isCallMessage(text))
    await writeOutcome(space, channel, message, text);
}

const storedRecord = ({ core }: Space, channel: DocumentId): string =>
  besideDatabase(core, recordName(channel), (marks, key) => marks.getItem(key)) ?? "";

async function writeOutcome(
  space: Space,
  channel: DocumentId,
  message: string,
  text: string,
): Promise<void> {
  const open = await space.chat.open(channel, true);
  try {
    const key = await open.reach(message);
    const found = open.messages.get().find((each) => each.key === key);
    // The message may have been deleted, or may have disappeared.
    if (found && !found.isDeleted && found.text !== text && mayPost(space, channel))
      await open.edit(message, text);
    // A new call may have stored its own outcome meanwhile.
    if (storedRecord(space, channel).startsWith(`1 ${message} `))
      forgetBeside(space.core, recordName(channel));
  } finally {
    open.close();
  }
}
