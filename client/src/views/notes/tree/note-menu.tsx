/** The menu button and rename field of a note or folder in the list. */
import { useEffect, useRef, useState } from "react";
import { MoreHorizontal } from "lucide-react";
import { t } from "../../../language/t.ts";
import { BareButton } from "../../../ui/bare-button.tsx";
import { isComposing } from "../../../ui/keys.ts";
import { Opener } from "../../../ui/menu.tsx";
import { translatedTitle } from "../../../model/note/note-labels.ts";
import type { NoteMenuProps } from "./note-popover.tsx";
import { NotePopover } from "./lazy-tree-tools.ts";

export function NoteMenu(props: NoteMenuProps) {
  const label = t("Options for {name}", { name: props.gestures.name });
  return (
    <Opener popup="menu" opened={(state) => <NotePopover label={label} {...props} {...state} />}>
      <BareButton className="icon-button row-menu" aria-label={label}>
        <MoreHorizontal aria-hidden />
      </BareButton>
    </Opener>
  );
}

interface RenameInputProps {
  readonly value: string;
  /** Receives undefined if renaming was cancelled. */
  readonly onDone: (value: string | undefined) => void;
  /** Called when editing ends with Enter or Escape, but not on blur. */
  readonly onKeyedOut: () => void;
}

export function RenameInput({ value, onDone, onKeyedOut }: RenameInputProps) {
  const [text, setText] = useState(translatedTitle(value));
  const field = useRef<HTMLInputElement>(null);
  // `autoFocus` comes too early: the page is inert until the effects of the menu that led here are cleaned up.
  useEffect(() => field.current?.focus(), []);
  return (
    <input
      ref={field}
      className="row-input"
      aria-label={t("Note name")}
      dir="auto"
      value={text}
      maxLength={200}
      onFocus={(event) => event.target.select()}
      onChange={(event) => setText(event.target.value)}
      onBlur={() => onDone(text.trim())}
      onKeyDown={(event) => {
        const { key, nativeEvent } = event;
        if (isComposing(nativeEvent) || (key !== "Enter" && key !== "Escape")) return;
        onDone(key === "Enter" ? text.trim() : undefined);
        onKeyedOut();
      }}
    />
  );
}
