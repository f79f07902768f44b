/** Names the files in a space and its conversations whose upload is stalled for this reason. */
import { useEffect, useState } from "react";
import type { StallReason } from "@skein/shared/device/file-transfers.ts";
import { useApp, useSpace } from "../common/app-context.ts";
import { useShown } from "../../ui/observable.ts";

export function useStalledFiles(stallReason: StallReason): readonly string[] {
  const [app, space] = [useApp(), useSpace()];
  const conversations = useShown(space.innerSpaces, (all) => all.map((row) => row.space));
  const [names, setNames] = useState<readonly string[]>([]);
  useEffect(() => {
    const spaces = [space, ...conversations.flatMap((tag) => app.space(tag) ?? [])];
    const found = spaces.map((): readonly string[] => []);
    const undos = spaces.map(async (each, at) =>
      (await each.files()).watchStanding(stallReason, (fileNames) => {
        found[at] = fileNames;
        setNames(found.flat());
      }),
    );
    // If a file store fails to load, its files are not named.
    const watching = Promise.all(undos.map((undo) => undo.catch(() => undefined)));
    return () => void watching.then((all) => all.forEach((undo) => undo?.()));
  }, [app, space, conversations, stallReason]);
  return names;
}
