/**
 * Captures typing while the Find dialog is still loading. Users keep typing right after Ctrl/⌘+K,
 * and the text would otherwise go into the note or, with Enter, be sent to the channel.
 */
import { useEffect } from "react";
import { t } from "../../language/t.ts";
import { isInOverlay } from "../../ui/keys.ts";

interface TypedAheadProps {
  readonly typed: string;
  readonly onTyped: (typed: string) => void;
  readonly onClose: () => void;
}

export function TypedAhead({ typed, onTyped, onClose }: TypedAheadProps) {
  // Close on any click, as a dialog does, because the real dialog may never load.
  useEffect(() => {
    addEventListener("pointerdown", onClose, { capture: true });
    return () => removeEventListener("pointerdown", onClose, { capture: true });
  }, [onClose]);
  return (
    // The dialog role makes the focus return to its previous element afterwards. A native dialog
    // element would be visible.
    // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role
    <div role="dialog" aria-label={t("Opening")} className="visually-hidden">
      <input
        aria-label={t("What to find")}
        ref={takeKeys}
        value={typed}
        onChange={(event) => onTyped(event.target.value)}
        // Take the focus back from the composer of a channel that opens meanwhile, but not from a
        // dialog, which would cause an endless loop.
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
