/** The lazy entry of the events in a chat. */
export { EventCard } from "./event-card.tsx";
export { ChatEventDialog } from "./new-event-dialog.tsx";
export { NoticeUpdate } from "./notice-update.tsx";
