/** The controls of the lab (the sync simulator): time, devices, network and initial scenario. */
import {
  Copy,
  Download,
  History,
  Link,
  Pause,
  Play,
  Power,
  RotateCcw,
  Save,
  Scissors,
  Snowflake,
  StepForward,
} from "lucide-react";
import { saveBlob } from "../views/files/save-blob.ts";
import { Button, IconButton } from "../ui/button.tsx";
import { copyText } from "../ui/clipboard.ts";
import { Choice, Switch } from "../ui/field.tsx";
import { formatNames } from "../language/formatting.ts";
import { showNotice } from "../ui/notices.tsx";
import { useObservable } from "../ui/observable.ts";
import type { LabRun } from "./lab-run.ts";
import type { LineState, PartyState } from "./lab-state.ts";
import type { Network } from "./line.ts";
import {
  type DocumentKind,
  documentKinds,
  pathOfScenario,
  replicasMax,
  type Scenario,
} from "./scenario.ts";
import { useShown } from "./shown.ts";

const speeds = [0.1, 0.25, 1, 4, 20, 240];
const hourMs = 3_600_000;
const yearHours = 8_766;
const clocks = [
  { value: "0", label: "is correct" },
  { value: "-1", label: "is an hour behind" },
  { value: "24", label: "is a day ahead" },
  { value: String(10 * yearHours), label: "is ten years ahead" },
  { value: String(-10 * yearHours), label: "is ten years behind" },
];

export function LabTime({
  run,
  onRestart,
}: {
  readonly run: LabRun;
  readonly onRestart: () => void;
}) {
  const isPlaying = useObservable(run.isPlaying);
  const speed = useObservable(run.speed);
  return (
    <div className="lab-time">
      <IconButton
        label={isPlaying ? "Pause" : "Resume"}
        onPress={() => run.isPlaying.set(!isPlaying)}
      >
        {isPlaying ? <Pause aria-hidden /> : <Play aria-hidden />}
      </IconButton>
      <IconButton label="Step to the next frame" onPress={() => run.step()}>
        <StepForward aria-hidden />
      </IconButton>
      <IconButton label="Restart" onPress={onRestart}>
        <RotateCcw aria-hidden />
      </IconButton>
      <Clock run={run} />
      <Choice
        label="Speed"
        value={String(speed)}
        options={speeds.map((each) => ({ value: String(each), label: `${each} ×` }))}
        onChange={(value) => run.speed.set(Number(value))}
      />
    </div>
  );
}

const Clock = ({ run }: { readonly run: LabRun }) => (
  <output className="lab-clock">{formatClock(useShown(run, ({ atMs }) => atMs))}</output>
);

interface ChosenProps {
  readonly run: LabRun;
  readonly chosen: ReadonlySet<number>;
}

/** The devices and relays selected in the connection map. */
function useChosen({ run, chosen }: ChosenProps): readonly PartyState[] {
  const devices = useShown(run, (state) => state.devices);
  const relays = useShown(run, (state) => state.relays);
  return [...devices, ...relays].filter(({ party }) => chosen.has(party));
}

export function LabChosen({ run, chosen }: ChosenProps) {
  const parties = useChosen({ run, chosen });
  const devices = useShown(run, (state) => state.devices);
  const lines = useShown(run, (state) => state.lines);
  const of = parties.map(({ party }) => party);
  const [only] = parties;
  if (only === undefined) {
    return (
      <p className="lab-hint">
        Large dots are changes in transit; small dots are sync metadata. Click a line to cut or
        restore it. Click devices or relays to select them.
      </p>
    );
  }
  const around = lines.filter(({ parties: [one, two] }) => chosen.has(one) !== chosen.has(two));
  const isApart = around.every(({ isCut }) => isCut);
  const isFrozen = parties.every((party) => party.isFrozen);
  const isOff = parties.every((party) => !party.isOn);
  const device = parties.length === 1 ? devices[only.party] : undefined;
  return (
    <div className="lab-chosen">
      <p className="lab-hint">{formatNames(parties.map(({ name }) => name))}</p>
      {around.length > 0 && (
        <Button
          size="small"
          icon={<Scissors aria-hidden />}
          onPress={() => run.do({ kind: isApart ? "heal" : "cut", of })}
        >
          {isApart ? "Reconnect" : "Disconnect"}
        </Button>
      )}
      {!isOff && (
        <Button
          size="small"
          icon={<Snowflake aria-hidden />}
          onPress={() => run.do({ kind: isFrozen ? "wake" : "freeze", of })}
        >
          {isFrozen ? "Wake" : "Freeze"}
        </Button>
      )}
      <Button
        size="small"
        icon={<Power aria-hidden />}
        onPress={() => run.do({ kind: isOff ? "start" : "stop", of })}
      >
        {isOff ? "Switch on" : "Pull the plug"}
      </Button>
      <Button
        size="small"
        icon={<Save aria-hidden />}
        onPress={() => run.do({ kind: "backup", of })}
      >
        Back up
      </Button>
      {parties.some(({ hasBackup }) => hasBackup) && (
        <Button
          size="small"
          icon={<History aria-hidden />}
          onPress={() => run.do({ kind: "restore", of })}
        >
          Restore the backup
        </Button>
      )}
      {device !== undefined && devices.length < replicasMax && (
        <Button
          size="small"
          icon={<Copy aria-hidden />}
          onPress={() => run.do({ kind: "copy", of: device.party })}
        >
          Copy its profile
        </Button>
      )}
      {device !== undefined && (
        <Choice
          label="Its clock"
          value={String(device.aheadMs / hourMs)}
          options={clocks}
          onChange={(hours) => run.do({ kind: "clock", of, aheadHours: Number(hours) })}
        />
      )}
    </div>
  );
}

