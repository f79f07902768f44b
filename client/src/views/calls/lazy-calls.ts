/** The views of a call. They load together, once there is one. */
import { later } from "../../ui/later.tsx";

export const loadCallViews = () => import("./call-views.ts");
export const CallBars = later(async () => (await loadCallViews()).CallBars);
export const CallDialog = later(async () => (await loadCallViews()).CallDialog);
export const SwitchCallDialog = later(async () => (await loadCallViews()).SwitchCallDialog);
