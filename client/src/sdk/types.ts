/** The SDK's public types. They name nothing from the runtime, so that it can change freely. */
import type { SpaceCalendar } from "./event-types.ts";
import type { SpaceListMethods } from "./list-types.ts";
import type { SpaceDocuments } from "./provider-types.ts";
import type { DeviceTools, SpaceTools } from "./tool-types.ts";

export interface SkeinOptions {
  /** The device folder. It is created if missing, and holds the device's keys. */
  readonly data: string;
  /** The name that other members see. Default: the stored name, or at first the host name. */
  readonly name?: string | undefined;
  /** The relay for new spaces. Default: that of the oldest space, or of the first invite link. */
  readonly relay?: string | undefined;
  /** Disables direct connections, which show members this machine's address. Stored in the folder. */
  readonly relayOnly?: boolean | undefined;
  /**
   * How long a write waits for changes from other copies of this folder, in milliseconds. It does not
   * wait while the relay is unreachable. Default: 10,000.
   */
  readonly catchUpMs?: number | undefined;
  /** For a program that posts and exits. Others' delivery receipts do not wait for it. */
  readonly sendOnly?: boolean | undefined;
  /** The token of a private `relay`, to create spaces or refill it. Stored in the folder. */
  readonly token?: string | undefined;
  /** From `credential()`. Makes a new folder a copy of that device. Call `sync` before using it. */
  readonly credential?: string | undefined;
  /** Receives errors from background work. Default: `process.emitWarning`. */
  readonly onError?: ((error: unknown) => void) | undefined;
}

export interface WaitOptions {
  /** Ends the wait, which then rejects with the signal's reason. Stored changes still sync. */
  readonly signal?: AbortSignal | undefined;
}

export interface CreateSpaceOptions extends WaitOptions {
  readonly token?: string;
  /** Makes this program the primary owner, whom nobody can remove. Default: all owners are equal. */
  readonly ranked?: boolean;
}

/** What `openSkein` returns in a browser. Its methods and those of its spaces fail with `SkeinError`. */
export interface FullBrowserSkein<Space = FullBrowserSpace> extends DeviceTools<Space> {
  spaces(): readonly Space[];
  /** Finds a space by id or name. Without an argument, returns the only one. */
  space(space?: string): Space;
  /** Works offline. With a private relay's `token`, it waits until the relay accepts the space. */
  createSpace(name: string, options?: CreateSpaceOptions): Promise<Space>;
  /** Joins and waits for the history. A link that this device has used before returns at once. */
  join(link: string, options?: WaitOptions): Promise<Space>;
  /**
   * Stores pending changes and ends all waits. Unsent changes stay on the device. In Node it releases the
   * folder, and in a browser another open tab takes over the connection.
   */
  close(): Promise<void>;
}

/** What `openSkein` returns in Node. */
export interface FullSkein extends FullBrowserSkein<FullSpace> {
  /** Syncs, and returns this device's keys as one secret line of text. */
  credential(options?: WaitOptions): Promise<string>;
}

/** A space in a browser. Members are addressed by id or name. Writes resolve once they are on this disk. */
export interface FullBrowserSpace extends SpaceTools, SpaceDocuments {
  readonly id: string;
  readonly name: string;
  /** Creates an invite link. Needs the relay. Default: an editor, any number of uses, seven days. */
  invite(options?: InviteOptions): Promise<string>;
  /** Waits until this device and a relay or peer have exchanged all their changes. */
  sync(options?: WaitOptions): Promise<void>;
  /** The members and their current presence. */
  members(): Promise<readonly Member[]>;
  /** Calls `listener` when members or their presence change. Returns a function that stops it. */
  onPresence(listener: (members: readonly Member[]) => void): () => void;
  /** For owners. */
  setRole(member: string, role: Role): Promise<void>;
  /**
   * For owners. Changes the space's keys. Unless `endInvites` is false, it also ends every invite link that
   * needs no approval, including those that this device has not synced yet. Offline, they end with the next `sync`.
   */
  removeMember(
    member: string,
    options?: { readonly endInvites?: boolean | undefined },
  ): Promise<void>;
  /**
   * Waits until a relay or peer knows, and deletes the space from this device. A primary owner hands
   * the role over, which needs `words` on a device that does not store them.
   */
  leave(options?: WaitOptions & { readonly words?: string | undefined }): Promise<void>;
}

