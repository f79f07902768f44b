/** Passes a device's lasting problems to a program's `onError`. */
import type { Observable } from "../platform/observable.ts";
import type { Trouble } from "../engine/api/trouble.ts";
import type { SkeinError } from "./errors.ts";

/** Reports each problem once, for as long as it lasts. */
export function reportProblems(
  troubles: Observable<readonly Trouble[]>,
  errorOf: (trouble: Trouble) => SkeinError | undefined,
  report: (error: SkeinError) => void,
): void {
  let reported = new Set<string>();
  troubles.subscribe(() => {
    const errors = troubles.get().flatMap((trouble) => errorOf(trouble) ?? []);
    const byMessage = new Map(errors.map((error) => [error.message, error]));
    for (const [message, error] of byMessage) if (!reported.has(message)) report(error);
    reported = new Set(byMessage.keys());
  });
}
