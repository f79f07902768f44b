/** Shows one version of a note, with its changes or authors, and actions to restore or name it. */
import { useEffect, useMemo, useState } from "react";
import { Bookmark, BookmarkX, Pencil, RotateCcw } from "lucide-react";
import { t } from "../../language/t.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { Choice, TextField } from "../../ui/field.tsx";
import { useMayWrite } from "../common/may-write.ts";
import { showNotice } from "../../ui/notices.tsx";
import { useNow, useObservable } from "../../ui/observable.ts";
import { formatDateTime } from "../../ui/time-text.ts";
import { compare, type Shown, withAuthors } from "../../model/history/compare.ts";
import { personClass, ShownText } from "../notes/changes/shown-text.tsx";
import { acceptanceTexts, bylineText } from "./version-text.ts";
import type {
  Author,
  NoteHistory,
  NoteVersion,
  VersionContent,
} from "../../runtime/history/api.ts";
import { Form } from "../../ui/form.tsx";
import { isVeryLarge } from "../../model/history/change-size.ts";

/**
 * The view mode: a diff against the previous version (`before`) or the current text (`now`), text
 * coloured by author (`people`), or no markup (`plain`).
 */
type ViewMode = "before" | "now" | "people" | "plain";

const viewModeNames: Readonly<Record<ViewMode, string>> = {
  before: t("Changes in this version"),
  now: t("Changes since"),
  people: t("Authors"),
  plain: t("Full text"),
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
  const modes: readonly ViewMode[] = [
    ...(at < 0 || version.fromMs === undefined ? [] : (["before"] as const)),
    ...(at === 0 ? [] : (["now"] as const)),
    ...(at < 0 ? [] : (["people"] as const)),
    "plain",
  ];
  const [chosen, setChosen] = useState<ViewMode>();
  const look = chosen !== undefined && modes.includes(chosen) ? chosen : (modes[0] ?? "plain");
  const moment = formatDateTime(version.toMs, nowMs);
  return (
    <article className="stack-loose" aria-labelledby="version-title">
      <header className="version-head">
        <h3 id="version-title" className="row-title">
          <bdi>{version.name ?? (at === 0 ? t("Now") : moment)}</bdi>
        </h3>
        <p className="text-aside">
          {[bylineText(version, moment), ...acceptanceTexts(version)].join(" · ")}
        </p>
      </header>
      {mayWrite && (
        <VersionActions
          history={history}
          version={version}
          onGone={onGone}
          moment={moment}
          isNow={at === 0}
        />
      )}
      <Choice
        label={t("Show")}
        value={look}
        options={modes.map((value) => ({ value, label: viewModeNames[value] }))}
        onChange={(value) => setChosen(modes.find((each) => each === value))}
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

interface ComparedProps {
  readonly history: NoteHistory;
  readonly look: ViewMode;
  readonly version: string | undefined;
  /** The version to compare with: the previous (undefined if there is none) or the newest. */
  readonly other: string | undefined;
}

function Compared({ history, look, version, other }: ComparedProps) {
  const one = useContent(history, version);
  const beside = useContent(history, look === "before" || look === "now" ? other : undefined);
  const [isConfirmed, setConfirmed] = useState(false);
  const needsConfirmation = !isConfirmed && [one, beside].some(isOversized);
  const shown = useMemo((): readonly Shown<Author | undefined>[] | undefined => {
    if (needsConfirmation || one === "coming" || beside === "coming") return undefined;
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
  }, [needsConfirmation, look, one, beside]);
  if (one === undefined) {
    return <p className="panel-quiet">{t("This version is not on this device any more.")}</p>;
  }
  if (needsConfirmation) {
    return (
      <>
        <p>{t("This text is very large, and may take minutes to show.")}</p>
        <div className="button-row">
          <Button onPress={() => setConfirmed(true)}>{t("Show anyway")}</Button>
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
  typeof version === "object" && isVeryLarge(version.content);

function useContent(
  history: NoteHistory,
  key: string | undefined,
): VersionContent | "coming" | undefined {
  const versions = useObservable(history.versions);
  const [read, setRead] = useState<{ readonly of: string; readonly is?: VersionContent }>();
  useEffect(() => {
    if (key === undefined) return;
    let isCancelled = false;
    const reading = history.read(key).then((content) => {
      if (!isCancelled) setRead({ of: key, ...(content && { is: content }) });
    });
    attempt(reading, t("This version could not be read. Please try again."));
    return () => {
      isCancelled = true;
    };
    // Read again when `versions` changes, because the newest version grows while it is displayed.
  }, [history, key, versions]);
  if (key === undefined) return undefined;
  return read?.of === key ? read.is : "coming";
}

/** The legend of authors. Each colour has a name beside it, so nothing depends on colour alone. */
function People({ written }: { readonly written: NonNullable<VersionContent["written"]> }) {
  const charactersByAuthor = new Map<
    string,
    { readonly author: Author | undefined; count: number }
  >();
  for (const [count, author] of written) {
    const name = author?.name || t("Somebody");
    const known = charactersByAuthor.get(author?.id ?? name);
    if (known === undefined) charactersByAuthor.set(author?.id ?? name, { author, count });
    else known.count += count;
  }
  const all = written.reduce((sum, [count]) => sum + count, 0);
  return (
    <ul className="version-legend" aria-label={t("Contributions by author")}>
      {[...charactersByAuthor]
        .toSorted(([, a], [, b]) => b.count - a.count)
        .map(([key, { author, count }]) => (
          <li key={key}>
            <bdi className={`by ${personClass(author)}`}>{author?.name || t("Somebody")}</bdi>{" "}
            {t("{percent, number} %", { percent: Math.max(1, Math.round((100 * count) / all)) })}
          </li>
        ))}
    </ul>
  );
}

interface VersionActionsProps extends VersionProps {
  readonly isNow: boolean;
  readonly moment: string;
}

function VersionActions({ history, version, isNow, moment, onGone }: VersionActionsProps) {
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
    if (restored.kind === "refused")
      return showNotice(t("This note is locked, or read-only on this device."));
    if (restored.kind === "same") return showNotice(t("The note already matches this version."));
    const failed = t("Undo failed. Please try again.");
    const done = t("Version restored: {version}.", { version: version.name ?? moment });
    const kept = t(
      "Later text by others is kept in {count, plural, one {# suggestion} other {# suggestions}}.",
      { count: restored.suggestionCount },
    );
    showNotice(restored.suggestionCount > 0 ? `${done} ${kept}` : done, {
      label: t("Undo"),
      run: () => attempt(restored.takeBack(), failed),
    });
  };
  const save = async () => {
    const isKept = await history.name(version.key, name ?? "");
    write(undefined);
    if (isNamed) return;
    showNotice(
      isKept ? t("Version saved for everyone.") : t("This note is too large for a named version."),
    );
  };
  const unname = async () => {
    onGone();
    const undo = await history.unname(version.key);
    showNotice(
      t("The version name “{name}” was removed for everyone.", { name: version.name ?? "" }),
      {
        label: t("Undo"),
        run: () => attempt(undo(), t("The name could not be restored. Please try again.")),
      },
    );
  };
  if (name !== undefined) {
    return (
      <Form
        onSubmit={() => {
          if (name.trim() !== "")
            attempt(save(), t("The name could not be saved. Please try again."));
        }}
      >
        <TextField
          label={t("Version name")}
          value={name}
          onChange={setName}
          startsFocused
          maxLength={60}
          hint={t("Named versions are kept for everyone.")}
          after={
            <>
              <Button submits look="primary" isDisabled={name.trim() === ""}>
                {t("Save")}
              </Button>
              <Button look="quiet" onPress={() => write(undefined)}>
                {t("Cancel")}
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
          onPress={() =>
            attempt(restore(), t("The version could not be restored. Please try again."))
          }
        >
          {t("Restore this version")}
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
            {t("Rename")}
          </Button>
          <Button
            look="quiet"
            icon={<BookmarkX aria-hidden />}
            onPress={() => attempt(unname(), t("The name could not be removed. Please try again."))}
          >
            {t("Remove the name")}
          </Button>
        </>
      ) : (
        <Button
          look="quiet"
          startsFocused={hasNamed}
          icon={<Bookmark aria-hidden />}
          onPress={() => write("")}
        >
          {t("Name this version")}
        </Button>
      )}
    </div>
  );
}
