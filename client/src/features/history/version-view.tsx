/** Shows one version of a note, with its changes or authors, and actions to restore or name it. */
import { useEffect, useMemo, useState } from "react";
import { Bookmark, BookmarkX, Pencil, RotateCcw } from "lucide-react";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { Choice, TextField } from "../../ui/field.tsx";
import { useMayWrite } from "../common/may-write.ts";
import { tell } from "../../ui/notices.tsx";
import { useNow, useObservable } from "../../ui/observable.ts";
import { momentWords } from "../../ui/time-words.ts";
import { compare, type Shown, withAuthors } from "../../model/history/compare.ts";
import { personClass, ShownText } from "./shown-text.tsx";
import { peopleWords, tellerWords } from "./version-words.ts";
import type {
  Author,
  NoteHistory,
  NoteVersion,
  VersionContent,
} from "../../runtime/api/history.ts";
import { Form } from "../../ui/form.tsx";
import { sizeOf } from "../../model/content/content.ts";
import { growsPastLimit } from "../../model/note/note-size.ts";

/**
 * The view mode: a diff against the previous version (`before`) or the current text (`now`), text
 * coloured by author (`people`), or no markup (`plain`).
 */
type Look = "before" | "now" | "people" | "plain";

const lookNames: Readonly<Record<Look, string>> = {
  before: "Changes in this version",
  now: "Changes since",
  people: "Authors",
  plain: "Full text",
};

interface VersionProps {
  readonly history: NoteHistory;
  readonly version: NoteVersion;
  /** Called when the user removes the version's name, which removes it from the list. */
  readonly onGone: () => void;
}

export function VersionView({ history, version, onGone }: VersionProps) {
  const versions = useObservable(history.versions);
  const nowMs = useNow(60_000);
  const mayWrite = useMayWrite();
  const at = versions.findIndex(({ key }) => key === version.key);
  const before = at < 0 ? undefined : versions[at + 1];
  const looks: readonly Look[] = [
    ...(at < 0 || version.fromMs === undefined ? [] : (["before"] as const)),
    ...(at === 0 ? [] : (["now"] as const)),
    ...(at < 0 ? [] : (["people"] as const)),
    "plain",
  ];
  const [chosen, setChosen] = useState<Look>();
  const look = chosen !== undefined && looks.includes(chosen) ? chosen : (looks[0] ?? "plain");
  const moment = momentWords(version.toMs, nowMs);
  return (
    <article className="stack-loose" aria-labelledby="version-title">
      <header className="version-head">
        <h3 id="version-title" className="row-title">
          <bdi>{version.name ?? (at === 0 ? "Now" : moment)}</bdi>
        </h3>
        <p className="text-aside">
          {version.name === undefined ? "By" : `${moment}, named by`}{" "}
          <bdi>{peopleWords(version.people)}</bdi>
          {/* Name the source only if it is another member's device, whose record has to be taken on trust. */}
          {typeof version.toldBy === "object" && (
            <>
              , as recorded by <bdi>{tellerWords(version.toldBy)}</bdi>
            </>
          )}
        </p>
      </header>
      {mayWrite && <Acts {...{ history, version, onGone, moment }} isNow={at === 0} />}
      <Choice
        label="Show"
        value={look}
        options={looks.map((value) => ({ value, label: lookNames[value] }))}
        onChange={(value) => setChosen(looks.find((each) => each === value))}
      />
      <Compared
        history={history}
        look={look}
        version={version.key}
        other={look === "before" ? before?.key : versions[0]?.key}
      />
    </article>
  );
}

/** Shows, as one diff, everything that others changed since the user last viewed the note. */
export function AwayView({ history }: Pick<VersionProps, "history">) {
  const versions = useObservable(history.versions);
  const news = versions.filter(({ isNew }) => isNew);
  const people = new Map(news.flatMap((each) => each.people).map((each) => [each.id, each]));
  const seen = versions.find(({ isNew }) => !isNew);
  return (
    <article className="stack-loose" aria-labelledby="version-title">
      <header className="version-head">
        <h3 id="version-title" className="row-title">
          While you were away
        </h3>
        <p className="text-aside">
          <bdi>{peopleWords([...people.values()])}</bdi> changed this note.
        </p>
      </header>
      <Compared history={history} look="before" version={versions[0]?.key} other={seen?.key} />
    </article>
  );
}

interface ComparedProps {
  readonly history: NoteHistory;
  readonly look: Look;
  readonly version: string | undefined;
  /**
   * The version to compare with: the previous or the newest. Undefined if there is no previous
   * version.
   */
  readonly other: string | undefined;
}

function Compared({ history, look, version, other }: ComparedProps) {
  const one = useContent(history, version);
  const beside = useContent(history, look === "before" || look === "now" ? other : undefined);
  const [isConfirmed, setConfirmed] = useState(false);
  const asks = !isConfirmed && [one, beside].some(isOversized);
  const shown = useMemo((): readonly Shown<Author | undefined>[] | undefined => {
    if (asks || one === "coming" || beside === "coming") return undefined;
    const content = one?.content ?? [];
    switch (look) {
      case "before":
        return compare(beside?.content ?? [], content);
      case "now":
        return compare(content, beside?.content ?? []);
      case "people":
        return withAuthors(content, one?.written ?? []);
      case "plain":
        return withAuthors(content, []);
    }
  }, [asks, look, one, beside]);
  if (one === undefined) {
    return <p className="panel-quiet">This version is not on this device any more.</p>;
  }
  if (asks) {
    return (
      <>
        <p>This text is very large, and may take minutes to show.</p>
        <div className="button-row">
          <Button onPress={() => setConfirmed(true)}>Show anyway</Button>
        </div>
      </>
    );
  }
  if (shown === undefined) return null;
  return (
    <>
      {look === "people" && <People written={one === "coming" ? [] : (one.written ?? [])} />}
      <ShownText shown={shown} folds={look === "before" || look === "now"} />
    </>
  );
}

