/** The lazy entry of the views that only a call needs. */
export { CallBars, endText } from "./call-bars.tsx";
export { CallDialog } from "./call-dialog.tsx";
export { SwitchCallDialog } from "./switch-call-dialog.tsx";
