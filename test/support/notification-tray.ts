/** What the system shows of a browser's apps: all their tabs and devices share it, and a person may sweep it. */
import type {
  NotificationPort,
  NotifyPermission,
  SystemNotification,
} from "@skein/client/platform/ports.ts";

export class NotificationTray implements NotificationPort {
  answer: NotifyPermission = "granted";
  count = 0;
  /** What was heard, in order; "title: body". */
  readonly heard: string[] = [];
  /** Of each that was heard the last message it was about. */
  readonly newest: string[] = [];
  readonly #shown = new Map<string, SystemNotification>();
  #permission: NotifyPermission = "default";
  /** Called when something was shown, before whoever showed it knows. */
  onShow: () => void = () => {};

  get lines(): string[] {
    return [...this.#shown.values()].map(lineOf);
  }

  get addresses(): string[] {
    return [...this.#shown.values()].map(({ address }) => address);
  }

  sweep(): void {
    this.#shown.clear();
  }

  permission = async (): Promise<NotifyPermission> => this.#permission;

  ask = async (): Promise<NotifyPermission> => {
    if (this.#permission === "default") this.#permission = this.answer;
    return this.#permission;
  };

  shown = async (): Promise<readonly SystemNotification[]> => [...this.#shown.values()];

  show = async (notification: SystemNotification, isNews: boolean): Promise<void> => {
    this.#shown.set(notification.tag, notification);
    if (isNews) {
      this.heard.push(lineOf(notification));
      this.newest.push(notification.newest);
    }
    this.onShow();
  };

  close = async (tag: string): Promise<void> => void this.#shown.delete(tag);

  badge = (count: number): void => {
    this.count = count;
  };
}

const lineOf = ({ title, body }: SystemNotification): string =>
  body === "" ? title : `${title}: ${body}`;
