/** Shows each device of the lab (the sync simulator): its content, presence and log positions. */
import { Fragment, memo, useState } from "react";
import { counted } from "../language/formatting.ts";
import { TextField } from "../ui/field.tsx";
import { LabAvatar } from "./lab-picture.tsx";
import type { LabRun } from "./lab-run.ts";
import type { DeviceState, ReplicaState, ShownLine, ShownUnit } from "./lab-state.ts";
import { useShown } from "./shown.ts";
import { Form } from "../ui/form.tsx";

export function LabTexts({ run }: { readonly run: LabRun }) {
  const devices = useShown(run, (state) => state.devices);
  return (
    <ul className="lab-texts">
      {devices.map((device, at) => (
        <Card key={device.party} run={run} device={device} at={at} />
      ))}
    </ul>
  );
}

interface CardProps {
  readonly run: LabRun;
  readonly device: DeviceState;
  readonly at: number;
}

const Card = memo(function Card({ run, device, at }: CardProps) {
  const replica = useShown(run, ({ replicas }) => replicas[at]);
  if (replica === undefined) return null;
  return (
    <li className="lab-card">
      <header className="lab-card-head">
        <LabAvatar device={device} size={24} />
        <bdi className="truncated lab-card-name">{device.name}</bdi>
        <StateHash hash={replica.hash} />
      </header>
      <div className="lab-text">
        <div>
          {replica.lines.map((line) => (
            <Line key={line.key} line={line} />
          ))}
        </div>
      </div>
      <p className="text-caption">{statusLabel(device, replica)}</p>
      <WriteHere run={run} device={device} />
    </li>
  );
});

const Line = memo(function Line({ line: { by, depth, units } }: { readonly line: ShownLine }) {
  return (
    <p className={`lab-text-line lab-depth-${Math.min(depth, 3)}`}>
      {by !== undefined && <span className="lab-by">{by} </span>}
      {runsOf(units).map(({ text, isBold, isCommon }, at) => {
        const words = isBold ? <strong>{text}</strong> : text;
        return <Fragment key={at}>{isCommon ? words : <mark>{words}</mark>} </Fragment>;
      })}
    </p>
  );
});

/** Joins adjacent words of the same style, because sixteen devices show a thousand words. */
function runsOf(units: readonly ShownUnit[]): readonly ShownUnit[] {
  const runs: ShownUnit[] = [];
  for (const unit of units) {
    const last = runs.at(-1);
    const isLike = last?.isBold === unit.isBold && last.isCommon === unit.isCommon;
    if (isLike) runs[runs.length - 1] = { ...unit, text: `${last.text} ${unit.text}` };
    else runs.push(unit);
  }
  return runs;
}

/** Equal states have the same hash and colour. */
export function StateHash({ hash }: { readonly hash: string }) {
  return (
    <code
      className={`lab-hash hue-${Number.parseInt(hash.slice(0, 4), 16) % 12}`}
      title="State hash"
    >
      {hash}
    </code>
  );
}

function statusLabel(
  { isFrozen, isOn, aheadMs }: DeviceState,
  { lacks, waiting }: ReplicaState,
): string {
  const parts = [
    !isOn && "switched off",
    isOn && isFrozen && "frozen",
    aheadMs !== 0 && "with a wrong clock",
    waiting > 0 && `${counted(waiting, "change")} only here`,
    lacks > 0 && `${lacks} missing`,
  ].filter((part) => part !== false);
  return parts.join(", ") || "has everything";
}

const WriteHere = memo(function WriteHere({
  run,
  device: { party, name },
}: {
  readonly run: LabRun;
  readonly device: DeviceState;
}) {
  const [text, setText] = useState("");
  return (
    <Form
      onSubmit={() => {
        if (text.trim() === "") return;
        run.do({ kind: "write", of: party, text: text.trim() });
        setText("");
      }}
    >
      <TextField
        label={`Write as ${name}`}
        hidesLabel
        value={text}
        onChange={setText}
        placeholder={hintOf(run)}
        maxLength={100}
      />
    </Form>
  );
});

function hintOf({ world }: LabRun): string {
  switch (world?.scenario.document) {
    case "counter":
    case "counter-operations":
    case "upwards":
    case "maximum":
      return "A number";
    case "map":
    case "map-operations":
      return "name: value";
    case "plan":
      return "old > new";
    default:
      return "Write here";
  }
}

/** A presence matrix: each row shows which devices one device considers online. */
export function LabBeliefs({ run }: { readonly run: LabRun }) {
  const devices = useShown(run, (state) => state.devices);
  const replicas = useShown(run, (state) => state.replicas);
  return (
    <div className="lab-vectors">
      <table>
        <caption className="visually-hidden">Presence as seen by each device</caption>
        <thead>
          <tr>
            <th scope="col">sees</th>
            {devices.map(({ party, name }) => (
              <th key={party} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {devices.map(({ party, name }, row) => (
            <tr key={party}>
              <th scope="row">{name}</th>
              {replicas[row]?.believesIn?.map((isHere, at) => (
                <td key={at} className={isHere ? undefined : "lab-behind"}>
                  {isHere ? "here" : "gone"}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** A matrix of devices by logs. A cell is filled if the device has all of that log. */
export function LabVectors({ run }: { readonly run: LabRun }) {
  const devices = useShown(run, (state) => state.devices);
  const logs = useShown(run, (state) => state.logs);
  const replicas = useShown(run, (state) => state.replicas);
  return (
    <div className="lab-vectors">
      <table>
        <caption className="visually-hidden">Changes each device has from each log</caption>
        <thead>
          <tr>
            <th scope="col">has from</th>
            {logs.map(({ name }, at) => (
              <th key={at} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {devices.map(({ party, name }, row) => (
            <tr key={party}>
              <th scope="row">{name}</th>
              {replicas[row]?.has.map((count, at) => (
                <td key={at} className={count < (logs[at]?.most ?? 0) ? "lab-behind" : undefined}>
                  {count}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
