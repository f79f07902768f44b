/**
 * The way to PostgreSQL for all who keep something there: statements that are prepared once on each
 * connection, transactions, a deadline on everything, and a circuit breaker, so that a database that
 * is down or frozen costs a relay no more than a moment. What fails here fails as `StoreUnavailable`.
 *
 * Behind a pooler such as PgBouncer, each transaction may run on a different server connection.
 * There, statements are not prepared and every transaction carries its own settings.
 */
import { DatabaseError, Pool, type PoolClient } from "pg";
import { Gauge, type Metric } from "prom-client";
import type { Clock } from "@skein/shared/env.ts";
import { CircuitBreaker, CircuitOpen } from "../limits/circuit-breaker.ts";
import { BytesClient, isPooled } from "./postgres-client.ts";
import { StoreUnavailable } from "./store.ts";

/** SQL with `$1`, `$2` …, whose types it says itself (`$1::uuid`). `Row`: the columns, in order. */
export interface Statement<Row extends readonly unknown[]> {
  readonly name: string;
  readonly text: string;
  /** There for the type alone. */
  readonly row?: Row;
}

export type Value = string | number | boolean | Uint8Array | null;

let statements = 0;

export const statement = <Row extends readonly unknown[] = []>(text: string): Statement<Row> => ({
  name: `skein_${statements++}`,
  text,
});

export interface DatabaseOptions {
  readonly url: string;
  readonly clock: Clock;
  /** From asking to the answer, waiting for a connection aside, which may take as long again. */
  readonly deadlineMs?: number;
  /** Connections beside the one of the group commit. */
  readonly connectionsMax?: number;
  /** Shown in `pg_stat_activity`. */
  readonly name?: string;
}

/** The group commit waits for nobody's reads. */
export type Lane = "commits" | "others";

const deadlineMsStandard = 5_000;
/** A relay that says nothing for so long between two statements of a transaction. */
const frozenAfterMs = 1_000;
const connectionsMaxStandard = 4;
/** In a row: a connection that is cut is nothing; three of them are a database that is down. */
const failuresMax = 3;
const pauseMs = 1_000;
const idleMs = 60_000;
/** Relays that wrote into the same rows at the same time; who comes second finds them there. */
const attemptsMax = 5;

export class Database {
  readonly #pools: Readonly<Record<Lane, Pool>>;
  readonly #deadlineMs: number;
  readonly #breaker: CircuitBreaker;
  /** For the operator. */
  readonly metrics: readonly Metric[];

  constructor({ url, clock, deadlineMs, connectionsMax, name = "skein" }: DatabaseOptions) {
    this.#deadlineMs = deadlineMs ?? deadlineMsStandard;
    const breaker = new CircuitBreaker({ clock, failuresMax, pauseMs, isFailure: isOutage });
    this.#breaker = breaker;
    this.metrics = [breakerGauge(breaker)];
    const pool = (max: number) => newPool(url, name, max, this.#deadlineMs);
    this.#pools = { commits: pool(1), others: pool(connectionsMax ?? connectionsMaxStandard) };
  }

  /** One statement, committed when it is answered. */
  query<Row extends readonly unknown[]>(
    sql: Statement<Row>,
    ...values: readonly Value[]
  ): Promise<Row[]> {
    const work = (session: Session): Promise<Row[]> => session.query(sql, ...values);
    return this.#again("others", (client) =>
      pooledSettings.has(client) ? inOneRoundTrip(client, work) : work(new Session(client)),
    );
  }