interface LabNetworkProps extends ChosenProps {
  /** The name of the one connection to change, if any. */
  readonly line: string | undefined;
  readonly onLine: (line: string | undefined) => void;
}

/** Network settings, applied at once to all connections, the selection's, or one of those. */
export function LabNetwork({ run, chosen, line, onLine }: LabNetworkProps) {
  const parties = useChosen({ run, chosen });
  const lines = useShown(run, (state) => state.lines);
  const general = useShown(run, (state) => state.network);
  const writes = useShown(run, (state) => state.writes);
  const nameOf = useNames(run);
  const around = lines.filter(({ parties: ends }) => ends.some((end) => chosen.has(end)));
  const only = around.find(({ name }) => name === line);
  const network = (only ?? around[0])?.network ?? general;
  const of = only
    ? { of: [only.parties[0]], from: [only.parties[1]] }
    : parties.length > 0 && { of: parties.map(({ party }) => party) };
  const change = (part: Partial<Network>) =>
    run.do({ kind: "network", network: { ...network, ...part }, ...of });
  return (
    <section className="lab-settings" aria-label="Network and activity">
      <p className="lab-hint">
        {parties.length === 0
          ? "These settings apply to the whole network. Select a device to change only its connections."
          : only === undefined
            ? `The network around ${formatNames(parties.map(({ name }) => name))}.`
            : `The network between ${nameOf(only)} only.`}
      </p>
      {around.length > 1 && (
        <Choice
          label="Apply to"
          value={only?.name ?? ""}
          options={[
            { value: "", label: `all ${around.length} of them` },
            ...around.map((each) => ({ value: each.name, label: nameOf(each) })),
          ]}
          onChange={(name) => onLine(name === "" ? undefined : name)}
        />
      )}
      <Slide
        label="Latency"
        unit="ms"
        value={network.latencyMs}
        most={2_000}
        step={20}
        onChange={(latencyMs) => change({ latencyMs })}
      />
      <Slide
        label="Jitter"
        unit="ms"
        value={network.jitterMs}
        most={2_000}
        step={20}
        onChange={(jitterMs) => change({ jitterMs })}
      />
      <Slide
        label="Packet loss"
        unit="%"
        value={network.lossPercent}
        most={50}
        step={1}
        onChange={(lossPercent) => change({ lossPercent })}
      />
      <Slide
        label="Changes sent twice"
        unit="%"
        value={network.twicePercent}
        most={100}
        step={5}
        onChange={(twicePercent) => change({ twicePercent })}
      />
      <Slide
        label="Edits"
        unit="a minute"
        value={writes}
        most={6_000}
        step={20}
        onChange={(writes) => run.do({ kind: "pace", writes })}
      />
      <p className="lab-hint">
        Jitter adds a random delay to each frame. Lost packets are retransmitted, which delays
        everything behind them. Duplicates simulate a device resending a change that was not
        acknowledged.
      </p>
    </section>
  );
}

/** Returns a function that names both ends of a connection. */
function useNames(run: LabRun): (line: LineState) => string {
  const devices = useShown(run, (state) => state.devices);
  const relays = useShown(run, (state) => state.relays);
  const names = new Map([...devices, ...relays].map(({ party, name }) => [party, name] as const));
  return ({ parties }) => formatNames(parties.map((party) => names.get(party) ?? ""));
}

