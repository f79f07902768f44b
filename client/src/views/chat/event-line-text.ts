/** Words the membership changes and renames that a chat shows between its messages. */
import { formatNames } from "../../language/formatting.ts";
import { t } from "../../language/t.ts";
import { placeEvents, type SpaceEvent } from "../../model/chat/space-events.ts";
import { type Message, type OpenChannel, stampOfName } from "../../runtime/chat/api.ts";
import { formatDay, sameDay } from "../../ui/time-text.ts";
import { vouchingText } from "../common/vouching-text.ts";
import { dayKey } from "./rows.ts";

/** The lines in one place of the list. */
export type Lines = (afterMs: number, nowMs: number) => readonly string[];

export class SpaceLines {
  readonly #events: readonly SpaceEvent[];

  constructor(events: readonly SpaceEvent[]) {
    this.#events = events;
  }

  /** By the key of the row that they follow. Undefined if there are no events. */
  place(
    channel: OpenChannel,
    messages: readonly Message[],
    hasOlder: boolean,
    hasNewer: boolean,
  ): ReadonlyMap<string | undefined, Lines> | undefined {
    if (this.#events.length === 0) return undefined;
    const stamped = messages.map(({ key, atMs }, at) => {
      const includes = (otherMs: number): boolean => sameDay(otherMs, atMs);
      const before = messages[at - 1];
      const opensDay = before === undefined ? !hasOlder : !includes(before.atMs);
      return {
        key,
        lamport: stampOfName(channel.nameOf(key) ?? "")?.lamport ?? Infinity,
        day: opensDay ? { key: dayKey(key), includes } : undefined,
      };
    });
    const placed = placeEvents(this.#events, stamped, hasNewer);
    return new Map(
      Array.from(placed, ([key, events]) => [key, eventLineTexts.bind(undefined, events)]),
    );
  }
}

/**
 * Merges neighbours that differ only in the member.
 * @param afterMs the time of the message or separator above. An event of another day names its day.
 */
export function eventLineTexts(
  events: readonly SpaceEvent[],
  afterMs: number,
  nowMs: number,
): readonly string[] {
  const lines: {
    readonly event: SpaceEvent;
    readonly day: string;
    readonly key: string;
    readonly names: string[];
  }[] = [];
  for (const event of events) {
    const { kind, name, by, renamedTo, isMe, atMs = afterMs } = event;
    const day = sameDay(atMs, afterMs) ? "" : ` · ${formatDay(atMs, nowMs)}`;
    const apart = kind === "replaced" ? event.lamport : Boolean(isMe && kind !== "joined");
    const key = JSON.stringify([kind, by, renamedTo, day, apart]);
    if (lines.at(-1)?.key !== key) lines.push({ event, day, key, names: [] });
    lines.at(-1)?.names.push(name || t("Somebody"));
  }
  return lines.map(({ event, names, day }) => sentence(event, names) + day);
}

function sentence(event: SpaceEvent, all: readonly string[]): string {
  const { kind, by, renamedTo = "", isMe } = event;
  const [count, names] = [all.length, formatNames(all, 5)];
  switch (kind) {
    case "joined":
      return t("{count, plural, one {{names} joined} other {{names} joined}}", { count, names });
    case "returned":
      return isMe
        ? t("You are back")
        : t("{count, plural, =1 {{names} is back} other {{names} are back}}", { count, names });
    case "left":
      return isMe
        ? t("You left")
        : t("{count, plural, =1 {{names} left} other {{names} left}}", { count, names });
    case "removed":
      if (isMe) return t("You were removed");
      return by
        ? t("{actor} removed {name}", { actor: by, name: names })
        : t("{count, plural, =1 {{names} was removed} other {{names} were removed}}", {
            count,
            names,
          });
    case "replaced":
      return vouchingText(by ?? "", event.name, event.formerName ?? "");
    case "renamed":
      return t(
        "{count, plural, one {{names} renamed} other {{names} renamed}} the space to {title}",
        { count, names, title: renamedTo },
      );
  }
}
