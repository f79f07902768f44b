/** For work that a view starts without awaiting. If it fails, the user sees `failed`. */
import { showNotice } from "./notices.tsx";

export function attempt(work: Promise<unknown>, failed: string): void {
  work.catch(() => showNotice(failed));
}