/** A space in Node, which also has chat, notes and events. Channels and notes are addressed by id or name. */
export interface FullSpace extends FullBrowserSpace, SpaceCalendar, SpaceListMethods {
  /** Includes the private channels and direct conversations that this device is in. */
  channels(): Promise<readonly Channel[]>;
  /** The ids of members whose new conversations exceed the number that is joined automatically. */
  requests(): Promise<readonly string[]>;
  /** Joins the conversations that this member is offering. They appear in `channels` once synced. */
  acceptRequests(member: string): Promise<void>;
  send(channel: string, text: string, options?: SendOptions): Promise<Message>;
  /** The newest `limit` messages (default 50), or those `before` a message id. Oldest first, without deleted ones. */
  messages(
    channel: string,
    options?: { readonly limit?: number; readonly before?: string | undefined },
  ): Promise<readonly Message[]>;
  /** Messages that arrive from now on, own ones included. Ends on abort and on `close`. */
  subscribe(options?: SubscribeOptions): AsyncIterable<Message>;
  /** Waits until an own message has reached `level`, as its ticks in the app show it. */
  waitFor(message: MessageRef, level: ReceiptLevel, options?: WaitOptions): Promise<void>;
  /** Sends a read receipt. */
  markRead(message: MessageRef): Promise<void>;
  /** Fetches a message's attachment by its index in `files`. */
  download(message: MessageRef, index: number, options?: WaitOptions): Promise<File>;
  /** All notes outside the trash. */
  notes(): Promise<readonly Note[]>;
  createNote(title: string, markdown?: string): Promise<Note>;
  /** The note's body as Markdown. It becomes the base of this folder's next `updateNote`. */
  readNote(note: string): Promise<string>;
  /**
   * Writes only the difference, so concurrent edits merge. Pass a function of the current Markdown,
   * or new Markdown. That is compared with the text that this folder last read or wrote, so others'
   * changes since then stay. Rejects with `conflict` if both changed one line, or if others have
   * written in a note that this folder has never read.
   */
  updateNote(
    note: string,
    markdown: string | ((current: string) => string),
    options?: {
      /** The text that `markdown` was edited from. Where both changed a word, both words stay. */
      readonly base?: string | undefined;
      /** Replaces the current text, including changes that this folder has not read. */
      readonly overwrite?: boolean | undefined;
    },
  ): Promise<void>;
  /** With `members`, the channel is private to them and this program. The name must be unused. */
  createChannel(name: string, options?: { readonly members?: readonly string[] }): Promise<Channel>;
  /** Returns the direct conversation with these members, and creates it if needed. */
  startConversation(members: readonly string[]): Promise<Channel>;
  editMessage(message: MessageRef, text: string): Promise<Message>;
  /** Owners can also delete others' messages in public channels. */
  deleteMessage(message: MessageRef): Promise<void>;
  react(message: MessageRef, emoji: string): Promise<void>;
  unreact(message: MessageRef, emoji: string): Promise<void>;
  /** The thread that contains the message, oldest first, without deleted messages. */
  thread(message: MessageRef): Promise<readonly Message[]>;
  renameNote(note: string, title: string): Promise<void>;
  /** `folder` is a path of folder names, empty for the top level. Missing folders are created. */
  moveNote(note: string, folder: readonly string[]): Promise<void>;
  trashNote(note: string): Promise<void>;
  restoreNote(note: string): Promise<void>;
  trashedNotes(): Promise<readonly Note[]>;
  /** Searches as the app does, with its filters. Notes come first, then messages from the newest. */
  search(query: string, options?: WaitOptions): Promise<readonly SearchResult[]>;
  /** Changes from now on, own ones included. New messages are in `subscribe`. Ends on abort and on `close`. */
  changes(options?: WaitOptions): AsyncIterable<Change>;
}

