/** Ports to the page, its storage and system notifications. */
import type { Observable } from "./observable.ts";
import type { PushPort } from "./push-port.ts";

/** As `localStorage` has them. */
export type Marks = Pick<Storage, "getItem" | "setItem" | "removeItem" | "key" | "length">;

/** The page's life, as far as a person's eyes and the network go. */
export interface Page {
  readonly visible: Observable<boolean>;
  /** Visible, in front, and somebody has touched it lately. */
  readonly active: Observable<boolean>;
  /** Frozen or cached by the browser. It must release what other tabs need, without waiting for anything. */
  readonly suspended?: Observable<boolean>;
  /** Blanks the page until the result is called. */
  conceal?(): () => void;
  /** Last call before the page is hidden or goes: what is not written yet is written now. */
  onHide(listener: () => void): () => void;
  /** The page goes for good; nothing asynchronous will be seen to its end. */
  onLeave(listener: () => void): () => void;
  onNetwork(listener: (online: boolean) => void): () => void;
}

export interface StoragePort {
  /** Whether the page runs in a private window, where what is stored dies with it; a best guess. */
  isPrivate(): Promise<boolean>;
  estimate(): Promise<{
    readonly usedBytes: number | undefined;
    readonly quotaBytes: number | undefined;
  }>;
  persisted(): Promise<boolean>;
  persist(): Promise<boolean>;
}

/** What the system shows of the app while nobody looks at it: notifications, and a number on its icon. */
export interface NotificationPort {
  permission(): Promise<NotifyPermission>;
  /** Lets the browser ask the person, which it does only after a click of theirs, and mostly only once. */
  ask(): Promise<NotifyPermission>;
  /** Those that are still there. */
  shown(): Promise<readonly SystemNotification[]>;
  /**
   * Takes the place of one with the same tag.
   * @param isNews whether it is to be heard as well.
   * @param messages the new ones, which a push may have announced already.
   */
  show(
    notification: SystemNotification,
    isNews: boolean,
    messages?: readonly string[],
  ): Promise<void>;
  close(tag: string): Promise<void>;
  /** On the icon of the installed app; 0 takes it away. */
  badge(count: number): void;
  readonly push?: PushPort | undefined;
}

/** "missing": the browser has none, or none here. */
export type NotifyPermission = "granted" | "denied" | "default" | "missing";

export interface SystemNotification {
  /** One for each channel. */
  readonly tag: string;
  readonly title: string;
  readonly body: string;
  /** Where a click leads: an address of the app, from its origin on. */
  readonly address: string;
  /** The last message it is about. */
  readonly newest: string;
}
