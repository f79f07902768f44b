/**
 * Presents duplicate direct conversations ("parts") as one channel. A reply, edit or reaction goes
 * to the part that stores its message.
 */
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import type { Fact } from "@skein/shared/crdt/op/amendment.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { Draft, Message, MessageInfo, OpenChannel, PostResult, Receipt } from "../chat/api.ts";
import { MergedWindow } from "./merged-window.ts";

export class MergedChannel implements OpenChannel {
  readonly id: DocumentId;
  readonly messages: Observable<readonly Message[]>;
  readonly pinned: Observable<readonly Message[]>;
  readonly hasOlder: Observable<boolean>;
  readonly hasNewer: Observable<boolean>;
  readonly olderComing: Observable<boolean>;
  readonly firstUnread: Observable<string | undefined>;
  readonly draft: Observable<Draft>;
  readonly draftAbout: Observable<Message | undefined>;
  /** Takes new messages, and holds the draft's text and files. */
  readonly #home: OpenChannel;
  readonly #parts: readonly OpenChannel[];
  readonly #window: MergedWindow;

  static async open(opening: readonly Promise<OpenChannel>[]): Promise<MergedChannel> {
    const [home, ...others] = await Promise.all(opening).catch((error: unknown) => {
      void Promise.allSettled(opening.map(async (part) => (await part).close()));
      throw error;
    });
    if (home === undefined) throw new Error("a timeline needs a channel");
    for (const other of others) {
      const { text } = other.draft.get();
      if (text === "") continue;
      home.changeDraft({ text: [home.draft.get().text, text].filter(Boolean).join("\n") });
      other.changeDraft({ text: "" });
    }
    return new MergedChannel(home, others);
  }

  private constructor(home: OpenChannel, others: readonly OpenChannel[]) {
    // Sorted, so that every device orders messages with equal times alike.
    const parts = [home, ...others].sort((a, b) => (a.id < b.id ? -1 : 1));
    const inAny = (flag: "hasOlder" | "hasNewer" | "olderComing"): Observable<boolean> =>
      derived(
        parts.map((part) => part[flag]),
        (...flags) => flags.includes(true),
      );
    this.id = home.id;
    this.#home = home;
    this.#parts = parts;
    this.#window = new MergedWindow(parts);
    this.messages = this.#window.messages;
    this.hasOlder = inAny("hasOlder");
    this.hasNewer = inAny("hasNewer");
    this.olderComing = inAny("olderComing");
    this.pinned = derived(
      parts.map(({ pinned }) => pinned),
      (...lists) => lists.flat().sort((a, b) => b.atMs - a.atMs),
    );
    this.firstUnread = derived(
      parts.map(({ firstUnread }) => firstUnread),
      (...keys) => {
        // One that is not shown lies above the window, and sorts first.
        const indexOf = (key: string): number =>
          this.messages.get().findIndex((message) => message.key === key);
        return keys.filter((key) => key !== undefined).sort((a, b) => indexOf(a) - indexOf(b))[0];
      },
    );
    this.draft = derived(
      parts.map(({ draft }) => draft),
      () => ({
        ...home.draft.get(),
        answers: this.#drafting("answers")?.draft.get().answers,
        edit: this.#drafting("edit")?.draft.get().edit,
      }),
      sameValue,
    );
    this.draftAbout = derived([this.draft, ...parts.map(({ draftAbout }) => draftAbout)], () =>
      (this.#drafting("edit") ?? this.#drafting("answers"))?.draftAbout.get(),
    );
  }

  partOf(message: string): OpenChannel {
    const hasKey = (part: OpenChannel): boolean =>
      [part.messages, part.pinned].some((list) => list.get().some(({ key }) => key === message));
    const hasName = (part: OpenChannel): boolean => {
      const { answers, edit } = part.draft.get();
      const isDrafted = answers === message || edit?.message === message;
      return isDrafted || part.messages.get().some(({ key }) => part.nameOf(key) === message);
    };
    return this.#parts.find(hasKey) ?? this.#parts.find(hasName) ?? this.#home;
  }

  loadOlder(): Promise<void> {
    return this.#window.load("loadOlder");
  }

  loadNewer(): Promise<void> {
    return this.#window.load("loadNewer");
  }

  toNewest(): Promise<void> {
    return this.#window.toNewest();
  }

  reach(message: string): Promise<string | undefined> {
    return this.#window.reach(message);
  }

  reachDay(atMs: number): Promise<string | undefined> {
    return this.#window.reachDay(atMs);
  }

  async post(
    text: string,
    answered?: string,
    files: readonly AttachedFile[] = [],
    fact?: Fact,
  ): Promise<PostResult> {
    const part = answered === undefined ? this.#home : this.partOf(answered);
    // The message is sent even if the end of the timeline cannot be read.
    this.toNewest().catch(() => {});
    if (part === this.#home || files.length === 0) return part.post(text, answered, files, fact);
    // The files are stored in the home part already, so they follow the reply as a message of their own.
    const reply = text.trim() === "" ? undefined : await part.post(text, answered);
    return reply && reply.kind !== "posted" ? reply : this.#home.post("", undefined, files);
  }

  attest(message: string, data: Uint8Array): Promise<void> {
    return this.partOf(message).attest(message, data);
  }

  edit(message: string, text: string): Promise<PostResult> {
    return this.partOf(message).edit(message, text);
  }

  remove(message: string): () => boolean {
    return this.partOf(message).remove(message);
  }

  react(message: string, emoji: string, given: boolean): Promise<void> {
    return this.partOf(message).react(message, emoji, given);
  }

  pin(message: string, pinned: boolean): Promise<void> {
    return this.partOf(message).pin(message, pinned);
  }

  nameOf(message: string): string | undefined {
    return this.partOf(message).nameOf(message);
  }

  receipt(message: string): Observable<Receipt> {
    return this.partOf(message).receipt(message);
  }

  info(message: string): Observable<MessageInfo> {
    return this.partOf(message).info(message);
  }

  markRead(message: string): void {
    return this.partOf(message).markRead(message);
  }

  markUnread(message: string): Promise<void> {
    return this.partOf(message).markUnread(message);
  }

  async markAllRead(): Promise<void> {
    await Promise.all(this.#parts.map((part) => part.markAllRead()));
  }

  typing(): void {
    this.#home.typing();
  }

  changeDraft(change: Partial<Draft>): void {
    const { answers, edit, ...rest } = change;
    const [replying, editing] = [answers, edit?.message].map((name) => name && this.partOf(name));
    for (const part of this.#parts) {
      part.changeDraft({
        ...(part === this.#home && rest),
        ...("answers" in change && { answers: part === replying ? answers : undefined }),
        ...("edit" in change && { edit: part === editing ? edit : undefined }),
      });
    }
  }

  close(): void {
    for (const part of this.#parts) part.close();
  }

  #drafting(kind: "answers" | "edit"): OpenChannel | undefined {
    return this.#parts.find(({ draft }) => draft.get()[kind] !== undefined);
  }
}
