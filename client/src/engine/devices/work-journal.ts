/**
 * Records long-running tasks, so that the user is told about those that a closed tab left
 * unfinished (api/work.ts). The messages are kept in web storage, because the database may be the
 * reason why a task is slow. Like drafts, they are encrypted if there is a passphrase, and deleted
 * with their space. A Web Lock shows that their tab is still alive.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { Cell } from "../../platform/observable.ts";
import type { Marks } from "../../platform/ports.ts";
import type { UnfinishedWork, Work, WorkJournal } from "../api/work.ts";
import { besidePlaceOf, keysOf } from "../core/beside-database.ts";
import type { Device } from "../core/device.ts";

type Host = Pick<Device, "name" | "platform" | "env"> & Partial<Pick<Device, "troubles">>;

export async function openWorkJournal(device: Host): Promise<WorkJournal> {
  const tab = toHex(device.env.random.bytes(8));
  await new Promise<void>((held, failed) => {
    const hold = (): Promise<never> => new Promise(() => held());
    device.platform.locks.request(lockOf(device, tab), hold).catch(failed);
  });
  return new TabJournal(device, tab);
}

const lockOf = ({ name }: Host, tab: string): string => `${name}/work/${tab}`;

class TabJournal implements WorkJournal {
  readonly unfinished = new Cell<readonly UnfinishedWork[]>([]);
  readonly #device: Host;
  readonly #tab: string;
  readonly #watched = new Set<string>();
  #count = 0;

  constructor(device: Host, tab: string) {
    this.#device = device;
    this.#tab = tab;
    device.platform.page.active.subscribe(() => this.#watchOtherTabs());
    device.troubles?.onLostWrite.on(() => this.#watchOtherTabs());
    this.#watchOtherTabs();
  }

  begin(space: SpaceTag, message: string): Work {
    const id = `${besidePlaceOf(this.#device.name)}${space}/work/${this.#tab}/${this.#count++}`;
    const update = (text: string): void => this.#withMarks((marks) => marks.setItem(id, text));
    update(message);
    return {
      update,
      end: (problem) => {
        if (problem === undefined) return this.dismiss(id);
        update(problem);
        this.#list(id, problem);
      },
    };
  }

  dismiss(id: string): void {
    for (const key of [`${id}/text`, id]) this.#withMarks((marks) => marks.removeItem(key));
    this.unfinished.set(this.unfinished.get().filter((each) => each.id !== id));
  }

  #watchOtherTabs(): void {
    const device = this.#device;
    for (const id of this.#withMarks(keysOf) ?? []) {
      const tab = /\/work\/(\w+)\/\d+$/u.exec(id)?.[1];
      if (tab === undefined || tab === this.#tab || this.#watched.has(id)) continue;
      if (!id.startsWith(besidePlaceOf(device.name))) continue;
      this.#watched.add(id);
      void device.platform.locks.request(lockOf(device, tab), () => {
        const message = this.#withMarks((marks) => marks.getItem(id));
        if (message) this.#list(id, message);
      });
    }
  }

  #list(id: string, message: string): void {
    const readText = (): string | undefined =>
      this.#withMarks((marks) => marks.getItem(`${id}/text`)) || undefined;
    const work: UnfinishedWork = {
      id,
      message,
      // It can quote a disappearing message, so no tab keeps a copy.
      get text() {
        return readText();
      },
    };
    this.unfinished.set([...this.unfinished.get(), work]);
  }

  #withMarks<T>(act: (marks: Marks) => T): T | undefined {
    try {
      const { marks } = this.#device.platform;
      return marks && act(marks);
    } catch {
      // Web storage (`marks`) is full or blocked. The task continues, and the browser still asks
      // before the tab closes.
      return undefined;
    }
  }
}
