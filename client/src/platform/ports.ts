/** The interfaces through which the runtime uses the page, storage and system notifications. */
import type { Observable } from "./observable.ts";
import type { PushPort } from "./push-port.ts";

/** The subset of `localStorage` that the app uses. */
export type Marks = Pick<Storage, "getItem" | "setItem" | "removeItem" | "key" | "length">;

/** The page's visibility, lifecycle and network state. */
export interface Page {
  readonly visible: Observable<boolean>;
  /** Whether the page is visible and focused, and has had recent input. */
  readonly active: Observable<boolean>;
  /** Frozen or cached by the browser. It must release what other tabs need, without waiting for anything. */
  readonly suspended?: Observable<boolean>;
  /** Blanks the page until the result is called. */
  conceal?(): () => void;
  /** Called just before the page is hidden or unloaded. Flush pending writes here. */
  onHide(listener: () => void): () => void;
  /** Called when the page unloads. Asynchronous work will not finish. */
  onLeave(listener: () => void): () => void;
  onNetwork(listener: (online: boolean) => void): () => void;
}

export interface StoragePort {
  /** A best guess whether this is a private window, whose storage is deleted when it closes. */
  isPrivate(): Promise<boolean>;
  estimate(): Promise<{
    readonly usedBytes: number | undefined;
    readonly quotaBytes: number | undefined;
  }>;
  persisted(): Promise<boolean>;
  persist(): Promise<boolean>;
}

/** System notifications and the badge on the app's icon. */
export interface NotificationPort {
  permission(): Promise<NotifyPermission>;
  /** Shows the permission prompt. That needs a user gesture, and usually works only once. */
  ask(): Promise<NotifyPermission>;
  shown(): Promise<readonly SystemNotification[]>;
  /**
   * Shows a notification, replacing any with the same tag.
   * @param isNews whether to play a sound.
   * @param messages the new messages, which a push may have announced already.
   */
  show(
    notification: SystemNotification,
    isNews: boolean,
    messages?: readonly string[],
  ): Promise<void>;
  close(tag: string): Promise<void>;
  /** Sets the badge on the installed app's icon. 0 removes it. */
  badge(count: number): void;
  readonly push?: PushPort | undefined;
}

/** "missing" means that notifications are unavailable in this browser or context. */
export type NotifyPermission = "granted" | "denied" | "default" | "missing";

export interface SystemNotification {
  /** One for each channel. */
  readonly tag: string;
  readonly title: string;
  readonly body: string;
  /** The app URL, without the origin, that a click opens. */
  readonly address: string;
  /** The last message it is about. */
  readonly newest: string;
}

/** Timers. A callback never runs synchronously. Each method returns a function that cancels it. */
export interface Timers {
  after(delayMs: number, run: () => void): () => void;
  every(intervalMs: number, run: () => void): () => void;
}
