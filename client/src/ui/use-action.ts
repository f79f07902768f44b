import { useState } from "react";

export interface Action {
  readonly busy: boolean;
  readonly failed: boolean;
  /** Why it last failed. */
  readonly error: unknown;
  readonly run: () => void;
}

/** Work that closes its view when it succeeds, so it stays busy unless it fails. */
export function useAction(work: () => Promise<unknown>): Action {
  const [state, setState] = useState<"idle" | "busy" | "failed">("idle");
  const [error, setError] = useState<unknown>();
  const run = (): void => {
    if (state === "busy") return;
    setState("busy");
    work().catch((reason: unknown) => {
      setError(reason);
      setState("failed");
    });
  };
  return { busy: state === "busy", failed: state === "failed", error, run };
}