export interface SubscribeOptions extends WaitOptions {
  readonly channel?: string | undefined;
  /**
   * Stores the position in the folder, and resumes there. A message counts as handled when the loop asks for
   * the next one, so the one in hand during a crash, `break` or `close` comes again.
   */
  readonly name?: string | undefined;
}

/** A message is given as it is when the change is read. */
export type Change =
  | { readonly kind: "message-edited"; readonly message: Message }
  | { readonly kind: "message-deleted"; readonly message: MessageRef }
  | {
      readonly kind: "reaction-added" | "reaction-removed";
      readonly message: Message;
      readonly emoji: string;
      readonly member: Pick<Member, "id" | "name">;
    }
  | {
      readonly kind: `note-${"created" | "edited" | "renamed" | "moved" | "trashed" | "restored" | "deleted"}`;
      readonly note: Note;
    }
  | { readonly kind: "member-joined" | "member-changed" | "member-left"; readonly member: Member };

export type SearchResult =
  | { readonly kind: "note"; readonly note: Note; readonly excerpt: string }
  | { readonly kind: "message"; readonly message: Message; readonly excerpt: string };

export type Role = "owner" | "editor" | "reader";
export type ReceiptLevel = "sent" | "delivered" | "read";

export interface InviteOptions extends WaitOptions {
  /** Where another member is the primary owner, an owner's `"owner"` link admits editors. */
  readonly role?: Role;
  readonly uses?: number;
  readonly expiresAt?: Date;
  /** The full address of your own page, which the link then opens. Its fragment is replaced. */
  readonly page?: string | URL;
}

export interface SendOptions {
  /** The id of a message in the same channel. */
  readonly replyTo?: string | undefined;
  /** At most 10 files of 250 MB each. Photos and videos lose their location and other metadata. */
  readonly files?: readonly File[];
  /** Sends the files byte for byte. Without it, a photo or video that may keep its location is `invalid-input`. */
  readonly keepLocation?: boolean | undefined;
  /** An idempotency key. If this folder has used it in the channel, `send` returns that message instead. */
  readonly key?: string | undefined;
}

export interface Member {
  readonly id: string;
  readonly name: string;
  readonly role: Role;
  readonly isMe: boolean;
  readonly presence: "online" | "away" | "offline";
  /** Whether the member declares itself a bot, command or headless peer. */
  readonly isProgram: boolean;
}

export interface Channel {
  readonly id: string;
  readonly name: string;
  readonly kind: "public" | "private" | "direct";
}

export interface Note {
  readonly id: string;
  readonly title: string;
  /** Titles that lost to a concurrent rename. They stay until a member chooses one. */
  readonly otherTitles?: readonly string[];
  /** The names of its folders, outermost first. Absent at the top level. */
  readonly folder?: readonly string[];
}

export interface MessageRef {
  /** The same on every device. */
  readonly id: string;
  /** The channel's id. */
  readonly channel: string;
}

export interface Message extends MessageRef {
  /** Members choose their own names: authorise by `id`. */
  readonly author: { readonly id: string | undefined; readonly name: string };
  readonly isMine: boolean;
  readonly text: string;
  /** By the author's clock. Order does not depend on it. */
  readonly sentAt: Date;
  readonly replyTo: string | undefined;
  /** Sizes are in bytes. */
  readonly files: readonly { readonly name: string; readonly size: number }[];
  readonly isEdited?: boolean;
  /** A vote is a reaction with an option's emoji. */
  readonly poll?: {
    readonly question: string;
    readonly allowsSeveral?: boolean;
    readonly isClosed?: boolean;
    readonly options: readonly { readonly emoji: string; readonly text: string }[];
  };
  /** Absent without reactions. */
  readonly reactions?: readonly {
    readonly emoji: string;
    readonly count: number;
    readonly isMine: boolean;
  }[];
}
