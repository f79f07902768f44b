/** A member's initials on their colour, with an optional presence indicator. */
import { hueClass } from "./hue.ts";
import { initials } from "./initials.ts";
import { Shape } from "./shape.tsx";
import "./avatar.css";

export interface AvatarProps {
  /** Undefined for an author whose member is not known. */
  readonly id: string | undefined;
  readonly name: string;
  readonly size?: 20 | 24 | 32 | 36 | 56;
  readonly presence?: "online" | "away" | "offline";
}

/** Hidden from screen readers, because the name is always shown next to it. */
export function Avatar({ id, name, size = 32, presence }: AvatarProps) {
  return (
    <span
      className={`avatar avatar-${size} ${id === undefined ? "avatar-unknown" : hueClass(id)}`}
      aria-hidden="true"
    >
      {id === undefined ? "?" : initials(name)}
      {presence !== undefined && (
        <span className="avatar-presence">
          <Shape of={presence} />
        </span>
      )}
    </span>
  );
}
