/** Chooses who can read a note (its audience), and says what moving it reveals and leaves. */
import { type ReactNode, useState } from "react";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../../language/t.ts";
import { spaceOfNotes } from "../../../runtime/api/note-links.ts";
import type { SpaceDescription } from "../../../engine/api/space-kind.ts";
import { readersInWords, spaceTitle } from "../../../engine/api/space-text.ts";
import { rich } from "../../../ui/rich.tsx";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Choice } from "../../../ui/field.tsx";
import { FormError } from "../../../ui/form.tsx";
import { useObservable } from "../../../ui/observable.ts";
import { useSpace, useAppNavigation } from "../../common/app-context.ts";
import { useMayWrite } from "../../common/may-write.ts";
import { visibleTo, withOutsiders } from "./audience-text.ts";
import { GuestLinks } from "./guest-links.tsx";
import {
  problemOf,
  useEarlierReaders,
  useLeavesColumnsBehind,
  useOutsiders,
  useSharing,
} from "./use-sharing.ts";
import { shownTitle } from "../../../model/note/note-labels.ts";

interface Audience {
  readonly value: SpaceTag | "me";
  readonly label: string;
  /** Completes "visible to …". */
  readonly readers: string;
}

const onlyMe: Audience = { value: "me", label: t("Only me"), readers: t("only you") };

interface ShareNoteProps {
  readonly note: DocumentId;
  readonly onClose: () => void;
}

export function ShareNoteDialog({ note, onClose }: ShareNoteProps): ReactNode {
  const { app, go } = useAppNavigation();
  const space = useSpace();
  const sharing = useSharing(note);
  const mayWrite = useMayWrite();
  const tree = useObservable(space.catalog.tree);
  const title = shownTitle(tree.get(note)?.title);
  const description = useObservable(space.description);
  const audiences = useAudiences(description);
  const current = audienceOf(description);
  const outsiders = useOutsiders(space, note);
  const earlier = useEarlierReaders(sharing);
  const [choice, setChoice] = useState(current.value);
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string>();
  const chosen = audiences.find(({ value }) => value === choice && value !== space.tag) ?? current;
  const mayDelete = useObservable(space.deletion.isAllowed);
  const isNarrowing = description.kind !== "private notes" && chosen.value !== space.within;
  const destination = chosen === current || chosen.value === "me" ? undefined : chosen.value;
  const leavesColumns = useLeavesColumnsBehind(sharing, destination);
  const options = audiences.map((one) =>
    outsiders && one.value === current.value
      ? { ...one, label: withOutsiders(one.label, outsiders) }
      : one,
  );
  const move = async (): Promise<void> => {
    setBusy(true);
    try {
      const to =
        chosen.value === "me"
          ? await app.conversations.onlyMe(space.within ?? space.tag)
          : chosen.value;
      if (sharing === undefined) return;
      const moved = await sharing.move(to);
      onClose();
      go({ kind: "note", space: to, note: moved });
    } catch (error) {
      setProblem(problemOf(error));
    } finally {
      setBusy(false);
    }
  };
  return (
    <Dialog title={t("Who can see “{title}”", { title })} onClose={onClose}>
      <div className="dialog-content">
        {mayWrite && outsiders && (
          <Choice
            label={t("Audience")}
            value={chosen.value}
            options={options}
            onChange={setChoice}
          />
        )}
        {chosen === current ? (
          <p>{outsiders ? visibleTo(description, outsiders) : t("Checking who can see it…")}</p>
        ) : (
          <>
            <p>
              {rich("The title, text, tags and files will be visible to <b>{readers}</b>.", {
                readers: chosen.readers,
                b: <b />,
              })}
              {tree.childrenOf(note).some(({ trashed }) => !trashed) &&
                ` ${t("All its rows move with it, including those that a filter hides.")}`}
            </p>
            <p>
              {originalText(description, isNarrowing, mayDelete)}{" "}
              {t("Edits made offline can still be added.")}
            </p>
            {leavesColumns && (
              <p>
                {isNarrowing
                  ? t("Removed columns do not move. Their values are saved in your private notes.")
                  : t("Removed columns do not move. Their values stay with the original.")}
              </p>
            )}
          </>
        )}
        {earlier.map((text) => (
          <p key={text} className="field-hint">
            {text}
          </p>
        ))}
        {chosen === current ? (
          sharing && <GuestLinks sharing={sharing} />
        ) : (
          <>
            <FormError>{problem}</FormError>
            <div className="dialog-actions">
              <Button onPress={onClose}>{t("Cancel")}</Button>
              <Button
                look="primary"
                isBusy={isBusy}
                isDisabled={!sharing || leavesColumns === undefined}
                onPress={() => void move()}
              >
                {t("Move note")}
              </Button>
            </div>
          </>
        )}
      </div>
    </Dialog>
  );
}

function originalText(from: SpaceDescription, isNarrowing: boolean, mayDelete: boolean): string {
  if (!isNarrowing)
    return t(
      "History and comments are not carried over. They stay with the original, which goes to the trash.",
    );
  return mayDelete
    ? t("Its history and comments move with it, and the original is erased.")
    : t(
        "Its history and comments move with it. The original remains visible to {readers}, until an owner’s device erases it. If others wrote in it, an owner decides.",
        { readers: readersInWords(from) },
      );
}

/** The note's own audience is always among them, whatever the lists show. */
function useAudiences(current: SpaceDescription): readonly Audience[] {
  const outer = spaceOfNotes(useAppNavigation().app, useSpace());
  const workspace = useObservable(outer.description);
  const inner = useObservable(outer.innerSpaces);
  const offered = useObservable(outer.conversations.rows)
    .filter(({ isDuplicate, parts }) => !isDuplicate && !parts?.some(isIn(current)))
    .flatMap((row) => inner.filter(isIn(row)));
  const all = [...offered, workspace];
  if (!all.some(isIn(current))) all.unshift(current);
  return [...(current.kind === "private notes" ? [] : [onlyMe]), ...all.map(audienceOf)];
}

const isIn =
  ({ space }: { readonly space: SpaceTag }) =>
  (other: { readonly space: SpaceTag }): boolean =>
    other.space === space;

const audienceOf = (description: SpaceDescription): Audience => ({
  value: description.space,
  label: labelOf(description),
  readers: readersInWords(description),
});

function labelOf(description: SpaceDescription): string {
  switch (description.kind) {
    case "workspace":
      return t("Everyone in {space}", { space: description.name });
    case "conversation":
      return description.isDirect
        ? spaceTitle(description)
        : t("Private channel {name}", { name: description.name });
    case "private notes":
      return onlyMe.label;
    case "guest copy":
    case "personal":
      return spaceTitle(description);
  }
}