const kindLabels: Readonly<Record<DocumentKind, string>> = {
  note: "a note (Yjs)",
  rich: "a note with bold text",
  recorded: "a note, from a recorded editing trace",
  plan: "a note that merges by words",
  channel: "a channel",
  catalog: "the list of notes (Automerge)",
  "counter-operations": "a counter (operation-based)",
  counter: "a counter (state-based)",
  "set-operations": "a set (operation-based)",
  set: "a set (state-based)",
  "map-operations": "a map (operation-based)",
  map: "a map (state-based)",
  "list-operations": "a list (operation-based)",
  list: "a list (state-based)",
  upwards: "a grow-only counter",
  maximum: "a max register",
  growing: "a grow-only set",
  latest: "a last-writer-wins register",
  "at-once": "a multi-value register",
  tallies: "a map of counters",
};

/** Scenario settings. Any change restarts the simulation. */
export function LabBeginning({
  scenario,
  onBegin,
}: {
  readonly scenario: Scenario;
  readonly onBegin: (scenario: Scenario) => void;
}) {
  const begin = (part: Partial<Scenario>) => onBegin({ ...scenario, steps: [], ...part });
  return (
    <section className="lab-settings" aria-label="Simulation settings">
      <Choice
        label="Devices"
        value={String(scenario.replicas)}
        options={Array.from({ length: replicasMax - 1 }, (_, at) => String(at + 2)).map(
          (value) => ({ value, label: value }),
        )}
        onChange={(value) => begin({ replicas: Number(value) })}
      />
      <Choice
        label="Connected"
        value={scenario.topology}
        options={[
          { value: "relay", label: "through one relay" },
          { value: "relays", label: "through three relays" },
          { value: "mesh", label: "in a full mesh" },
          { value: "ring", label: "in a ring" },
        ]}
        onChange={(topology) => begin({ topology })}
      />
      <Choice
        label="Data type"
        value={scenario.document}
        options={documentKinds.map((value) => ({ value, label: kindLabels[value] }))}
        onChange={(document) => begin({ document })}
      />
      <Switch isOn={scenario.isTalkative} onChange={(isTalkative) => begin({ isTalkative })}>
        Simulate presence
      </Switch>
      <Button size="small" onPress={() => begin({ seed: (scenario.seed + 1) % 0xffff_ffff })}>
        New random seed (now {scenario.seed})
      </Button>
    </section>
  );
}

export function CopyScenario({ run }: { readonly run: LabRun }) {
  const copy = async (): Promise<void> => {
    const { scenario } = run;
    if (scenario === undefined) return;
    const link = new URL(`#${pathOfScenario(scenario)}`, location.href).href;
    const isCopied = await copyText(link);
    showNotice(
      isCopied ? "Link copied. It replays this run." : "The browser blocked clipboard access.",
    );
  };
  return (
    <Button size="small" icon={<Link aria-hidden />} onPress={() => void copy()}>
      Copy replay link
    </Button>
  );
}

/** Downloads the trace of all frames as JSON Lines. */
export function SaveTrace({ run }: { readonly run: LabRun }) {
  const save = (): void => {
    const { world, scenario } = run;
    if (world === undefined || scenario === undefined) return;
    const names = world.replicas.map(({ name }) => name);
    const text = world.ground.trace.lines({ scenario, names });
    saveBlob(new Blob([text], { type: "application/x-ndjson" }), "skein-lab.jsonl");
  };
  return (
    <Button size="small" icon={<Download aria-hidden />} onPress={save}>
      Save the trace
    </Button>
  );
}

function Slide({
  label,
  unit,
  value,
  most,
  step,
  onChange,
}: {
  readonly label: string;
  readonly unit: string;
  readonly value: number;
  readonly most: number;
  readonly step: number;
  readonly onChange: (value: number) => void;
}) {
  return (
    <label className="lab-slide">
      <span>{label}</span>
      <span className="lab-slide-value">
        {value} {unit}
      </span>
      <input
        type="range"
        min={0}
        max={most}
        step={step}
        value={value}
        onChange={(event) => onChange(event.target.valueAsNumber)}
      />
    </label>
  );
}

function formatClock(ms: number): string {
  const seconds = Math.floor(ms / 1_000);
  const part = (value: number) => String(value).padStart(2, "0");
  const [hours, minutes] = [Math.floor(seconds / 3_600), Math.floor(seconds / 60) % 60];
  const words = `${part(minutes)}:${part(seconds % 60)}`;
  return hours > 0 ? `${hours}:${words}` : `${words}.${Math.floor((ms % 1_000) / 100)}`;
}
