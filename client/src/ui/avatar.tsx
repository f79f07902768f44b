/** A member's photo, or initials on their colour, with an optional presence indicator. */
import type { ReactNode } from "react";
import { Cell } from "../platform/observable.ts";
import { hueClass } from "./hue.ts";
import { initials } from "./initials.ts";
import { useShown } from "./observable.ts";
import { Shape } from "./shape.tsx";
import "./avatar.css";

/** Image URLs by member id or space tag. */
export const pictureUrls = new Cell<ReadonlyMap<string, string>>(new Map());

export function PictureOrInitials({ id, name }: Record<"id" | "name", string>): ReactNode {
  const url = useShown(pictureUrls, (urls) => urls.get(id));
  return url ? (
    <img className="avatar-picture" src={url} alt="" draggable={false} />
  ) : (
    initials(name)
  );
}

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
      {id === undefined ? "?" : <PictureOrInitials id={id} name={name} />}
      {presence !== undefined && (
        <span className="avatar-presence">
          <Shape of={presence} />
        </span>
      )}
    </span>
  );
}
