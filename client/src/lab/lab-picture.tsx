/**
 * The connection map of the lab (the sync simulator), with network frames in transit. A click cuts
 * or restores a connection, or selects a device.
 */
import { memo, useEffect, useRef } from "react";
import { Power, Server, Snowflake } from "lucide-react";
import { Avatar } from "../ui/avatar.tsx";
import type { LabRun } from "./lab-run.ts";
import type { DeviceState, LineState } from "./lab-state.ts";
import { isRelay, relayParty } from "./line.ts";
import { useShown } from "./shown.ts";

const size = 340;
const middle = size / 2;
const radius = 126;
/** The radius of the inner circle, used when there are several relays. */
const relaysRadius = 48;
/** Room for the name below each node. */
const nameHeight = 18;

interface Point {
  readonly x: number;
  readonly y: number;
}

export interface LabPictureProps {
  readonly run: LabRun;
  readonly chosen: ReadonlySet<number>;
  /** The name of the highlighted connection, which the network settings apply to. */
  readonly line: string | undefined;
  readonly onChoose: (party: number) => void;
}

export function LabPicture({ run, chosen, line: marked, onChoose }: LabPictureProps) {
  const devices = useShown(run, (state) => state.devices);
  const relays = useShown(run, (state) => state.relays);
  const lines = useShown(run, (state) => state.lines);
  const place = (party: number) => placeOf(party, devices.length, relays.length);
  const relayOf = (party: number) => relays.find((relay) => relay.party === party);
  const nameOf = (party: number) =>
    devices[party]?.name ?? (relays.length === 1 ? "the relay" : `${relayOf(party)?.name}`);
  const toggle = ({ isCut, parties: [one, two] }: LineState) =>
    run.do({ kind: isCut ? "heal" : "cut", of: [one], from: [two] });
  return (
    <section className="lab-picture" aria-label="Connection map">
      <svg viewBox={`0 0 ${size} ${size}`}>
        {lines.map((line) => {
          const [from, to] = line.parties.map(place) as [Point, Point];
          const halfway = between(from, to);
          const ends = { x1: from.x, y1: from.y, x2: to.x, y2: to.y };
          const name = `${nameOf(line.parties[0])} and ${nameOf(line.parties[1])}`;
          return (
            <g
              key={line.name}
              role="switch"
              aria-checked={!line.isCut}
              aria-label={`Line between ${name}`}
              tabIndex={isFocusable(line, chosen, lines.length) ? 0 : -1}
              className={line.isCut ? "lab-line lab-line-cut" : "lab-line"}
              data-marked={line.name === marked || undefined}
              onClick={() => toggle(line)}
              onKeyDown={(event) => {
                if (event.key !== "Enter" && event.key !== " ") return;
                event.preventDefault();
                toggle(line);
              }}
            >
              <line className="lab-line-target" {...ends} />
              {/* Gives a vertical line a non-empty bounding box. */}
              <circle className="lab-line-target" cx={halfway.x} cy={halfway.y} r="1" />
              <line className="lab-line-drawn" {...ends} />
              {line.isCut && <Cross {...halfway} />}
            </g>
          );
        })}
      </svg>
      <Flights run={run} devices={devices.length} relays={relays.length} />
      {relays.map(({ party, name, isOn, isFrozen }) => (
        <button
          key={party}
          type="button"
          className={isOn && !isFrozen ? "graph-node lab-device" : "graph-node lab-device lab-off"}
          style={at(place(party))}
          aria-pressed={chosen.has(party)}
          onClick={() => onChoose(party)}
        >
          <span className="graph-relay">
            {isOn ? (
              isFrozen ? (
                <Snowflake aria-hidden />
              ) : (
                <Server aria-hidden />
              )
            ) : (
              <Power aria-hidden />
            )}
          </span>
          <span className="graph-name">
            <bdi>{name}</bdi>
          </span>
        </button>
      ))}
      {devices.map((device) => (
        <button
          key={device.party}
          type="button"
          className="graph-node lab-device"
          style={at(place(device.party))}
          aria-pressed={chosen.has(device.party)}
          onClick={() => onChoose(device.party)}
        >
          <LabAvatar
            device={device}
            size={devices.length > 10 ? (devices.length > 20 ? 20 : 24) : 32}
          />
          <span className="graph-name">
            <bdi>{device.name}</bdi>
          </span>
        </button>
      ))}
    </section>
  );
}

