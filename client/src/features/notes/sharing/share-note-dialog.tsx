/** Chooses a note's audience, and says what a move reveals and leaves behind. */
import { type ReactNode, useState } from "react";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { namesInWords } from "../../../model/text/list-words.ts";
import { spaceOfNotes } from "../../../runtime/api/note-links.ts";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Choice } from "../../../ui/field.tsx";
import { FormError } from "../../../ui/form.tsx";
import { useMaybeObservable, useObservable } from "../../../ui/observable.ts";
import { useSpace, useWays } from "../../common/app-context.ts";
import { useMayWrite } from "../../common/may-write.ts";
import { GuestLinks } from "./guest-links.tsx";
import { problemOf, useSharing } from "./use-sharing.ts";

interface Audience {
  readonly value: SpaceTag | "me";
  readonly label: string;
  /** Completes "visible to …". */
  readonly readers: string;
}

const onlyMe: Audience = { value: "me", label: "Only me", readers: "only you" };

interface ShareNoteProps {
  readonly note: DocumentId;
  readonly onClose: () => void;
}

export function ShareNoteDialog({ note, onClose }: ShareNoteProps): ReactNode {
  const { app, go } = useWays();
  const space = useSpace();
  const sharing = useSharing(note);
  const mayWrite = useMayWrite();
  const title = useObservable(space.tree).get(note)?.title.trim() || "Untitled";
  const audiences = useAudiences();
  const current = audiences.find(({ value }) => value === space.tag) ?? onlyMe;
  const originals = useMaybeObservable(sharing?.originals) ?? [];
  const earlier = audiences.filter(
    ({ value }) =>
      space.within && value !== space.tag && originals.some((original) => original.space === value),
  );
  const [choice, setChoice] = useState(current.value);
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string>();
  const chosen = audiences.find(({ value }) => value === choice) ?? current;
  const outdated = chosen.value === "me" ? [] : (sharing?.outdatedIn(chosen.value) ?? []);
  const move = async (): Promise<void> => {
    setBusy(true);
    try {
      const to =
        chosen.value === "me" ? await app.onlyMe?.(space.within ?? space.tag) : chosen.value;
      if (to === undefined || sharing === undefined) return;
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
    <Dialog title={`Who can see “${title}”`} onClose={onClose}>
      <div className="dialog-content">
        {mayWrite && (
          <Choice label="Audience" value={chosen.value} options={audiences} onChange={setChoice} />
        )}
        {chosen === current ? (
          <p>Visible to {current.readers}.</p>
        ) : (
          <>
            <p>
              The title, text, tags and files will be visible to <b>{chosen.readers}</b>.
            </p>
            <p>
              History and comments are not carried over. They stay with the original, which goes to
              the trash
              {current === onlyMe
                ? ""
                : ` and remains visible to ${current.readers}, until ${space.within ? "one of you" : "an owner"} deletes it permanently`}
              . Edits made offline can still be added.
            </p>
          </>
        )}
        {earlier.map(({ value, readers }) => (
          <p key={value} className="field-hint">
            The original from before this note moved is still visible to {readers}, until it is
            deleted permanently from their trash.
          </p>
        ))}
        {outdated.length > 0 && (
          <p className="field-hint">
            <bdi>{namesInWords(outdated)}</bdi> must update Skein to see notes there. Older versions
            add members without a warning about notes.
          </p>
        )}
        {chosen === current ? (
          sharing && <GuestLinks sharing={sharing} />
        ) : (
          <>
            <FormError>{problem}</FormError>
            <div className="dialog-actions">
              <Button onPress={onClose}>Cancel</Button>
              <Button
                look="primary"
                isBusy={isBusy}
                isDisabled={!sharing}
                onPress={() => void move()}
              >
                Move note
              </Button>
            </div>
          </>
        )}
      </div>
    </Dialog>
  );
}

function useAudiences(): readonly Audience[] {
  const space = useSpace();
  const outer = spaceOfNotes(useWays().app, space);
  const name = useObservable(outer.name);
  const conversations = useObservable(outer.conversations).filter((row) =>
    row.parts?.some((part) => part.space === space.tag)
      ? row.space === space.tag
      : !row.isDuplicate,
  );
  return [
    onlyMe,
    ...conversations.map((row): Audience => {
      const names = namesInWords(["you", ...row.others.map(({ called }) => called)], 20);
      return row.kind === "direct"
        ? { value: row.space, label: `Conversation with ${row.name}`, readers: names }
        : {
            value: row.space,
            label: `Private channel ${row.name}`,
            readers: `${names}, and anyone added to ${row.name} later`,
          };
    }),
    {
      value: outer.tag,
      label: `Everyone in ${name}`,
      readers: `all current and future members of ${name}`,
    },
  ];
}
