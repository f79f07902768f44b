/**
 * The live network map. It shows the relay and devices, a line for each connection, and a pulse
 * when changes are sent. Each device also has a text description for screen readers.
 */
import { useEffect, useState } from "react";
import { Server } from "lucide-react";
import { t } from "../../language/t.ts";
import { useSpace } from "../common/app-context.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { useObservable } from "../../ui/observable.ts";
import {
  connectionGraph,
  expectedConnections,
  type GraphDevice,
  type GraphLine,
  nameOfDevice,
  type Point,
} from "./connection-graph.ts";
import { disambiguatedName } from "../../engine/api/members.ts";
import "../../ui/graph.css";
import "./connection-picture.css";

export function ConnectionPicture() {
  const space = useSpace();
  const members = useObservable(space.members);
  const connections = useObservable(space.network.connections);
  const { devicesOnline } = useObservable(space.sync);
  useEffect(() => space.network.watchConnections(), [space]);
  const { width, height, nameWidth, relay, devices, lines } = connectionGraph(
    members,
    connections.length > 0 ? connections : expectedConnections(members),
  );
  const others = devicesOnline - devices.filter(({ isThis }) => !isThis).length;
  return (
    <section className="panel-section" aria-label={t("Network map")}>
      <h3 className="panel-heading">{t("Network map")}</h3>
      <div className="net" dir="ltr" style={{ width, height }}>
        <svg className="net-lines" viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
          {lines.map((line) => (
            <Line key={line.id} {...line} />
          ))}
        </svg>
        <div className="graph-node" style={at(relay)} aria-hidden="true">
          <span className="graph-relay">
            <Server />
          </span>
          <span className="graph-name">{t("Relay")}</span>
        </div>
        <ul>
          {devices.map((device) => (
            <Device key={device.replica} nameWidth={nameWidth} {...device} />
          ))}
        </ul>
      </div>
      {others > 0 && (
        <p className="panel-quiet">
          {t("… and {others, plural, one {# other} other {# others}}", { others })}
        </p>
      )}
      <p className="net-legend" aria-hidden="true">
        <span>
          <i className="net-sample-this" /> {t("This device")}
        </span>
        <span>
          <Sample way="direct" /> {t("Direct")}
        </span>
        <span>
          <Sample way="relay" /> {t("Via relay")}
        </span>
      </p>
    </section>
  );
}

const classOf = { direct: "net-direct", relay: "net-by-relay" } as const;

const at = ({ x, y }: Point) => ({ left: x, top: y });

function Device({ nameWidth, ...device }: GraphDevice & { readonly nameWidth: number }) {
  const { member, presence, isThis, number, words } = device;
  const { id, name, isMe } = member;
  const whole = nameOfDevice(member, (number ?? 1) - 1);
  return (
    <li
      className={isThis ? "graph-node graph-this" : "graph-node"}
      style={{ ...at(device), width: nameWidth }}
    >
      <Avatar id={id} name={name} size={32} presence={presence} />
      <span className="graph-name" title={whole} aria-hidden="true">
        <bdi>{isMe ? t("You") : disambiguatedName(member)}</bdi>
        {number !== undefined && <span>{number}</span>}
      </span>
      <span className="visually-hidden">
        {whole}
        {isThis && `, ${t("this device")}`}: {words}
      </span>
    </li>
  );
}

function Line({ way, from, to, passed }: Omit<GraphLine, "id">) {
  // Do not pulse for changes from before the map opened, or when a reconnection resets the counter.
  const [before] = useState(passed);
  const ends = { x1: from.x, y1: from.y, x2: to.x, y2: to.y };
  return (
    <>
      <line className={classOf[way]} {...ends} />
      {passed > 0 && passed !== before && <line key={passed} className="net-pulse" {...ends} />}
    </>
  );
}

function Sample({ way }: Pick<GraphLine, "way">) {
  return (
    <svg className="net-sample" viewBox="0 0 24 8">
      <line className={classOf[way]} x1="2" y1="4" x2="22" y2="4" />
    </svg>
  );
}
