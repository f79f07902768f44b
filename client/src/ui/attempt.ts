/** For work that a view starts without awaiting. If it fails, the user sees `failed`. */
import { Refusal } from "../platform/refusal.ts";
import { showNotice } from "./notices.tsx";

export function attempt(work: Promise<unknown>, failed: string): void {
  work.catch((error: unknown) => showFailure(error, failed));
}

/** A refusal has a message of its own. */
export function showFailure(error: unknown, failed: string): void {
  showNotice(error instanceof Refusal ? error.message : failed);
}
