/**
 * Says who changed the open note since the user last saw it, and shows those changes in place of
 * its text.
 */
import { type ReactNode, useEffect, useMemo, useRef, useState } from "react";
import { ChevronDown, X } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { formatNames } from "../../../language/formatting.ts";
import { t } from "../../../language/t.ts";
import { changeSizeOf, isVeryLarge } from "../../../model/history/change-size.ts";
import { compare } from "../../../model/history/compare.ts";
import { shownTitle } from "../../../model/note/note-labels.ts";
import type { UnreadNotes, UnseenChanges } from "../../../runtime/unread/api.ts";
import { Button, IconButton } from "../../../ui/button.tsx";
import { focusWhenFree } from "../../../ui/focus-when-free.ts";
import { useMaybeObservable, useObservable, useShown } from "../../../ui/observable.ts";
import { useSpace } from "../../common/app-context.ts";
import { changesRequest } from "../../unread/changes-request.ts";
import { actionText, sizeTexts } from "../../unread/note-news-text.ts";
import { chosenToEdit } from "../reading.ts";
import { ShownText } from "./shown-text.tsx";
import "./unseen-changes.css";

export function ChangedWhileAway({ note }: { readonly note: DocumentId }): ReactNode {
  const space = useSpace();
  const changes = useUnseenChanges(note);
  const title = useShown(space.catalog.tree, (tree) => tree.get(note)?.title);
  const [step, setStep] = useState<"offered" | "shown" | "done">(
    changesRequest.get() === note ? "shown" : "offered",
  );
  useEffect(() => changesRequest.set(undefined), []);
  // The changes stand in place of the text that the user has chosen to edit.
  useEffect(() => chosenToEdit.subscribe(() => setStep("done")), []);
  useObservable(space.members);
  if (changes === undefined || step === "done") return null;
  const authors = space.people.authors();
  const names = formatNames(
    changes.by.map((member) => authors.find(({ id }) => id === member)?.name || t("somebody")),
  );
  const close = (): void => {
    setStep("done");
    focusWhenFree(() => document.querySelector('.bar > [aria-haspopup="menu"]'));
  };
  if (step === "shown")
    return <Changes title={title} changes={changes} names={names} onClose={close} />;
  return (
    <div className="note-news">
      <span>{t("While you were away, {names} changed this note.", { names })}</span>
      <span className="note-news-acts">
        <Button size="small" onPress={() => setStep("shown")}>
          {t("Show changes")}
        </Button>
        <IconButton label={t("Dismiss")} onPress={close}>
          <X aria-hidden />
        </IconButton>
      </span>
    </div>
  );
}

/** They are read again once the device has caught up, but not for edits that the user watches. */
function useUnseenChanges(note: DocumentId): UnseenChanges | undefined {
  const space = useSpace();
  const [unread, setUnread] = useState<UnreadNotes>();
  const [changes, setChanges] = useState<UnseenChanges>();
  const isPrivate = useObservable(space.kind) === "private notes";
  const hasCaughtUp = useMaybeObservable(unread?.hasCaughtUp);
  // The note itself reports if it cannot be read.
  useEffect(() => {
    if (!isPrivate) space.unreadNotes().then(setUnread, () => {});
  }, [space, isPrivate]);
  useEffect(() => unread?.view(note), [unread, note]);
  useEffect(() => {
    unread?.changesIn(note).then(setChanges, () => {});
  }, [unread, note, hasCaughtUp]);
  return changes;
}

interface ChangesProps {
  readonly title: string | undefined;
  readonly changes: UnseenChanges;
  readonly names: string;
  readonly onClose: () => void;
}

/** The innermost blocks with a change. */
const changedBlocks = `.version-text :is(
  :is(p, pre):has(ins, del), :is(.version-added, .version-gone, .version-turned):not(:has(ins, del))
)`;

export function Changes({
  title,
  changes: { before, now },
  names,
  onClose,
}: ChangesProps): ReactNode {
  const article = useRef<HTMLElement>(null);
  const next = useRef(0);
  const [isConfirmed, setConfirmed] = useState(false);
  const isHeldBack = !isConfirmed && [before, now].some(isVeryLarge);
  const shown = useMemo(
    () => (isHeldBack ? undefined : compare(before ?? now, now)),
    [isHeldBack, before, now],
  );
  const reveal = (block: ScrollLogicalPosition): void => {
    const blocks = article.current?.querySelectorAll(changedBlocks) ?? [];
    for (const each of blocks) each.removeAttribute("data-current");
    const current = blocks[next.current++ % blocks.length];
    current?.setAttribute("data-current", "");
    current?.scrollIntoView({ block, inline: "nearest" });
  };
  useEffect(() => {
    next.current = 0;
    reveal("nearest");
  }, [shown]);
  return (
    <article ref={article} className="note-changes" aria-label={t("While you were away")}>
      <header className="note-changes-head">
        <div>
          <h2 translate="no">
            <bdi>{shownTitle(title)}</bdi>
          </h2>
          <p className="text-aside">
            {[actionText("changed", names), ...sizeTexts(shown && changeSizeOf(shown))].join(" · ")}
          </p>
        </div>
        <div className="button-row">
          {before !== undefined && (
            <Button
              size="small"
              icon={<ChevronDown aria-hidden />}
              onPress={() => reveal("center")}
            >
              {t("Next change")}
            </Button>
          )}
          <Button size="small" look="primary" startsFocused onPress={onClose}>
            {t("Back to the note")}
          </Button>
        </div>
      </header>
      {before === undefined && (
        <p className="note-news">
          {t("This device does not have the earlier text, so the changes cannot be marked.")}
        </p>
      )}
      {shown === undefined ? (
        <div className="note-news">
          <span>{t("This text is very large, and may take minutes to show.")}</span>
          <Button size="small" onPress={() => setConfirmed(true)}>
            {t("Show anyway")}
          </Button>
        </div>
      ) : (
        <ShownText shown={shown} folds={before !== undefined} />
      )}
    </article>
  );
}
