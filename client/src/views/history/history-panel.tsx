/** The side panel that lists a note's versions, with authors and times, to view or restore. */
import { useCallback, useState } from "react";
import { Bookmark, ChevronLeft } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { useSpace } from "../common/app-context.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { BareButton } from "../../ui/bare-button.tsx";
import { Button } from "../../ui/button.tsx";
import { formatNames } from "../../language/formatting.ts";
import { useNow, useObservable } from "../../ui/observable.ts";
import { formatDay, sameDay } from "../../ui/time-text.ts";
import { useOpen } from "../../ui/use-open.ts";
import { VersionView } from "./version-view.tsx";
import { acceptanceTexts, authorsText, versionTimeText } from "./version-text.ts";
import type { NoteHistory, NoteVersion } from "../../runtime/history/api.ts";
import { PanelHead } from "../common/panel-head.tsx";
import "./history-panel.css";

export interface HistoryPanelProps {
  readonly note: DocumentId;
}

const close = (history: NoteHistory) => history.close();

export function HistoryPanel({ note }: HistoryPanelProps) {
  const space = useSpace();
  const open = useCallback(() => space.history.open(note), [space, note]);
  const history = useOpen(open, close);
  return (
    <>
      <PanelHead title={t("History")} />
      <div className="panel-body">
        {history.kind === "failed" && (
          <p className="panel-quiet">
            {t("The history could not be loaded. Close it and try again.")}
          </p>
        )}
        {history.kind === "open" && <Versions history={history.value} />}
      </div>
    </>
  );
}

interface VersionsProps {
  readonly history: NoteHistory;
}

function Versions({ history }: VersionsProps) {
  const versions = useObservable(history.versions);
  const named = useObservable(history.named);
  const [shown, setShown] = useState<string>();
  /** The version whose row gets the focus when the user returns to the list. */
  const [focusKey, setLeft] = useState<string>();
  const version = [...versions, ...named].find(({ key }) => key === shown);
  if (version !== undefined) {
    return (
      <>
        <div>
          {" "}
          <Button
            look="quiet"
            size="small"
            startsFocused
            icon={<ChevronLeft aria-hidden />}
            onPress={() => {
              setLeft(shown);
              setShown(undefined);
            }}
          >
            {t("All versions")}
          </Button>
        </div>
        <VersionView
          key={version.key}
          history={history}
          version={version}
          onGone={() => {
            // This version's row is gone, so focus another one.
            setLeft([...named, ...versions].find(({ key }) => key !== shown)?.key);
            setShown(undefined);
          }}
        />
      </>
    );
  }
  if (versions.length === 0) {
    return <p className="panel-quiet">{t("This note has no versions yet.")}</p>;
  }
  return (
    <>
      {named.length > 0 && (
        <section className="panel-section" aria-labelledby="named-versions">
          <h3 id="named-versions" className="panel-heading">
            {t("Named versions")}
          </h3>
          <List versions={named} left={focusKey} onShow={setShown} />
        </section>
      )}
      <Days versions={versions} left={focusKey} onShow={setShown} />
      <p className="panel-quiet">
        {t(
          "This device keeps every version from the last day, and fewer older ones. Named versions are kept for everyone.",
        )}
      </p>
    </>
  );
}

interface ListProps {
  readonly versions: readonly NoteVersion[];
  readonly left: string | undefined;
  readonly onShow: (key: string) => void;
}

function Days({ versions, ...rest }: ListProps) {
  const nowMs = useNow(60_000);
  const days: NoteVersion[][] = [];
  for (const version of versions) {
    const last = days.at(-1);
    if (last?.[0] !== undefined && sameDay(last[0].toMs, version.toMs)) last.push(version);
    else days.push([version]);
  }
  return days.map((day) => (
    <section key={day[0]?.key} className="panel-section" aria-label={dayOf(day, nowMs)}>
      <h3 className="panel-heading">{dayOf(day, nowMs)}</h3>
      <List versions={day} {...rest} />
    </section>
  ));
}

const dayOf = ([first]: readonly NoteVersion[], nowMs: number): string =>
  first === undefined ? "" : formatDay(first.toMs, nowMs);

function List({ versions, left: focusKey, onShow }: ListProps) {
  const nowMs = useNow(60_000);
  return (
    <ul className="row-list">
      {versions.map((version) => {
        const { key, people, name, isNew } = version;
        return (
          <li key={key}>
            <BareButton
              className="version-row"
              // oxlint-disable-next-line jsx-a11y/no-autofocus -- refocuses the opened row
              autoFocus={key === focusKey}
              onPress={() => onShow(key)}
            >
              {name === undefined ? (
                <span className="version-people">
                  {people.slice(0, 3).map((each) => (
                    <Avatar key={each.id ?? each.name} id={each.id} name={each.name} size={24} />
                  ))}
                </span>
              ) : (
                <Bookmark className="version-sign" aria-hidden />
              )}
              <span className="row-text">
                <bdi className="row-title">
                  {name ?? formatNames(people.map((each) => each.name || t("Somebody")))}
                </bdi>
                <span className="text-aside">
                  {name === undefined
                    ? versionTimeText(version, nowMs)
                    : t("{time}, named by {names}", {
                        time: versionTimeText(version, nowMs),
                        names: authorsText(people),
                      })}
                </span>
                {[...new Set(acceptanceTexts(version))].map((text) => (
                  <span key={text} className="text-aside">
                    {text}
                  </span>
                ))}
              </span>
              {isNew && <span className="version-new">{t("New to you")}</span>}
            </BareButton>
          </li>
        );
      })}
    </ul>
  );
}
