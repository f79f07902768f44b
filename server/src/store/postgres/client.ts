/**
 * A `pg` client that returns binary values. `pg` decodes every result value as text, which would
 * force bytes to travel as hexadecimal at twice the size. This client parses data rows from the
 * stream itself, and passes all other messages to `pg`'s parser.
 */
import { EventEmitter } from "node:events";
import { Client, type ClientConfig } from "pg";
import { parse } from "pg-protocol";
import { tlsConfig } from "./tls.ts";
import { parserOf } from "./values.ts";

/** An internal method of `pg`'s connection that its types omit. */
interface Listening {
  attachListeners(stream: EventEmitter): void;
}

export class BytesClient extends Client {
  constructor(config?: ClientConfig) {
    const bytes = { binary: true, types: { getTypeParser: parserOf } };
    super({ ...config, ...tlsConfig(config?.connectionString), ...bytes } as ClientConfig);
    const connection = this.connection as unknown as EventEmitter & Listening;
    connection.attachListeners = (stream) => listen(connection, stream);
  }
}

/** A pooler announces a process id that is not the server's. */
export async function isPooled(client: BytesClient): Promise<boolean> {
  const { rows } = await client.query<{ pid: string }>("SELECT pg_backend_pid() AS pid");
  return !("processID" in client && client.processID === Number(rows[0]?.pid));
}

/** A message header: one type byte, and a 32-bit length that excludes that byte. */
const headBytes = 5;
const dataRow = 0x44;

function listen(connection: EventEmitter, stream: EventEmitter): void {
  const others = new EventEmitter();
  // `parse` only listens to events, so an emitter can stand in for a stream.
  void parse(others as unknown as NodeJS.ReadableStream, (message) => {
    connection.emit(message.name === "error" ? "errorMessage" : message.name, message);
  });
  let parts: Buffer[] = [];
  let length = 0;
  let wanted = headBytes;
  stream.on("data", (part: Buffer) => {
    parts.push(part);
    length += part.length;
    if (length < wanted) return;
    const all = parts.length === 1 ? part : Buffer.concat(parts, length);
    let at = 0;
    for (;;) {
      const isHead = length - at < headBytes;
      wanted = isHead ? headBytes : 1 + all.readUInt32BE(at + 1);
      if (length - at < wanted) break;
      if (all[at] === dataRow) {
        const fields = fieldsOf(all.subarray(at + headBytes, at + wanted));
        connection.emit("dataRow", { name: "dataRow", length: wanted - 1, fields });
      } else others.emit("data", all.subarray(at, at + wanted));
      at += wanted;
    }
    parts = at === length ? [] : [all.subarray(at)];
    length -= at;
  });
}

/** Copies the row, so that retaining one value does not retain the whole network buffer. */
function fieldsOf(message: Buffer): (Uint8Array | null)[] {
  const row = new Uint8Array(message);
  const view = new DataView(row.buffer);
  const fields: (Uint8Array | null)[] = [];
  let at = 2;
  for (let left = view.getInt16(0); left > 0; left--) {
    const length = view.getInt32(at);
    at += 4;
    fields.push(length < 0 ? null : row.subarray(at, at + length));
    at += Math.max(0, length);
  }
  return fields;
}