  /**
   * What `work` asks for takes effect together, and is on the disk when this resolves. `work` is done
   * again where another relay came first, so it changes nothing but the database.
   */
  transact<T>(work: (session: Session) => Promise<T>, lane: Lane = "others"): Promise<T> {
    return this.#again(lane, (client) =>
      inTransaction(client, async (session) => {
        const value = await work(session);
        await session.commit();
        return value;
      }),
    );
  }

  /**
   * The same, but the commit goes out with what `work` asks for before it first waits: no lock outlasts
   * a relay that dies or freezes.
   */
  transactAtOnce<T>(work: (session: Session) => Promise<T>, lane: Lane = "others"): Promise<T> {
    return this.#again(lane, (client) => inOneRoundTrip(client, work));
  }

  /** Resolves if it answers and, as far as it knows or with `write` is seen, takes writes. */
  async ping(write: boolean): Promise<void> {
    const [[isStandby] = [true]] = await this.query(write ? tryWriting : askRole);
    if (isStandby) throw new StoreUnavailable("failed", "the database is a standby");
  }

  /** Waits for what was asked before. */
  async close(): Promise<void> {
    await Promise.all(Object.values(this.#pools).map((pool) => pool.end()));
  }

  async #again<T>(lane: Lane, work: (client: PoolClient) => Promise<T>): Promise<T> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.#with(lane, work);
      } catch (error) {
        if (attempt === attemptsMax || !isConflict(error)) throw error;
      }
    }
  }

  async #with<T>(lane: Lane, work: (client: PoolClient) => Promise<T>): Promise<T> {
    try {
      return await this.#breaker.run(async () => {
        const client = await this.#pools[lane].connect().catch((error: unknown) => {
          throw error instanceof StoreUnavailable ? error : failed(error);
        });
        let error: unknown;
        try {
          return await withDeadline(client, this.#deadlineMs, () => work(client));
        } catch (thrown) {
          error = thrown;
          throw thrown;
        } finally {
          client.release(isOutage(error));
        }
      });
    } catch (error) {
      if (!(error instanceof CircuitOpen)) throw error;
      throw new StoreUnavailable("failed", `the database is out of reach: ${error.message}`);
    }
  }
}

const breakerGauge = (breaker: CircuitBreaker): Metric =>
  new Gauge({
    name: "skein_database_breaker_open",
    help: "1 while the database circuit breaker is open.",
    registers: [],
    collect() {
      this.set(Number(!breaker.isClosed));
    },
  });

const askRole = statement<readonly [isStandby: boolean]>(`SELECT pg_is_in_recovery() FROM version`);
const tryWriting = statement<readonly [isStandby: boolean]>(`
  INSERT INTO store_state (name, value) VALUES ('write probe', '')
  ON CONFLICT (name) DO UPDATE SET value = '' RETURNING false`);

/** The statements of one transaction, which reach the database in the order they were given. */
export class Session {
  readonly #client: PoolClient;
  readonly #sent: Promise<unknown>[] = [];
  /** The first error: what follows it in a transaction only says that there was one. */
  failure: StoreUnavailable | undefined;
  #isCorked = false;

  constructor(client: PoolClient) {
    this.#client = client;
  }

