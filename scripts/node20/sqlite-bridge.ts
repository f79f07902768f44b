/**
 * The other end of sqlite.ts. As a worker thread it forwards calls while the caller's thread is
 * blocked. As that thread's child process it executes them.
 */
import { fork } from "node:child_process";
import type { DatabaseSync } from "node:sqlite";
import { isMainThread, type MessagePort, workerData } from "node:worker_threads";

export interface Bridge {
  readonly node: string;
  readonly port: MessagePort;
  readonly replied: Int32Array;
}

export interface Call {
  readonly id: number;
  /** Of the statement `sql` if there is one, else of the database. */
  readonly member: string;
  readonly args: unknown[];
  readonly sql: string | undefined;
}

export interface Reply {
  readonly value?: unknown;
  readonly error?: { readonly message: string; readonly errcode?: number };
}

const databases = new Map<number, DatabaseSync>();

if (isMainThread) serve();
else forward(workerData as Bridge);

function forward({ node, port, replied }: Bridge): void {
  const child = fork(new URL(import.meta.url), {
    execPath: node,
    serialization: "advanced",
    stdio: "ignore",
  });
  let isWaiting = false;
  const reply = (message: Reply): void => {
    if (!isWaiting) return;
    isWaiting = false;
    port.postMessage(message);
    Atomics.store(replied, 0, 1);
    Atomics.notify(replied, 0);
  };
  const fail = (): void => reply({ error: { message: "The SQLite helper process has exited" } });
  child.on("message", reply).on("error", fail).on("exit", fail);
  port.on("message", (call: Call) => {
    isWaiting = true;
    child.send(call);
  });
}

function serve(): void {
  // The parent may still be saving after a signal to the process group. This process ends with it.
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => {});
  process.on("message", (call: Call) => {
    try {
      process.send?.({ value: execute(call) });
    } catch (error) {
      const { message, errcode } = error as NonNullable<Reply["error"]>;
      process.send?.({ error: { message, errcode } });
    }
  });
}

function execute({ id, member, args, sql }: Call): unknown {
  if (member === "open") {
    const sqlite = process.getBuiltinModule("node:sqlite");
    return void databases.set(id, new sqlite.DatabaseSync(...(args as [string, object])));
  }
  const database = databases.get(id);
  if (database === undefined) throw new Error("database is not open");
  if (member === "close") databases.delete(id);
  const target = sql === undefined ? database : database.prepare(sql);
  const value: unknown = Reflect.get(target, member);
  return typeof value === "function" ? Reflect.apply(value, target, args) : value;
}
