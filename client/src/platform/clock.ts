/** This page's clock: of what runs in it, and of the times and countdowns that it shows. */
import type { Clock } from "@skein/shared/env.ts";
import { forwardClock } from "@skein/shared/forward-clock.ts";

export const clock: Clock = forwardClock(() => Date.now(), performance.now.bind(performance));
