/** The lazy entry of the menus, dialogs and notices in and above the composer. */
export { SuccessorOffers } from "../common/successor-offers.tsx";
export { VoiceDialog } from "../files/voice-dialog.tsx";
export { ComposerMenu, CreateDialog } from "./composer-menu.tsx";
export { ComposerTouch } from "./composer-touch.tsx";
export { DesertedLine } from "./deserted-line.tsx";
