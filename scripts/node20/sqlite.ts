/**
 * Stands in for `node:sqlite` in the packaged client. Older Node versions run the real module in a
 * Node 24 child process, so files and file locks are the same and nothing has to be compiled.
 */
import { resolve } from "node:path";
import { MessageChannel, receiveMessageOnPort, Worker } from "node:worker_threads";
import { findNode, isSupported } from "../launch.mjs";
import type { Bridge, Call, Reply } from "./sqlite-bridge.ts";

let send: ((call: Call) => unknown) | undefined;

function connect(): (call: Call) => unknown {
  const { port1, port2: port } = new MessageChannel();
  const replied = new Int32Array(new SharedArrayBuffer(4));
  const workerData: Bridge = { node: findNode(), port, replied };
  const script = new URL("./sqlite-bridge.ts", import.meta.url);
  new Worker(script, {
    workerData,
    transferList: [port],
    execArgv: [],
    env: { ...process.env, NODE_OPTIONS: "" },
  }).unref();
  return (call) => {
    Atomics.store(replied, 0, 0);
    port1.postMessage(call);
    // The notification for the previous call may arrive late.
    while (Atomics.load(replied, 0) === 0) Atomics.wait(replied, 0, 0);
    const { value, error } = (receiveMessageOnPort(port1) as { message: Reply }).message;
    if (error !== undefined) throw Object.assign(new Error(error.message), error);
    return value;
  };
}

/** The part of `DatabaseSync` that a peer folder uses. */
class RemoteDatabase {
  static #count = 0;
  readonly #id = RemoteDatabase.#count++;
  isOpen = true;

  constructor(path: string, options: object = {}) {
    this.#call("open", [path === ":memory:" ? path : resolve(path), options]);
  }

  get isTransaction(): unknown {
    return this.#call("isTransaction", []);
  }

  exec(sql: string): void {
    this.#call("exec", [sql]);
  }

  prepare(sql: string): object {
    const method =
      (name: string) =>
      (...args: unknown[]) =>
        this.#call(name, args, sql);
    return { get: method("get"), all: method("all"), run: method("run") };
  }

  close(): void {
    this.#call("close", []);
    this.isOpen = false;
  }

  #call(member: string, args: unknown[], sql?: string): unknown {
    return (send ??= connect())({ id: this.#id, member, args, sql });
  }
}

/** @public scripts/package/compile.ts points imports here. */
export const DatabaseSync = isSupported(process.version)
  ? process.getBuiltinModule("node:sqlite").DatabaseSync
  : RemoteDatabase;
