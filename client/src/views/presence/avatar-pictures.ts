import { useEffect } from "react";
import { pictureUrls } from "../../ui/avatar.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useApp } from "../common/app-context.ts";
import { useProfiles } from "../common/use-profiles.ts";

/** Supplies every avatar with its picture, while it is mounted. */
export function AvatarPictures(): null {
  const pictures = useObservable(useProfiles(useApp()).pictures);
  useEffect(() => {
    pictureUrls.set(pictures);
    return () => pictureUrls.set(new Map());
  }, [pictures]);
  return null;
}