export const LabAvatar = memo(function LabAvatar({
  device: { party, name, isFrozen, isOn },
  size: avatarSize,
}: {
  readonly device: DeviceState;
  readonly size: 20 | 24 | 32;
}) {
  return (
    <span className={isFrozen || !isOn ? "lab-avatar lab-frozen" : "lab-avatar"}>
      <Avatar id={party.toString(16).padStart(6, "0")} name={name} size={avatarSize} />
      {isOn ? isFrozen && <Snowflake aria-hidden /> : <Power aria-hidden />}
    </span>
  );
});

interface FlightsProps {
  readonly run: LabRun;
  readonly devices: number;
  readonly relays: number;
}

/** Draws the frames in transit on a canvas, because React is too slow for 60 updates a second. */
function Flights({ run, devices, relays }: FlightsProps) {
  const canvas = useRef<HTMLCanvasElement>(null);
  useEffect(() => {
    const still = matchMedia("(prefers-reduced-motion: reduce)");
    let frame = 0;
    const draw = (nowMs: number): void => {
      frame = requestAnimationFrame(draw);
      run.turn(nowMs);
      if (canvas.current !== null) {
        const isStill = still.matches && run.isPlaying.get();
        drawFlights(canvas.current, isStill ? undefined : run, devices, relays);
      }
    };
    frame = requestAnimationFrame(draw);
    return () => cancelAnimationFrame(frame);
  }, [run, devices, relays]);
  return <canvas ref={canvas} className="lab-flights" aria-hidden="true" />;
}

function drawFlights(
  canvas: HTMLCanvasElement,
  run: LabRun | undefined,
  devices: number,
  relays: number,
): void {
  const scale = devicePixelRatio;
  if (canvas.width !== size * scale) canvas.width = canvas.height = size * scale;
  const context = canvas.getContext("2d");
  if (context === null) return;
  context.setTransform(scale, 0, 0, scale, 0, 0);
  context.clearRect(0, 0, size, size);
  const world = run?.world;
  if (world === undefined) return;
  const { color, outlineColor } = getComputedStyle(canvas);
  const [changes, others] = [new Path2D(), new Path2D()];
  for (const { flights } of world.lines) {
    for (const { from, to, sentAtMs, arrivesAtMs, hasChanges } of flights) {
      const [begin, end] = [placeOf(from, devices, relays), placeOf(to, devices, relays)];
      const part = Math.min(1, (world.nowMs - sentAtMs) / Math.max(1, arrivesAtMs - sentAtMs));
      const x = begin.x + (end.x - begin.x) * part;
      const y = begin.y + (end.y - begin.y) * part;
      const [path, dot] = hasChanges ? [changes, 4] : [others, 1.8];
      path.moveTo(x + dot, y);
      path.arc(x, y, dot, 0, 2 * Math.PI);
    }
  }
  context.fillStyle = outlineColor;
  context.fill(others);
  context.fillStyle = color;
  context.fill(changes);
}

const Cross = ({ x, y }: Point) => (
  <path className="lab-cross" d={`M${x - 5} ${y - 5}l10 10m0-10l-10 10`} />
);

/** Places devices clockwise from the top, with relays in the middle. */
function placeOf(party: number, devices: number, relays: number): Point {
  // An odd number of devices extends less far down than up.
  const lowest = radius * Math.cos(devices % 2 === 0 ? 0 : Math.PI / devices);
  const y = middle + (radius - lowest) / 2 - nameHeight / 2;
  // Each of several relays sits opposite the middle of its group of devices.
  const turns = isRelay(party)
    ? (relayParty - party + 0.5) / relays - 0.5 / devices
    : party / devices;
  const far = isRelay(party) ? (relays === 1 ? 0 : relaysRadius) : radius;
  const angle = 2 * Math.PI * turns;
  return { x: middle + far * Math.sin(angle), y: y - far * Math.cos(angle) };
}

const at = ({ x, y }: Point) => ({ left: `${(x / size) * 100}%`, top: `${(y / size) * 100}%` });

const between = (one: Point, two: Point): Point => ({
  x: (one.x + two.x) / 2,
  y: (one.y + two.y) / 2,
});

/** Whether a connection is focusable. With many connections, only those of the selection are. */
const isFocusable = ({ parties }: LineState, chosen: ReadonlySet<number>, count: number): boolean =>
  count <= 16 || parties.some((party) => chosen.has(party));
