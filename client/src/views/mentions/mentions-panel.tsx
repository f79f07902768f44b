/**
 * The backlinks panel. It lists notes that link to this one, and notes that only mention its title,
 * which the user can turn into links.
 */
import { type ReactNode, useCallback, useState } from "react";
import { FileText, Link2 } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { NoteMention, NoteMentions } from "../../runtime/notes/api.ts";
import { titlePattern } from "../../model/text/words.ts";
import { SpaceContext, useSpace, useAppNavigation } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { Button } from "../../ui/button.tsx";
import { useMayWrite } from "../common/may-write.ts";
import { showNotice } from "../../ui/notices.tsx";
import { useLate, useMaybeObservable, useObservable } from "../../ui/observable.ts";
import { useOpen } from "../../ui/use-open.ts";
import { PanelHead } from "../common/panel-head.tsx";
import { noteLabel } from "../../model/note/note-labels.ts";
import { spaceOfNotes } from "../../runtime/api/note-links.ts";
import { withOrderedDigits } from "../../model/text/digit-groups.ts";
import "./mentions-panel.css";

const close = (mentions: NoteMentions) => mentions.close();

export function MentionsPanel({ note }: { readonly note: DocumentId }) {
  const space = useSpace();
  const open = useCallback(() => space.openMentions(note), [space, note]);
  const mentions = useOpen(open, close);
  const others = useObservable(spaceOfNotes(useAppNavigation().app, space).audiences).filter(
    (audience) => audience.space !== space,
  );
  return (
    <>
      <PanelHead title={t("Links to this note")} />
      <div className="panel-body">
        {mentions.kind === "failed" && <Failed />}
        {mentions.kind === "open" && (
          <Found note={note} mentions={mentions.value} hasOthers={others.length > 0} />
        )}
        {others.map((audience) => (
          <SpaceContext key={audience.space.tag} value={audience.space}>
            <FromAudience note={note} name={audience.name} />
          </SpaceContext>
        ))}
      </div>
    </>
  );
}

/** Lists links from notes with other readers. The index is local, so no outsider sees them. */
function FromAudience({
  note,
  name,
}: {
  readonly note: DocumentId;
  readonly name: string;
}): ReactNode {
  const space = useSpace();
  const tree = useObservable(space.catalog.tree);
  const opening = useOpen(
    useCallback(() => space.openMentions(note), [space, note]),
    close,
  );
  const result = useMaybeObservable(opening.kind === "open" ? opening.value.mentions : undefined);
  const linked = (result?.kind === "found" ? result.found.linked : [])
    .filter((mention) => tree.get(mention.note) && !tree.is("trashed", mention.note))
    .map((mention) => ({ ...mention, name: noteLabel(tree, mention.note) }));
  if (linked.length === 0) return null;
  return (
    <section className="panel-section">
      <h3 className="panel-heading">
        <bdi>{name}</bdi>
      </h3>
      <List mentions={linked} title="" label={t("Links from {name}", { name })} />
    </section>
  );
}

function noLinksText(hasOthers: boolean, isReading: boolean): string {
  if (hasOthers) {
    return isReading
      ? t("No other note with the same audience links to this one so far.")
      : t("No other note with the same audience links to this one.");
  }
  return isReading
    ? t("No other note links to this one so far.")
    : t("No other note links to this one.");
}

const Failed = () => (
  <p className="panel-quiet">
    {t("The notes could not be searched. Close the panel and try again.")}
  </p>
);

interface FoundProps {
  readonly note: DocumentId;
  readonly mentions: NoteMentions;
  readonly hasOthers: boolean;
}

/** A mention with the label of the note that contains it. */
type Shown = NoteMention & { readonly name: string };

