/** The names of the files that do not go out for one reason, in the space and in its conversations. */
import { useEffect, useState } from "react";
import type { Standstill } from "@skein/shared/device/file-transfers.ts";
import { useApp, useSpace } from "../common/app-context.ts";
import { useShown } from "../../ui/observable.ts";

export function useStandingFiles(stands: Standstill): readonly string[] {
  const [app, space] = [useApp(), useSpace()];
  const conversations = useShown(space.innerSpaces, (all) => all.map((row) => row.space));
  const [names, setNames] = useState<readonly string[]>([]);
  useEffect(() => {
    const spaces = [space, ...conversations.flatMap((tag) => app.space(tag) ?? [])];
    const found = spaces.map((): readonly string[] => []);
    const undos = spaces.map(async (each, at) =>
      (await each.files()).watchStanding(stands, (its) => {
        found[at] = its;
        setNames(found.flat());
      }),
    );
    // Where files cannot be loaded, they go unnamed.
    const watching = Promise.all(undos.map((undo) => undo.catch(() => undefined)));
    return () => void watching.then((all) => all.forEach((undo) => undo?.()));
  }, [app, space, conversations, stands]);
  return names;
}
