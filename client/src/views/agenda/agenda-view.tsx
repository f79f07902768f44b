/** The page of events and due tasks from all of the user's spaces, as a list or a month. */
import { type ReactNode, useCallback, useMemo, useState } from "react";
import { CalendarDays, Download, MoreHorizontal, Plus, Upload } from "lucide-react";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { ownZone } from "../../model/events/event-time.ts";
import { readableDay } from "../../model/text/date-text.ts";
import { Cell } from "../../platform/observable.ts";
import type { Space } from "../../engine/space.ts";
import { agendaAudiences } from "../../runtime/events/agenda-api.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { Button } from "../../ui/button.tsx";
import { later, Meanwhile } from "../../ui/later.tsx";
import { Menu } from "../../ui/menu.tsx";
import { useLate, useMaybeObservable, useNow, useObservable } from "../../ui/observable.ts";
import { isoDay } from "../../ui/time-text.ts";
import { useOpen } from "../../ui/use-open.ts";
import { SpaceContext, useAppNavigation, useSpace } from "../common/app-context.ts";
import { useInboxSpaces } from "../common/use-inbox.ts";
import { SpaceFilter } from "../unread/space-filter.tsx";
import { type AgendaSource, agendaSources, upcomingDays } from "./agenda-rows.ts";
import { DayList } from "./day-list.tsx";
import { MonthGrid } from "./month-grid.tsx";
import { AddDialog } from "./add-dialog.tsx";
import { ImportDialog } from "./import-dialog.tsx";
import "../tasks/tasks-view.css";
import "./agenda.css";

const ExportDialog = later(async () => (await import("./export-dialog.tsx")).ExportDialog);

/** Kept here, so that Back from an event returns to the same day and filter. */
const position = new Cell<{ readonly day?: string; readonly space?: SpaceTag | undefined }>({});
const none: readonly AgendaSource[] = [];
const leaveOpen = (): void => {};
const stateMessages = {
  reading: t("Checking notes for events…"),
  syncing: t("Some notes are still syncing, so events may be missing."),
  failed: t("Some notes could not be read. Open this page again to retry."),
  current: "",
} as const;

function useSources(
  spaces: readonly Space[],
  only: Space | undefined,
): readonly AgendaSource[] | undefined {
  const audiences = useObservable(
    useMemo(() => agendaAudiences(only ? [only] : spaces), [spaces, only]),
  );
  const opening = useOpen(
    useCallback(() => agendaSources(audiences), [audiences]),
    leaveOpen,
  );
  const sources = useMaybeObservable(opening.kind === "open" ? opening.value : undefined);
  if (opening.kind === "failed") throw opening.error;
  return sources;
}

export function AgendaView({ list }: { readonly list: "agenda" | "month" }): ReactNode {
  const [current, { app, go }, spaces] = [useSpace(), useAppNavigation(), useInboxSpaces()];
  const today = isoDay(useNow(60_000));
  const { day = today, space: chosen } = useObservable(position);
  const only = spaces.find(({ tag }) => tag === chosen);
  const sources = useSources(spaces, only);
  const isLate = useLate();
  const mayAdd = !useObservable(app.isRevoked);
  const [dialog, setDialog] = useState<"add" | "import" | "export">();

  const state = sources
    ? (sources.find((one) => one.state !== "current")?.state ?? "current")
    : "reading";
  const shown = {
    sources: sources ?? none,
    zone: ownZone(),
    today,
    isComplete: state === "current",
  };
  const close = (): void => setDialog(undefined);
  const transfers = [
    {
      id: "import",
      label: t("Import calendar"),
      icon: <Upload aria-hidden />,
      onAction: () => setDialog("import"),
    },
    {
      id: "export",
      label: t("Export calendar"),
      icon: <Download aria-hidden />,
      onAction: () => setDialog("export"),
    },
  ].filter(({ id }) => mayAdd || id === "export");
  return (
    <>
      <header className="bar">
        <CalendarDays className="bar-icon" aria-hidden />
        <h1 className="bar-title">{t("Agenda")}</h1>
        <div className="tasks-filter">
          {(["agenda", "month"] as const).map((view) => (
            <BareButton
              key={view}
              aria-pressed={view === list}
              onPress={() =>
                go({ kind: "space", space: current.tag, list: view }, { replace: true })
              }
            >
              {view === "month" ? t("Month") : t("Upcoming")}
            </BareButton>
          ))}
        </div>
      </header>
      <div className="tasks agenda" data-state={state}>
        <SpaceFilter
          chosen={only?.tag}
          onChoose={(space) => position.set({ ...position.get(), space })}
        />
        <div className="tasks-actions">
          {mayAdd && (
            <Button icon={<Plus aria-hidden />} onPress={() => setDialog("add")}>
              {t("New event")}
            </Button>
          )}
          <Menu label={t("Import or export")} placement="bottom end" groups={[transfers]}>
            <BareButton className="icon-button" aria-label={t("Import or export")}>
              <MoreHorizontal aria-hidden />
            </BareButton>
          </Menu>
        </div>
        <output className="text-caption">{isLate && stateMessages[state]}</output>
        {list === "month" ? (
          <MonthGrid
            {...shown}
            chosen={day}
            onChoose={(next) => position.set({ ...position.get(), day: next })}
          />
        ) : (
          <Upcoming {...shown} />
        )}
      </div>
      <SpaceContext value={only ?? current}>
        <Meanwhile>
          {mayAdd && dialog === "add" && (
            <AddDialog day={list === "month" ? day : undefined} onClose={close} />
          )}
          {mayAdd && dialog === "import" && <ImportDialog onClose={close} />}
          {dialog === "export" && <ExportDialog sources={shown.sources} onClose={close} />}
        </Meanwhile>
      </SpaceContext>
    </>
  );
}

interface UpcomingProps {
  readonly sources: readonly AgendaSource[];
  readonly zone: string;
  readonly today: string;
  readonly isComplete: boolean;
}

function Upcoming({ sources, zone, today, isComplete }: UpcomingProps): ReactNode {
  const [pages, setPages] = useState(1);
  const days = useMemo(
    () => upcomingDays(sources, today, pages, zone),
    [sources, today, pages, zone],
  );
  const busy = days.filter(([, rows]) => rows.length > 0);
  return (
    <>
      {busy.map(([day, rows]) => (
        <DayList key={day} day={day} today={today} rows={rows} />
      ))}
      {busy.length === 0 && isComplete && (
        <p className="panel-quiet">{t("No events or due tasks.")}</p>
      )}
      <div className="tasks-actions">
        <Button look="quiet" onPress={() => setPages(pages + 1)}>
          {t("Show days after {date}", { date: readableDay(days.at(-1)?.[0] ?? today) })}
        </Button>
      </div>
    </>
  );
}