const isOversized = (version: VersionContent | "coming" | undefined): boolean =>
  typeof version === "object" &&
  growsPastLimit({ characters: sizeOf(version.content), blocks: version.content.length });

function useContent(
  history: NoteHistory,
  key: string | undefined,
): VersionContent | "coming" | undefined {
  const versions = useObservable(history.versions);
  const [read, setRead] = useState<{ readonly of: string; readonly is?: VersionContent }>();
  useEffect(() => {
    if (key === undefined) return;
    let isOver = false;
    const reading = history.read(key).then((content) => {
      if (!isOver) setRead({ of: key, ...(content && { is: content }) });
    });
    attempt(reading, "This version could not be read. Please try again.");
    return () => {
      isOver = true;
    };
    // Read again when `versions` changes, because the newest version grows while it is displayed.
  }, [history, key, versions]);
  if (key === undefined) return undefined;
  return read?.of === key ? read.is : "coming";
}

/** The legend of authors. Each colour has a name beside it, so nothing depends on colour alone. */
function People({ written }: { readonly written: NonNullable<VersionContent["written"]> }) {
  const letters = new Map<string, { readonly author: Author | undefined; count: number }>();
  for (const [count, author] of written) {
    const name = author?.name || "Somebody";
    const known = letters.get(author?.id ?? name);
    if (known === undefined) letters.set(author?.id ?? name, { author, count });
    else known.count += count;
  }
  const all = written.reduce((sum, [count]) => sum + count, 0);
  return (
    <ul className="version-legend" aria-label="Contributions by author">
      {[...letters]
        .toSorted(([, a], [, b]) => b.count - a.count)
        .map(([key, { author, count }]) => (
          <li key={key}>
            <span className={`by ${personClass(author)}`}>{author?.name || "Somebody"}</span>{" "}
            {Math.max(1, Math.round((100 * count) / all))} %
          </li>
        ))}
    </ul>
  );
}

interface ActsProps extends VersionProps {
  readonly isNow: boolean;
  readonly moment: string;
}

function Acts({ history, version, isNow, moment, onGone }: ActsProps) {
  const [name, setName] = useState<string>();
  /** True once the name form has closed, to return the focus to its button. */
  const [hasNamed, setHasNamed] = useState(false);
  const write = (next: string | undefined) => {
    setName(next);
    setHasNamed(next === undefined);
  };
  const isNamed = version.name !== undefined;
  const restore = async () => {
    const restored = await history.restore(version.key);
    if (restored.kind === "refused") return tell("This note cannot be changed here.");
    if (restored.kind === "same") return tell("The note already matches this version.");
    const failed = "Undo failed. Please try again.";
    tell(`Version restored: ${version.name ?? moment}.`, {
      label: "Undo",
      run: () => attempt(restored.takeBack(), failed),
    });
  };
  const save = async () => {
    const isKept = await history.name(version.key, name ?? "");
    write(undefined);
    if (isNamed) return;
    tell(isKept ? "Version saved for everyone." : "This note is too large for a named version.");
  };
  const unname = async () => {
    onGone();
    const takeBack = await history.unname(version.key);
    tell(`The version name “${version.name}” was removed for everyone.`, {
      label: "Undo",
      run: () => attempt(takeBack(), "The name could not be restored. Please try again."),
    });
  };
  if (name !== undefined) {
    return (
      <Form
        onSubmit={() => {
          if (name.trim() !== "") attempt(save(), "The name could not be saved. Please try again.");
        }}
      >
        <TextField
          label="Version name"
          value={name}
          onChange={setName}
          startsFocused
          maxLength={60}
          hint="Named versions are kept for everyone."
          after={
            <>
              <Button submits look="primary" isDisabled={name.trim() === ""}>
                Save
              </Button>
              <Button look="quiet" onPress={() => write(undefined)}>
                Cancel
              </Button>
            </>
          }
        />
      </Form>
    );
  }
  return (
    <div className="button-row">
      {!isNow && (
        <Button
          icon={<RotateCcw aria-hidden />}
          onPress={() => attempt(restore(), "The version could not be restored. Please try again.")}
        >
          Restore this version
        </Button>
      )}
      {isNamed ? (
        <>
          <Button
            look="quiet"
            startsFocused={hasNamed}
            icon={<Pencil aria-hidden />}
            onPress={() => write(version.name)}
          >
            Rename
          </Button>
          <Button
            look="quiet"
            icon={<BookmarkX aria-hidden />}
            onPress={() => attempt(unname(), "The name could not be removed. Please try again.")}
          >
            Remove the name
          </Button>
        </>
      ) : (
        <Button
          look="quiet"
          startsFocused={hasNamed}
          icon={<Bookmark aria-hidden />}
          onPress={() => write("")}
        >
          Name this version
        </Button>
      )}
    </div>
  );
}
