import { t } from "../../language/t.ts";

/** The badge with an unread count. */
export interface UnreadProps {
  readonly count: number;
  /** Uses a subdued style, for messages that the user does not want notifications for. */
  readonly isQuiet?: boolean;
}

export function Unread({ count, isQuiet = false }: UnreadProps) {
  if (count === 0) return null;
  return (
    <span className={`row-count${isQuiet ? " row-count-quiet" : ""}`}>
      {count > 99 ? "99+" : count}
      <span className="visually-hidden">
        {" "}
        {t("{count, plural, one {unread} other {unread}}", { count })}
      </span>
    </span>
  );
}
