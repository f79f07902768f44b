/**
 * A hook that opens an asynchronous resource, such as a note or channel, while a component is
 * mounted. A resource that finishes opening after it is no longer needed is closed immediately.
 */
import { useEffect, useRef, useState } from "react";

export type Opening<T> =
  | { readonly kind: "opening" }
  | { readonly kind: "open"; readonly value: T }
  | { readonly kind: "failed"; readonly error: Error };

const opening = { kind: "opening" } as const;

/**
 * `open` must be stable, because the resource is reopened whenever it changes.
 * @param ahead called once, for a resource that is already open.
 */
export function useOpen<T>(
  open: () => Promise<T>,
  close: (value: T) => void,
  ahead?: () => T | undefined,
): Opening<T> {
  const [state, setState] = useState<
    { readonly of: () => Promise<T>; readonly is: Opening<T> } | undefined
  >(() => {
    const value = ahead?.();
    return value && { of: open, is: { kind: "open", value } };
  });
  const preopened = useRef(state?.is.kind === "open" ? state.is.value : undefined);
  useEffect(() => {
    let isCancelled = false;
    let opened = preopened.current;
    preopened.current = undefined;
    if (opened === undefined) {
      open().then(
        (value) => {
          if (isCancelled) {
            close(value);
            return;
          }
          opened = value;
          setState({ of: open, is: { kind: "open", value } });
        },
        (error: unknown) => {
          if (isCancelled) return;
          const failure = error instanceof Error ? error : new Error(String(error));
          setState({ of: open, is: { kind: "failed", error: failure } });
        },
      );
    }
    return () => {
      isCancelled = true;
      if (opened !== undefined) close(opened);
    };
  }, [open, close]);
  return state?.of === open ? state.is : opening;
}
