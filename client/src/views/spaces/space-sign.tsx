/** A space's picture or initials. */
import { hueClass, hueSeed } from "../../ui/hue.ts";
import { PictureOrInitials } from "../../ui/avatar.tsx";
import "./space-switcher.css";

export function SpaceSign({ tag, name }: { readonly tag: string; readonly name: string }) {
  return (
    <span className={`space-sign ${hueClass(hueSeed(name))}`} aria-hidden="true">
      <PictureOrInitials id={tag} name={name} />
    </span>
  );
}
