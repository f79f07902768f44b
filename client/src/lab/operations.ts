/**
 * Adapts the operation-based CRDTs to the lab (the sync simulator), with random edits, encodings
 * and display formats. `states.ts` has the state-based counterparts.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { decode, type Reader } from "@skein/shared/bytes/reader.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import type { OpBased, OpId, Stamp } from "@skein/shared/crdt/crdt.ts";
import { Counter, type CounterOperation } from "@skein/shared/crdt/op/counter.ts";
import { List, type ListOperation } from "@skein/shared/crdt/op/list.ts";
import { LwwMap, type SetOperation } from "@skein/shared/crdt/op/lww-map.ts";
import { OrSet, type OrSetOperation } from "@skein/shared/crdt/op/or-set.ts";
import { bytesOfId, idBytes, replicaId } from "@skein/shared/id/id.ts";
import type { EditInput } from "./edit-input.ts";
import type { OperationKind } from "./scenario.ts";
import { inRows, inWords, type Shown } from "./shown-value.ts";

export interface OperationValue {
  readonly shown: Shown;
  /** Encodes an edit without applying it. Returns undefined if there is nothing to do. */
  draft(input: EditInput): Uint8Array<ArrayBuffer> | undefined;
  /** Malformed operations are ignored. */
  apply(stamp: Stamp, bytes: Uint8Array): void;
}

export interface OperationCodec<Op> {
  readonly write: (writer: Writer, op: Op) => void;
  readonly read: (reader: Reader) => Op;
}

export function bytesOf<Op>({ write }: OperationCodec<Op>, op: Op): Uint8Array<ArrayBuffer> {
  const writer = new Writer();
  write(writer, op);
  return writer.finish();
}

const textMax = 1_000;
const observedMax = 10_000;

const writeId = (writer: Writer, { replica, seq, index }: OpId): Writer =>
  writer.raw(bytesOfId(replica)).varint(seq).varint(index);
const readId = (reader: Reader): OpId => ({
  replica: replicaId(reader.raw(idBytes.replica)),
  seq: reader.varint(),
  index: reader.varint(),
});

export const counterCodec: OperationCodec<CounterOperation> = {
  write: (writer, { by }) => writer.u8(by < 0 ? 1 : 0).varint(Math.abs(by)),
  read: (reader) => ({ by: (reader.u8() === 1 ? -1 : 1) * reader.varint() }),
};

export const setCodec: OperationCodec<OrSetOperation> = {
  write: (writer, { kind, element, observed }) =>
    writer
      .u8(kind === "add" ? 1 : 0)
      .text(element)
      .list(observed, writeId),
  read: (reader) => ({
    kind: reader.u8() === 1 ? "add" : "remove",
    element: reader.text(textMax),
    observed: reader.list(observedMax, readId),
  }),
};

export const mapCodec: OperationCodec<SetOperation<string>> = {
  write: (writer, { key, value }) => {
    writer.text(key).u8(value === undefined ? 0 : 1);
    if (value !== undefined) writer.text(value);
  },
  read: (reader) => ({
    key: reader.text(textMax),
    value: reader.u8() === 1 ? reader.text(textMax) : undefined,
  }),
};

const places = ["delete", "left", "right", "first"] as const;

export const listCodec: OperationCodec<ListOperation<string>> = {
  write: (writer, op) => {
    if (op.kind === "delete") return writeId(writer.u8(0), op.target);
    if (op.parent === undefined) writer.u8(places.indexOf("first"));
    else writeId(writer.u8(places.indexOf(op.side)), op.parent);
    return writer.text(op.value);
  },
  read: (reader) => {
    const place = places[reader.u8()] ?? "first";
    if (place === "delete") return { kind: "delete", target: readId(reader) };
    const parent = place === "first" ? undefined : readId(reader);
    const side = place === "left" ? "left" : "right";
    return { kind: "insert", parent, side, value: reader.text(textMax) };
  },
};

export const newOperations: Readonly<Record<OperationKind, () => OperationValue>> = {
  "counter-operations": () =>
    new OperationAdapter(
      new Counter(),
      counterCodec,
      (_, input) => ({ by: input.number ?? (input.isLikely(0.3) ? -1 : 1) }),
      (value) => inWords([String(value)]),
    ),
  "set-operations": () =>
    new OperationAdapter(
      new OrSet(),
      setCodec,
      (set, input) => {
        const old = input.tired(set.value);
        return old === undefined ? set.add(input.word) : set.remove(old);
      },
      (value) => inWords([...value].sort()),
    ),
  "map-operations": () =>
    new OperationAdapter(
      new LwwMap<string>(),
      mapCodec,
      (map, input) => {
        const old = input.tired(map.value.keys());
        const [key, value] = old === undefined ? input.pair : [old, undefined];
        return { key, value };
      },
      (value) => inRows(Array.from(value, (entry) => entry.join(": ")).sort()),
    ),
  "list-operations": () =>
    new OperationAdapter(
      new List<string>(),
      listCodec,
      (list, input) => {
        const { length } = list.value;
        const old = input.tired(list.value.keys());
        return old === undefined
          ? list.insert(input.between(0, length), input.word)
          : list.delete(old);
      },
      inRows,
    ),
};

class OperationAdapter<Op, Value, Type extends OpBased<Op, Value>> implements OperationValue {
  readonly #value: Type;
  readonly #codec: OperationCodec<Op>;
  readonly #draft: (value: Type, input: EditInput) => Op | undefined;
  readonly #show: (value: Value) => Shown;

  constructor(
    value: Type & OpBased<Op, Value>,
    codec: OperationCodec<Op>,
    draft: (value: Type, input: EditInput) => Op | undefined,
    show: (value: Value) => Shown,
  ) {
    this.#value = value;
    this.#codec = codec;
    this.#draft = draft;
    this.#show = show;
  }

  get shown(): Shown {
    return this.#show(this.#value.value);
  }

  draft(input: EditInput): Uint8Array<ArrayBuffer> | undefined {
    const op = this.#draft(this.#value, input);
    if (op === undefined) return undefined;
    return bytesOf(this.#codec, op);
  }

  apply(stamp: Stamp, bytes: Uint8Array): void {
    const op = decode(bytes, this.#codec.read);
    if (!isMalformed(op)) this.#value.apply({ ...stamp, op });
  }
}
