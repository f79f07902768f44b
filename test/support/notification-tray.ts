/** A fake system notification tray, shared by a browser's tabs and devices. Users can clear it. */
import type {
  NotificationPort,
  NotifyPermission,
  SystemNotification,
} from "@skein/client/platform/ports.ts";

export class NotificationTray implements NotificationPort {
  answer: NotifyPermission = "granted";
  count = 0;
  /** The notifications that alerted the user, in order, as "title: body". */
  readonly heard: string[] = [];
  /** The newest message of each notification in `heard`. */
  readonly newest: string[] = [];
  readonly #shown = new Map<string, SystemNotification>();
  #permission: NotifyPermission = "default";
  /** Called when a notification is shown, before `show` resolves. */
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
