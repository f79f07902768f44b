/** Converts an update with interned client ids to a standard Yjs update (section 4.4). */
import * as Y from "yjs";
import { check, ProtocolError, type Reader, varint } from "./bytes.ts";

const Info = { origin: 0x80, rightOrigin: 0x40, key: 0x20, content: 0x1f };
const Content = {
  collected: 0,
  deleted: 1,
  binary: 3,
  string: 4,
  embed: 5,
  mark: 6,
  type: 7,
  values: 8,
};
const NAMED_TYPES = [3, 5];

function skipContent(input: Reader, kind: number): void {
  if (kind === Content.collected || kind === Content.deleted) {
    input.varint();
  } else if (kind === Content.binary || kind === Content.string || kind === Content.embed) {
    input.bytes();
  } else if (kind === Content.mark) {
    input.text();
    input.text();
  } else if (kind === Content.type) {
    if (NAMED_TYPES.includes(input.varint())) input.text();
  } else if (kind === Content.values) {
    input.list(() => {
      const cursor = { arr: input.rest, pos: 0 };
      new Y.UpdateDecoderV1(cursor).readAny();
      input.take(cursor.pos);
    });
  } else {
    throw new ProtocolError(`Forbidden content kind ${kind}`);
  }
}

/** `input` starts at the table of client ids. */
export function expandUpdate(input: Reader, writer: number): Buffer {
  const clients = [writer, ...input.list(() => Number(input.take(8).readBigUInt64BE()))];
  const output: Buffer[] = [];
  let uncopied = input.rest;

  function expandClient(): number {
    output.push(uncopied.subarray(0, uncopied.length - input.rest.length));
    const client = clients[input.varint()];
    check(client !== undefined, "Unknown client index");
    output.push(varint(client));
    uncopied = input.rest;
    return client;
  }

  function expandId(): void {
    expandClient();
    input.varint();
  }

  function expandStruct(): void {
    const info = input.u8();
    if (info & Info.origin) expandId();
    if (info & Info.rightOrigin) expandId();
    if (info !== Content.collected && !(info & (Info.origin | Info.rightOrigin))) {
      if (input.u8() === 1) input.text();
      else expandId();
      if (info & Info.key) input.text();
    }
    skipContent(input, info & Info.content);
  }

  input.list(() => {
    const count = input.varint();
    check(expandClient() === writer, "Structs of another client");
    input.varint(); // First clock
    for (let index = 0; index < count; index++) expandStruct();
  });
  input.list(() => {
    expandClient();
    input.list(() => [input.varint(), input.varint()]); // Deleted ranges
  });
  input.end();
  return Buffer.concat([...output, uncopied]);
}
