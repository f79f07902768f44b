/** The parts of the composer that need the dialog library. They load together, after the first paint. */
import { later, laterOrNothing } from "../../ui/later.tsx";

export const loadComposerParts = () => import("./composer-parts.ts");
export const ComposerMenu = later(async () => (await loadComposerParts()).ComposerMenu);
export const CreateDialog = later(async () => (await loadComposerParts()).CreateDialog);
export const DesertedLine = later(async () => (await loadComposerParts()).DesertedLine);
export const SuccessorOffers = later(async () => (await loadComposerParts()).SuccessorOffers);
export const VoiceDialog = later(async () => (await loadComposerParts()).VoiceDialog);
// Without it, a tap still records, and the file picker offers the camera.
export const ComposerTouch = laterOrNothing(async () => (await loadComposerParts()).ComposerTouch);
