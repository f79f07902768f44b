import { Cell } from "../../platform/observable.ts";

/** Set once the user has sent a message, missed one or been mentioned in this tab. */
export const mayOfferNotifications = new Cell(false);
