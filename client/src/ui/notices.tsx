/**
 * One short notice at a time, at the bottom: what was done, and how to undo it. Never the only place
 * where something is said that matters later.
 */
import { useEffect, useRef } from "react";
import { X } from "lucide-react";
import { Button, IconButton } from "./button.tsx";
import { Cell } from "../runtime/observable.ts";
import { useObservable } from "./observable.ts";
import "./notices.css";

interface Notice {
  readonly words: string;
  readonly action?: { readonly label: string; readonly run: () => void };
}

const noticeMs = 8_000;
const current = new Cell<Notice | undefined>(undefined);

export function tell(words: string, action?: Notice["action"]): void {
  current.set(action === undefined ? { words } : { words, action });
}

export function Notices() {
  const notice = useObservable(current);
  useEffect(() => {
    if (notice === undefined) return;
    const timer = setTimeout(() => current.set(undefined), noticeMs);
    return () => clearTimeout(timer);
  }, [notice]);
  const before = useRef<HTMLElement>(undefined);
  const close = () => {
    // Its buttons go with it.
    before.current?.focus({ preventScroll: true });
    before.current = undefined;
    current.set(undefined);
  };
  return (
    // React Aria leaves alone what is marked so when a dialog makes all else inert.
    <output className="notices" data-react-aria-top-layer>
      {notice !== undefined && (
        <div
          className="notice"
          onFocusCapture={({ currentTarget, relatedTarget: from }) => {
            if (from instanceof HTMLElement && !currentTarget.contains(from)) before.current = from;
          }}
        >
          <span>{notice.words}</span>
          {notice.action !== undefined && (
            <Button
              size="small"
              look="quiet"
              onPress={() => {
                close();
                notice.action?.run();
              }}
            >
              {notice.action.label}
            </Button>
          )}
          <IconButton label="Close notice" onPress={close}>
            <X aria-hidden />
          </IconButton>
        </div>
      )}
    </output>
  );
}
