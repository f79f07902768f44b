/** Keeps the sidebar's marks current. It draws nothing. */
import { useEffect } from "react";
import { markedNotes } from "../common/marked-notes.ts";
import { useInboxSpaces } from "../common/use-inbox.ts";
import { useUnreadNotes } from "./use-unread-notes.ts";
import "./mark-notes.css";

export function MarkNotes(): null {
  const all = useUnreadNotes(useInboxSpaces());
  useEffect(() => markedNotes.set(new Set(all.flatMap(({ marked }) => [...marked]))), [all]);
  return null;
}
