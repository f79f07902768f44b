/** @public The former location, for programs written against earlier releases. */
export { RetryingTask } from "../../platform/scheduler.ts";
