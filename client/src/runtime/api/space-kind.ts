/** What a space is used for (docs/design/audiences.md). The kind in its genesis does not tell. */
export type KindOfSpace =
  | "workspace"
  /** A private channel or direct conversation. */
  | "conversation"
  | "private notes"
  /** One note behind a guest link, on the devices of its host and of its guests. */
  | "guest copy"
  /** The user's settings and devices. */
  | "personal";
