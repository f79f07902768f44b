/** The shared tags under a note's title. Clicking one searches for notes with that tag. */
import { useState } from "react";
import { Plus, X } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { tagOf } from "@skein/shared/catalog/note-view.ts";
import { t } from "../../language/t.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { isComposing } from "../../ui/keys.ts";
import { useObservable } from "../../ui/observable.ts";
import "./note-tags.css";

const failed = t("The tags could not be changed. Please try again.");

export function NoteTags({
  note,
  readOnly,
}: {
  readonly note: DocumentId;
  readonly readOnly: boolean;
}) {
  const space = useSpace();
  const { show } = useAppNavigation();
  const tree = useObservable(space.catalog.tree);
  const tags = tree.get(note)?.tags ?? [];
  const [isAdding, setAdding] = useState(false);
  if (readOnly && tags.length === 0) return null;
  const others = isAdding
    ? [...new Set(tree.notes.flatMap((each) => each.tags))].filter((tag) => !tags.includes(tag))
    : [];
  const add = (written: string) => {
    const add = written.split(",").flatMap((each) => tagOf(each) ?? []);
    if (add.length > 0) attempt(space.catalog.tagNote(note, { add }), failed);
  };
  return (
    <ul className="note-tags" aria-label={t("Tags")}>
      {tags.map((tag) => (
        <li key={tag} className="note-tag">
          <BareButton
            className="note-tag-name"
            onPress={() => show({ kind: "find", typed: `tag:${tag}` })}
          >
            <bdi>#{tag}</bdi>
          </BareButton>
          {!readOnly && (
            <BareButton
              className="note-tag-remove"
              aria-label={t("Remove the tag {tag}", { tag })}
              onPress={() => attempt(space.catalog.tagNote(note, { remove: [tag] }), failed)}
            >
              <X aria-hidden />
            </BareButton>
          )}
        </li>
      ))}
      {!readOnly && (
        <li>
          {isAdding ? (
            <>
              <input
                className="note-tag-input"
                dir="auto"
                aria-label={t("New tag")}
                list="tags-of-space"
                // oxlint-disable-next-line jsx-a11y/no-autofocus -- the person just asked for it
                autoFocus
                maxLength={64}
                onBlur={({ target }) => {
                  add(target.value);
                  setAdding(false);
                }}
                onKeyDown={(event) => {
                  if (isComposing(event.nativeEvent)) return;
                  const field = event.currentTarget;
                  if (event.key === "Escape") field.value = "";
                  if (event.key === "Escape" || event.key === "Enter") field.blur();
                  else if (event.key === ",") {
                    event.preventDefault();
                    add(field.value);
                    field.value = "";
                  }
                }}
              />
              <datalist id="tags-of-space">
                {others.slice(0, 200).map((tag) => (
                  <option key={tag}>{tag}</option>
                ))}
              </datalist>
            </>
          ) : (
            <BareButton className="note-tag-add" onPress={() => setAdding(true)}>
              <Plus aria-hidden /> {t("Tag")}
            </BareButton>
          )}
        </li>
      )}
    </ul>
  );
}
