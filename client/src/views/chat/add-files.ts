/** Adds files to a draft under the user's settings. It is loaded with the first attachment. */
import { t } from "../../language/t.ts";
import { photoLocationSetting } from "../../model/settings/photo-location.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Work } from "../../engine/api/work.ts";
import { ChosenFiles } from "../files/chosen-files.ts";
import { largestOf, largestSetting } from "../files/sizes.ts";

export { ChosenFiles };

/** Where to report files that are not attached, in case the user leaves the channel meanwhile. */
interface Reporting {
  readonly work: Work;
  readonly title: string;
  readonly notAttached: (remaining: readonly File[]) => string;
  readonly isShown: () => boolean;
}

export function addFiles(
  app: Engine,
  chosen: ChosenFiles,
  files: readonly File[],
  { work, title, notAttached, isShown }: Reporting,
): void {
  chosen.keepsLocation = app.setting(photoLocationSetting).get() === "keep";
  const remaining = new Set(files);
  const unseen: string[] = [];
  chosen.add(files, largestOf(app.setting(largestSetting).get()) * 1e6, (file, problem) => {
    remaining.delete(file);
    if (problem !== undefined && !isShown()) unseen.push(problem);
    if (remaining.size > 0) work.update([notAttached([...remaining]), ...unseen].join(" "));
    else
      work.end(
        unseen.length > 0
          ? t("Not attached in “{channel}”: {reasons}", {
              channel: title,
              reasons: unseen.join(" "),
            })
          : undefined,
      );
  });
}
