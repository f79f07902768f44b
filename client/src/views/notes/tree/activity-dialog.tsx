/** Lists changes to the note tree, newest first, each with an Undo button. */
import { useEffect, useState } from "react";
import { t } from "../../../language/t.ts";
import { useSpace } from "../../common/app-context.ts";
import { showFailure } from "../../../ui/attempt.ts";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { useMayWrite } from "../../common/may-write.ts";
import { showNotice } from "../../../ui/notices.tsx";
import { useNow, useObservable } from "../../../ui/observable.ts";
import { formatDateTime } from "../../../ui/time-text.ts";
import { describeActivity, isAboutLock } from "./activity-text.ts";
import type { NoteActivity } from "../../../runtime/notes/api.ts";
import "./activity-dialog.css";

const pageSize = 100;

export function ActivityDialog({ onClose }: { readonly onClose: () => void }) {
  const space = useSpace();
  const tree = useObservable(space.catalog.tree);
  const members = useObservable(space.members);
  const mayWrite = useMayWrite();
  const nowMs = useNow(60_000);
  const [countMax, setCountMax] = useState(pageSize);
  const [activity, setActivity] = useState<readonly NoteActivity[] | "failed">();
  useEffect(() => {
    let isOpen = true;
    space.catalog.activity(countMax).then(
      (read) => isOpen && setActivity(read),
      () => isOpen && setActivity("failed"),
    );
    return () => {
      isOpen = false;
    };
  }, [space, tree, countMax]);
  const undo = ({ hash }: NoteActivity) => {
    space.catalog.takeBack(hash).then(
      (isDone) =>
        showNotice(
          isDone
            ? t("Undone for everyone.")
            : t("This cannot be undone because it was changed again."),
        ),
      (error: unknown) => showFailure(error, t("Undo failed. Please try again.")),
    );
  };
  const nameOf = (by: NoteActivity["by"]) =>
    members.find(({ id }) => id === by)?.name ?? t("Somebody");
  return (
    <Dialog title={t("Note activity")} size="wide" onClose={onClose}>
      <div className="dialog-content">
        {activity === "failed" && (
          <p role="alert">{t("The activity could not be loaded. Close this and try again.")}</p>
        )}
        {activity !== undefined && activity !== "failed" && (
          <>
            {activity.length === 0 && <p className="panel-quiet">{t("Nothing yet.")}</p>}
            <ol className="activity">
              {activity.map((each) => (
                <li key={each.hash}>
                  <span className="activity-words row-body">
                    {describeActivity(each, tree, nameOf(each.by))}
                  </span>
                  <span className="row-detail">{formatDateTime(each.timeMs, nowMs)}</span>
                  {mayWrite && !isAboutLock(each) && (
                    <Button size="small" look="quiet" onPress={() => undo(each)}>
                      {t("Undo")}
                    </Button>
                  )}
                </li>
              ))}
            </ol>
            {activity.length >= countMax && (
              <Button look="quiet" onPress={() => setCountMax(countMax + pageSize)}>
                {t("Show earlier")}
              </Button>
            )}
          </>
        )}
      </div>
    </Dialog>
  );
}
