/** Says which pastes, files, recordings and imports were not saved, until the user dismisses each. */
import { type ReactNode, useEffect, useState } from "react";
import { X } from "lucide-react";
import { t } from "../../language/t.ts";
import type { WorkJournal } from "../../engine/api/work.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { useMaybeObservable } from "../../ui/observable.ts";
import { Shape } from "../../ui/shape.tsx";
import { useApp } from "../common/app-context.ts";
import { BarLine } from "../common/bar-line.tsx";
import { saveBlob } from "../files/save-blob.ts";

/** Further notices appear as these are dismissed. */
const shownMax = 3;

export function UnfinishedWorkLines(): ReactNode {
  const app = useApp();
  const [journal, setJournal] = useState<WorkJournal>();
  // If the journal fails to load, its notices stay stored for the next page load.
  useEffect(() => void app.devices.workJournal().then(setJournal, () => {}), [app]);
  const unfinished = useMaybeObservable(journal?.unfinished) ?? [];
  return unfinished.slice(0, shownMax).map((work) => (
    <BarLine key={work.id} weight="serious">
      <Shape of="alert" />
      {/* It can quote the lost message. */}
      <span className="trouble-words" translate="no">
        {work.message}
      </span>
      {work.text !== undefined && (
        <Button
          size="small"
          onPress={() =>
            saveBlob(new Blob([work.text ?? ""], { type: "text/plain" }), "skein-unsaved.txt")
          }
        >
          {t("Download text")}
        </Button>
      )}
      <IconButton label={t("Dismiss")} onPress={() => journal?.dismiss(work.id)}>
        <X aria-hidden />
      </IconButton>
    </BarLine>
  ));
}
