/** The page's clock, used by both the runtime and the displayed times and countdowns. */
import type { Clock } from "@skein/shared/env.ts";
import { forwardClock } from "@skein/shared/forward-clock.ts";

export const clock: Clock = forwardClock(() => Date.now(), performance.now.bind(performance));
