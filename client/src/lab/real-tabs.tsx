/** "Open 4 tabs" in the lab (the sync demo): runs the real app in tabs and compares them. */
import { useEffect, useState } from "react";
import { Button } from "../ui/button.tsx";
import { useObservable } from "../ui/observable.ts";
import { Shape } from "../ui/shape.tsx";
import { StateHash } from "./lab-texts.tsx";
import { crewTabs, type CrewState, type CrewTab, TabCrew } from "./tab-crew.ts";

const size = { width: 460, height: 560 };

export function RealTabs() {
  const [crew] = useState(
    () =>
      new TabCrew({
        dice: {
          bytes: (length) => crypto.getRandomValues(new Uint8Array(length)),
          fraction: Math.random,
        },
        now: () => performance.now(),
        open: openWindow,
      }),
  );
  useEffect(() => () => crew.close(), [crew]);
  const state = useObservable(crew.state);
  const { tabs, opened, deeds, isWorking } = state;
  return (
    <section className="stack" aria-label="Real tabs">
      <p className="lab-hint">
        Opens the real app in {crewTabs} tabs, using a separate test device and space. The tabs
        write for 30 seconds while some reload, the device goes offline and the leader tab closes.
      </p>
      {opened > 0 && (
        <output className="lab-verdict" data-equal={areEqual(state)}>
          <Shape of={areEqual(state) ? "equal" : "syncing"} />
          {verdictLabel(state)}
        </output>
      )}
      {opened > 0 && opened < crewTabs && (
        <p className="lab-hint">
          The browser has opened {opened} of {crewTabs}. Allow pop-ups for this page to see all of
          them.
        </p>
      )}
      {tabs.length > 0 && (
        <ul className="lab-texts">
          {tabs.map((tab) => (
            <li key={tab.tab} className="lab-card">
              <header className="lab-card-head">
                <span className="truncated lab-card-name">Tab {tab.tab}</span>
                <StateHash hash={tab.hash.slice(0, 6)} />
              </header>
              <p className="text-caption">{tab.text || "Nothing is written yet."}</p>
              <p className="text-caption">{tabLabel(tab)}</p>
            </li>
          ))}
        </ul>
      )}
      {deeds.length > 0 && (
        <ol className="lab-deeds" reversed>
          {deeds.map((deed, at) => (
            <li key={`${deeds.length - at} ${deed}`}>{deed}</li>
          ))}
        </ol>
      )}
      <div className="button-row">
        <Button size="small" isDisabled={isWorking} onPress={() => crew.begin()}>
          Open {crewTabs} tabs
        </Button>
        {opened > 0 && (
          <Button size="small" onPress={() => crew.end()}>
            Close them
          </Button>
        )}
      </div>
    </section>
  );
}

function openWindow(address: string, name: string): boolean {
  const at = Number(name.at(-1)) - 1;
  const left = (at % 2) * size.width;
  const top = Math.floor(at / 2) * size.height;
  const features = `popup,width=${size.width},height=${size.height},left=${left},top=${top}`;
  return open(address, name, features) !== null;
}

const areEqual = ({ tabs }: CrewState): boolean =>
  tabs.length > 1 && new Set(tabs.map(({ hash }) => hash)).size === 1;

function verdictLabel(state: CrewState): string {
  const { tabs, isWorking, closed } = state;
  if (tabs.length < 2) return "The tabs are opening.";
  const since = closed === undefined ? "" : ` Leader tab ${closed} was closed.`;
  if (areEqual(state)) return `All ${tabs.length} tabs show the same.${since}`;
  const states = new Set(tabs.map(({ hash }) => hash)).size;
  return `${tabs.length} tabs show ${states} different states${isWorking ? "" : ", and writing has stopped"}.${since}`;
}

function tabLabel({ leads, isOffline, isSilent }: CrewTab): string {
  const words = [isSilent && "loading or closed", leads && "leads", isOffline && "offline"];
  return words.filter((word) => word !== false).join(", ") || "follows";
}
