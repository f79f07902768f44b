/**
 * Announcement channels, in which only owners may post (docs/protocol/moderation.md). Owners record
 * each step as a setting. The catalog (the list of channels) is open to every editor, so owners
 * also repeat the channel's name, topic and other fields in that setting, which overrides the
 * catalog.
 */
import { fromHex, toHex } from "../bytes/bytes.ts";
import { isMalformed, Malformed } from "../bytes/malformed.ts";
import { decode, type Reader } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import type { VersionVector } from "../clock/version-vector.ts";
import { compareStamps, type OpId, type RawOperation, type Stamp } from "../crdt/crdt.ts";
import { type DocumentId, prefixOf } from "../id/id.ts";
import { catalogTextBytesMax } from "../catalog/catalog-view.ts";
import {
  type ChannelField,
  channelFieldNames,
  type ChannelFields,
  isChannelField,
} from "../catalog/channel-fields.ts";
import { encodeSetting, understandSetting } from "../space/setting.ts";

const keyPrefix = "announce/";
const steps = ["open", "restrict", "cut"] as const;
const baselineStep = 3;
const changeStep = 4;
const prefixBytes = 8;
/** The number that fits in one setting's value. Further logs go into further operations. */
const logsPerOperationMax = 1_000;

export type AnnouncementStep = (typeof steps)[number];

/** Sequence numbers, keyed by the id prefix of each log's signer. */
type Positions = Map<string, number>;

/** A time during which a channel was announcement-only. */
export interface Restriction {
  /** Posts up to here predate the restriction. Undefined until an owner's device has synced. */
  cut?: Positions;
  /** Posts after here were written after the channel reopened. Undefined while restricted. */
  end?: Positions;
  /** Fields that override the catalog. The baseline, their initial copy, has Lamport time 0. */
  fields?: Map<ChannelField, { readonly value: string; readonly lamport: number }>;
  hasBaseline?: true;
}

/** Encodes a step as one entry's operations. `applied` says how far each signer's log was read. */
export function encodeAnnouncement(
  channel: DocumentId,
  step: AnnouncementStep,
  applied: VersionVector,
): RawOperation[] {
  const logs = step === "restrict" ? [] : [...applied];
  const operations: RawOperation[] = [];
  do {
    const value = new Writer()
      .u8(steps.indexOf(step))
      .list(logs.splice(0, logsPerOperationMax), (to, [log, seq]) =>
        to.raw(fromHex(prefixOf(log))).varint(seq),
      )
      .finish();
    operations.push(encodeSetting({ key: keyPrefix + channel, value }));
  } while (logs.length > 0);
  return operations;
}

/** @param origin "baseline" for the first copy, or a repeated catalog edit's Lamport time. */
export function encodeChannelFields(
  channel: DocumentId,
  fields: ChannelFields,
  origin: "baseline" | "new" | number,
): RawOperation {
  const writer = new Writer().u8(origin === "baseline" ? baselineStep : changeStep);
  if (origin !== "baseline") writer.varint(origin === "new" ? 0 : origin);
  writer.list(Object.entries(fields), (to, [name, value]) => to.text(name).text(value));
  return encodeSetting({ key: keyPrefix + channel, value: writer.finish() });
}

type Change =
  | { readonly step: AnnouncementStep; readonly logs: readonly (readonly [string, number])[] }
  | {
      readonly step: "fields";
      readonly lamport: number;
      readonly fields: readonly (readonly [string, string])[];
    };

function readChange(reader: Reader, ownLamport: number): Change {
  const number = reader.u8();
  if (number === baselineStep || number === changeStep) {
    const lamport = number === baselineStep ? 0 : Math.min(reader.varint() || Infinity, ownLamport);
    const fields = reader.list(
      channelFieldNames.length,
      (from) => [from.text(catalogTextBytesMax), from.text(catalogTextBytesMax)] as const,
    );
    return { step: "fields", lamport, fields };
  }
  const step = steps[number];
  if (step === undefined) throw new Malformed("unknown announcement step", "version");
  const logs = reader.list(
    logsPerOperationMax,
    (from) => [toHex(from.raw(prefixBytes)), from.varint()] as const,
  );
  return { step, logs };
}

function addFields(
  restriction: Restriction,
  { lamport, fields }: Change & { step: "fields" },
): void {
  if (lamport === 0) restriction.hasBaseline = true;
  restriction.fields ??= new Map();
  for (const [name, value] of fields) {
    if (isChannelField(name) && lamport > (restriction.fields.get(name)?.lamport ?? -1))
      restriction.fields.set(name, { value, lamport });
  }
}

/** Each channel's restrictions, oldest first, from the settings that owners wrote, in any order. */
export function restrictionsIn(
  operations: readonly (Stamp & RawOperation)[],
): ReadonlyMap<string, readonly Restriction[]> {
  const channels = new Map<string, Restriction[]>();
  for (const operation of operations.toSorted(compareStamps)) {
    const setting = understandSetting(operation);
    if (setting.kind !== "known" || !setting.op.key.startsWith(keyPrefix)) continue;
    const change = decode(setting.op.value ?? new Uint8Array(0), (reader) =>
      readChange(reader, operation.lamport),
    );
    if (isMalformed(change)) continue;
    const channel = setting.op.key.slice(keyPrefix.length);
    const all = channels.get(channel) ?? [];
    const last = all.at(-1);
    if (change.step === "fields") {
      if (last !== undefined) addFields(last, change);
    } else if (change.step === "restrict") {
      if (last === undefined || last.end !== undefined) channels.set(channel, [...all, {}]);
    } else if (last !== undefined) {
      const positions = (last[change.step === "cut" ? "cut" : "end"] ??= new Map<string, number>());
      for (const [log, seq] of change.logs)
        positions.set(log, Math.max(seq, positions.get(log) ?? 0));
    }
  }
  return channels;
}

/** Whether only an owner could post at this position of a signer's log. */
export const isRestricted = (all: readonly Restriction[], { replica, seq }: OpId): boolean =>
  all.some(
    ({ cut, end }) =>
      cut !== undefined &&
      seq > (cut.get(prefixOf(replica)) ?? 0) &&
      (end === undefined || seq <= (end.get(prefixOf(replica)) ?? 0)),
  );
