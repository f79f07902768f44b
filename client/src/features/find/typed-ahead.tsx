/**
 * Has the keys while *Find* is still being loaded. People type on after Ctrl/⌘+K without looking: those letters
 * would go into the note, or with Enter to everybody in the channel.
 */
import { useEffect } from "react";
import { isInOverlay } from "../../ui/keys.ts";

interface TypedAheadProps {
  readonly typed: string;
  readonly onTyped: (typed: string) => void;
  readonly onClose: () => void;
}

export function TypedAhead({ typed, onTyped, onClose }: TypedAheadProps) {
  // As beside a dialog: it may never come.
  useEffect(() => {
    addEventListener("pointerdown", onClose, { capture: true });
    return () => removeEventListener("pointerdown", onClose, { capture: true });
  }, [onClose]);
  return (
    // As one, so that the focus goes back to where it was before; the real one has a look of its own.
    // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role
    <div role="dialog" aria-label="Opening" className="visually-hidden">
      <input
        aria-label="What to find"
        ref={takeKeys}
        value={typed}
        onChange={(event) => onTyped(event.target.value)}
        // A channel that opens meanwhile takes the focus for its composer. A dialog would take it back for ever.
        onBlur={({ target }) =>
          queueMicrotask(() => {
            if (!isInOverlay(document.activeElement)) takeKeys(target);
          })
        }
        onKeyDown={({ key }) => key === "Escape" && onClose()}
      />
    </div>
  );
}

const takeKeys = (field: HTMLElement | null): void => field?.focus({ preventScroll: true });
