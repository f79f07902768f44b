/** Moves the focus between the rows of the message list, for key presses and jumps. */
import { useCallback, useEffect, useRef, useState } from "react";
import type { VirtualizerHandle } from "virtua";
import { attempt } from "../../ui/attempt.ts";
import { letterOf } from "../../ui/keys.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { useFocusKept } from "./focus-kept.ts";
import { type ListContent, type ListScroll, newestNotRead, rowIn } from "./list-scroll.ts";
import type { MessageInChannel } from "./message-keys.ts";
import type { Row } from "./rows.ts";

interface ListFocus {
  /** The key of the message that is the list's tab stop. */
  readonly activeKey: string | undefined;
  readonly activeIndex: number;
  readonly setActive: (key: string) => void;
  readonly focusWatch: ReturnType<typeof useFocusKept>;
  readonly toNewest: () => void;
  readonly find: (key: string | undefined) => MessageInChannel | undefined;
  readonly onKeyDown: (event: React.KeyboardEvent) => void;
}

export function useListFocus(
  { channel, rows, messages, hasNewer, firstUnread, sought }: ListContent,
  { scroller, list, atBottom: atBottomRef, away, setUnseen, toBottom }: ListScroll,
  onMessageKey: (event: React.KeyboardEvent, target: MessageInChannel) => void,
): ListFocus {
  const { setSide } = useAppNavigation();
  const [active, setActive] = useState<string>();
  const hasRow = (key: string | undefined) =>
    key !== undefined && rows.some((row) => row.key === key);
  // Tabbing into the list must not skip past unread messages.
  const activeKey = [active, away ? firstUnread : undefined].find(hasRow) ?? messages.at(-1)?.key;
  const activeIndex = rows.findIndex(({ key }) => key === activeKey);
  /** The message to focus once rendered. It is also the active row, which keeps it mounted. */
  const [pendingFocus, setPendingFocus] = useState<string>();
  const focusRow = useCallback(
    (index: number, align: "nearest" | "center" = "nearest") => {
      const row = rows[index];
      if (row === undefined || row.kind !== "message") return;
      setActive(row.key);
      setPendingFocus(row.key);
      list.current?.scrollToIndex(index, { align });
    },
    [rows, list],
  );
  const onFocusGone = useCallback((key: string) => {
    setActive(key);
    setPendingFocus(key);
  }, []);
  const focusWatch = useFocusKept(rows, active, onFocusGone);
  const toNewest = () => {
    // The button is about to disappear, so keyboard focus has to move to a message.
    const isByKeys = document.activeElement?.matches(":focus-visible") === true;
    list.current?.cancelScroll();
    if (!hasNewer) toBottom();
    setUnseen(0);
    const arriving = (hasNewer ? channel.toNewest() : Promise.resolve()).then(() => {
      if (!isByKeys) return;
      setActive(undefined);
      setPendingFocus(channel.messages.get().at(-1)?.key);
    });
    attempt(arriving, newestNotRead);
  };
  const handledJump = useRef<typeof sought>(undefined);
  useEffect(() => {
    const index = rows.findIndex(({ key }) => key === sought?.message);
    if (index < 0 || handledJump.current === sought) return;
    handledJump.current = sought;
    atBottomRef.current = false;
    focusRow(index, "center");
  }, [sought, rows, focusRow, atBottomRef]);
  useEffect(() => {
    if (pendingFocus === undefined) return;
    let frame = 0;
    // Retry, because a distant message is rendered and made visible a few frames after the scroll.
    const focus = (triesLeft: number) => {
      const row = rowIn(scroller.current, pendingFocus);
      row?.focus({ preventScroll: true });
      if (triesLeft === 0 || (row && row === document.activeElement)) setPendingFocus(undefined);
      else frame = requestAnimationFrame(() => focus(triesLeft - 1));
    };
    focus(30);
    return () => cancelAnimationFrame(frame);
  }, [pendingFocus, scroller]);
  const find = (key: string | undefined): MessageInChannel | undefined => {
    const message = messages.find((each) => each.key === key);
    return message && { message, channel: channel.partOf?.(message.key) ?? channel };
  };
  /** True after Page Up or Page Down, which scroll without moving the focus. */
  const isPaged = useRef(false);
  const onKeyDown = (event: React.KeyboardEvent) => {
    // Ignore key events that bubble through React portals from a row's popovers.
    if (!event.currentTarget.contains(event.target as Node)) return;
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const step = { ArrowUp: -1, ArrowDown: 1, Home: -Infinity, End: Infinity }[event.key];
    if (event.key === "PageUp" || event.key === "PageDown") isPaged.current = true;
    else if (step !== undefined) {
      event.preventDefault();
      const from =
        isPaged.current && list.current ? intoView(list.current, activeIndex, step) : activeIndex;
      isPaged.current = false;
      focusRow(nextMessage(rows, from, step));
    } else if (letterOf(event.nativeEvent) === "v" && event.shiftKey && activeKey !== undefined) {
      event.preventDefault();
      setSide({ kind: "message", message: activeKey });
    } else if (event.target instanceof HTMLElement && event.target.matches("[data-message]")) {
      const target = find(activeKey);
      if (target !== undefined) onMessageKey(event, target);
    }
  };

  return { activeKey, activeIndex, setActive, focusWatch, toNewest, find, onKeyDown };
}

function nextMessage(rows: readonly Row[], here: number, step: number): number {
  if (step === -Infinity) return rows.findIndex(({ kind }) => kind === "message");
  if (step === Infinity) return rows.findLastIndex(({ kind }) => kind === "message");
  for (let index = here + step; index >= 0 && index < rows.length; index += step) {
    if (rows[index]?.kind === "message") return index;
  }
  return here;
}

/** The index from which one `step` lands on a visible row, or `index` if its row is visible. */
function intoView(list: VirtualizerHandle, index: number, step: number): number {
  const first = list.findItemIndex(list.scrollOffset);
  const last = list.findItemIndex(list.scrollOffset + list.viewportSize - 1);
  if (first <= index && index <= last) return index;
  return step < 0 ? last + 1 : first - 1;
}
