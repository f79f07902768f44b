/** How much is unread, beside what it is in. */
export interface UnreadProps {
  readonly count: number;
  /** Of what somebody does not want to be called for. */
  readonly isQuiet?: boolean;
}

export function Unread({ count, isQuiet = false }: UnreadProps) {
  if (count === 0) return null;
  return (
    <span className={`row-count${isQuiet ? " row-count-quiet" : ""}`}>
      {count > 99 ? "99+" : count}
      <span className="visually-hidden"> unread</span>
    </span>
  );
}
