/** The views of events in a chat. They load together, with the first one that is shown. */
import { later } from "../../ui/later.tsx";

const load = () => import("./chat-events.ts");
export const ChatEventDialog = later(async () => (await load()).ChatEventDialog);
export const EventCard = later(async () => (await load()).EventCard);
export const NoticeUpdate = later(async () => (await load()).NoticeUpdate);