  async query<Row extends readonly unknown[]>(
    { name, text }: Statement<Row>,
    ...values: readonly Value[]
  ): Promise<Row[]> {
    this.#cork();
    const mode = pooledSettings.has(this.#client) ? { queryMode: "extended" } : { name };
    const config = { ...mode, text, values: [...values], rowMode: "array" } as const;
    return (await this.#answerOf(this.#client.query<Row & unknown[]>(config))).rows;
  }

  /** Nobody waits for its answer but the commit, which fails if this does. */
  send(sql: Statement<readonly unknown[]>, ...values: readonly Value[]): void {
    this.#later(this.query(sql, ...values));
  }

  begin(): void {
    this.#cork();
    const begin = `BEGIN ISOLATION LEVEL READ COMMITTED;${pooledSettings.get(this.#client) ?? ""}`;
    this.#later(this.#answerOf(this.#client.query(begin)));
  }

  async commit(): Promise<void> {
    this.#cork();
    const committed = this.#answerOf(this.#client.query("COMMIT"));
    this.#later(committed);
    await Promise.all(this.#sent);
    const { command } = await committed;
    if (command !== "COMMIT") throw failed(new Error(`COMMIT was answered with ${command}`));
  }

  /** Where it fails the connection is broken, and not used again. */
  async rollBack(): Promise<void> {
    // A pooler hands the server connection on after a COMMIT, so nothing may be queued behind one.
    await Promise.allSettled(this.#sent);
    await this.#client.query("ROLLBACK").catch(() => {});
  }

  /** What is asked for together travels together: one write here, and one waking up there. */
  #cork(): void {
    if (this.#isCorked) return;
    const { stream } = this.#client.connection;
    this.#isCorked = true;
    stream.cork();
    process.nextTick(() => {
      this.#isCorked = false;
      stream.uncork();
    });
  }

  #later(sent: Promise<unknown>): void {
    // Heard of in `commit`, or not at all when something else has failed.
    sent.catch(() => {});
    this.#sent.push(sent);
  }

  async #answerOf<T>(answer: Promise<T>): Promise<T> {
    try {
      return await answer;
    } catch (error) {
      this.failure ??= failed(error);
      throw this.failure;
    }
  }
}

/** @param work commits. */
async function inTransaction<T>(
  client: PoolClient,
  work: (session: Session) => Promise<T>,
): Promise<T> {
  const session = new Session(client);
  session.begin();
  try {
    return await work(session);
  } catch (error) {
    await session.rollBack();
    throw session.failure ?? error;
  }
}

const inOneRoundTrip = <T>(
  client: PoolClient,
  work: (session: Session) => Promise<T>,
): Promise<T> =>
  inTransaction(client, async (session) => {
    const [value] = await Promise.all([work(session), session.commit()]);
    return value;
  });

/** By then its connection is cut: the database takes back what was not committed. */
async function withDeadline<T>(
  client: Pick<PoolClient, "connection">,
  deadlineMs: number,
  work: () => Promise<T>,
  hint = "",
): Promise<T> {
  let isLate = false;
  const timer = setTimeout(() => {
    isLate = true;
    client.connection.stream.destroy();
  }, deadlineMs);
  try {
    return await work();
  } catch (error) {
    throw isLate ? failed(new Error(`no answer within ${deadlineMs} ms${hint}`)) : error;
  } finally {
    clearTimeout(timer);
  }
}

function newPool(url: string, name: string, max: number, deadlineMs: number): Pool {
  const pool = new Pool({
    connectionString: url,
    max,
    Client: BytesClient,
    pipeline: true,
    keepAlive: true,
    application_name: name,
    connectionTimeoutMillis: deadlineMs,
    idleTimeoutMillis: idleMs,
    // It is waited for, though the types do not say so; and for ever, whatever the time for connecting.
    onConnect: (client) =>
      withDeadline(
        client as BytesClient,
        deadlineMs,
        () => configure(client as BytesClient, deadlineMs),
        fullPoolHint,
      ) as unknown as undefined,
  });
  // Whoever uses a connection hears that it broke from its own call; nobody else needs to.
  pool.on("error", () => {});
  pool.on("connect", (client) => client.on("error", () => {}));
  return pool;
}

/** For connections to a pooler: the settings that begin each transaction. */
const pooledSettings = new WeakMap<object, string>();

async function configure(client: BytesClient, deadlineMs: number): Promise<void> {
  const settings = sessionSettings(deadlineMs);
  if (await isPooled(client)) pooledSettings.set(client, settings.replaceAll("SET ", "SET LOCAL "));
  else await client.query(`${settings}; SET plan_cache_mode = force_generic_plan`);
}

/** A pooler without a free server connection accepts the login and queues the first statement. */
const fullPoolHint =
  ` after login. If this is PgBouncer, its pool may be full: in session mode, each relay needs ` +
  `${connectionsMaxStandard + 1} server connections`;

/**
 * Our statements are few and find their rows by keys: planned once, and never by reading whole tables.
 * A relay that freezes in the middle of a transaction loses it soon: its people are at other relays by then,
 * which wait for its rows.
 */
const sessionSettings = (deadlineMs: number): string =>
  `SET search_path = skein;
   SET synchronous_commit = on;
   SET enable_seqscan = off;
   SET enable_hashjoin = off;
   SET enable_mergejoin = off;
   SET jit = off;
   SET statement_timeout = ${deadlineMs};
   SET idle_in_transaction_session_timeout = ${Math.min(frozenAfterMs, Math.ceil(0.8 * deadlineMs))}`;

const failed = (error: unknown): StoreUnavailable => {
  const words = error instanceof Error ? error.message : String(error);
  return new StoreUnavailable("failed", `the database: ${words}`, { cause: error });
};

/** SQLSTATE, where the database itself has answered. */
const codeOf = (error: unknown): string | undefined =>
  error instanceof StoreUnavailable && error.cause instanceof DatabaseError
    ? error.cause.code
    : undefined;

/** Unique violation, serialization failure, deadlock. */
const isConflict = (error: unknown): boolean =>
  ["23505", "40001", "40P01"].includes(codeOf(error) ?? "");

/** Data, constraints, conflicts, SQL: these classes speak of a statement, not of the server. */
const aboutStatements = ["22", "23", "25", "40", "42"];

/** Whether the database was at fault, and not what it was asked. */
export function isOutage(error: unknown): boolean {
  if (!(error instanceof StoreUnavailable)) return false;
  const code = codeOf(error);
  return code === undefined || code === readOnly || !aboutStatements.includes(code.slice(0, 2));
}

/** A standby answers so, and a server whose disk is full may be set to. */
const readOnly = "25006";