function Found({ note, mentions, hasOthers }: FoundProps) {
  const result = useObservable(mentions.mentions);
  const rows = useObservable(useSpace().catalog.notes);
  const tree = useObservable(useSpace().catalog.tree);
  const mayWrite = useMayWrite();
  const isLate = useLate();
  /** The note that was just linked. Its row gets the focus when it moves to the list of links. */
  const [made, setMade] = useState<DocumentId>();
  if (result.kind === "failed") return <Failed />;
  if (result.kind === "looking") {
    return isLate ? <p className="panel-quiet">{t("Searching notes …")}</p> : null;
  }
  const title = rows.find(({ id }) => id === note)?.title ?? "";
  const shown = (all: readonly NoteMention[]) =>
    all.flatMap((mention): readonly Shown[] => {
      const row = rows.find(({ id }) => id === mention.note);
      return row === undefined || row.trashed
        ? []
        : [{ ...mention, name: noteLabel(tree, row.id) }];
    });
  const { hasMore, isReading } = result.found;
  const [linked, unlinked] = [shown(result.found.linked), shown(result.found.unlinked)];
  return (
    <>
      {linked.length === 0 ? (
        <p className="panel-quiet">
          {noLinksText(hasOthers, isReading)} {t("Type [[ in a note to link to another.")}
        </p>
      ) : (
        <List mentions={linked} title={title} made={made} label={t("Notes that link here")} />
      )}
      {unlinked.length > 0 && (
        <section className="panel-section" aria-labelledby="unlinked-mentions">
          <h3 id="unlinked-mentions" className="panel-heading">
            {t("Unlinked mentions")}
          </h3>
          <List
            mentions={unlinked}
            title={title}
            label={t("Notes that mention this one without a link")}
            {...(mayWrite && {
              onLink: (mention: Shown) => {
                setMade(mention.note);
                attempt(
                  link(mentions, mention),
                  t("The link could not be created. Please try again."),
                );
              },
            })}
          />
        </section>
      )}
      {(isReading || hasMore) && (
        <output className="panel-quiet">
          {isReading ? t("Still searching some notes.") : t("Not all results are shown.")}
        </output>
      )}
    </>
  );
}

async function link(mentions: NoteMentions, { note, name }: Shown): Promise<void> {
  const linked = await mentions.linkIn(note);
  if (linked.kind === "refused")
    return showNotice(t("“{note}” cannot be changed here.", { note: name }));
  if (linked.kind === "gone")
    return showNotice(t("“{note}” no longer mentions this note.", { note: name }));
  showNotice(t("“{note}” links here now.", { note: name }), {
    label: t("Undo"),
    run: () => attempt(linked.takeBack(), t("Undo failed. Please try again.")),
  });
}

interface ListProps {
  readonly mentions: readonly Shown[];
  readonly title: string;
  readonly label: string;
  readonly made?: DocumentId | undefined;
  readonly onLink?: (mention: Shown) => void;
}

function List({ mentions, title, label, made, onLink }: ListProps) {
  const { tag } = useSpace();
  const { go } = useAppNavigation();
  return (
    <ul className="row-list" aria-label={label}>
      {mentions.map((mention) => (
        <li key={mention.note} className="mention-row">
          <BareButton
            className="mention-open"
            // oxlint-disable-next-line jsx-a11y/no-autofocus -- the focus follows the moved row
            autoFocus={mention.note === made}
            onPress={() => go({ kind: "note", space: tag, note: mention.note })}
          >
            <FileText aria-hidden />
            <span className="row-text">
              <bdi className="row-title">{mention.name}</bdi>
              <Excerpt text={withOrderedDigits(mention.excerpt)} title={title} />
            </span>
          </BareButton>
          {onLink !== undefined && (
            <Button
              size="small"
              icon={<Link2 aria-hidden />}
              label={t("Link in {note}", { note: mention.name })}
              onPress={() => onLink(mention)}
            >
              {t("Link", { context: "verb" })}
            </Button>
          )}
        </li>
      ))}
    </ul>
  );
}

function Excerpt({ text, title }: { readonly text: string; readonly title: string }) {
  const match = titlePattern(title)?.exec(text);
  const [from, to] = match ? [match.index, match.index + match[0].length] : [0, 0];
  return (
    <bdi className="mention-excerpt">
      {text.slice(0, from)}
      {match && <mark>{text.slice(from, to)}</mark>}
      {text.slice(to)}
    </bdi>
  );
}
