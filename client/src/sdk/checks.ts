/** Checks the arguments of every public method, for callers without a type checker. */
import { nameFault } from "@skein/shared/space/name.ts";
import { SkeinError } from "./errors.ts";
import { checkPage } from "./page-link.ts";
import type { FullBrowserSkein, FullBrowserSpace } from "./types.ts";
import type { DeviceTools, SpaceTools } from "./tool-types.ts";

/** Returns the value to use, or throws. */
export type Rule = (value: unknown, name: string) => unknown;
/** In the order of the arguments. */
export type Rules = Readonly<Record<string, Rule>>;
/** These are checked in tools/index.ts. */
type LazyMethod = keyof DeviceTools<unknown> | keyof SpaceTools;
export type Signatures<Api> = Readonly<
  Record<Exclude<keyof Api, "id" | "name" | LazyMethod>, Rules>
>;

export const rule =
  (expected: string, test: (value: unknown) => boolean): Rule =>
  (value, name) => {
    if (test(value)) return value;
    throw new SkeinError("invalid-input", `\`${name}\` must be ${expected}.`);
  };

export const optional =
  (required: Rule): Rule =>
  (value, name) =>
    value === undefined || value === null ? undefined : required(value, name);

export const oneOf = (...values: string[]): Rule =>
  rule(`one of: ${values.join(", ")}`, (value) => isString(value) && values.includes(value));

export const options = (fields: Rules): Rule =>
  optional((value, name) => {
    const given = object(value, name) as Record<string, unknown>;
    const known = Object.entries(fields).map(([key, check]): [string, unknown] => [
      key,
      optional(check)(given[key], key),
    ]);
    return { ...given, ...Object.fromEntries(known) };
  });

export const isString = (value: unknown): value is string => typeof value === "string";
export const object = rule(
  "an object",
  (value) => typeof value === "object" && value !== null && !Array.isArray(value),
);
export const text = rule("a string", isString);
export const label = rule(
  "text of 1 to 256 bytes",
  (value) => isString(value) && nameFault(value) === undefined,
);
export const flag = rule("true or false", (value) => typeof value === "boolean");
const callback = rule("a function", (value) => typeof value === "function");
export const signal = rule("an AbortSignal", (value) => value instanceof AbortSignal);
const awareness = rule("an Awareness", (value) => "setLocalState" in Object(value));
const role = oneOf("owner", "editor", "reader");
export const wait = options({ signal });
const number = rule(
  "zero or a positive number",
  (value) => typeof value === "number" && value >= 0,
);
/** Released versions accept digits from a command line. */
export const amount: Rule = (value, name) =>
  number(isString(value) && /^\d+$/.test(value) ? Number(value) : value, name);

export function checkOptions<Options>(given: Options, dataIs = "a folder's path"): Options {
  const { data } = object(given, "options") as Record<string, unknown>;
  rule(dataIs, (value) => isString(value) && value !== "")(data, "data");
  return options({
    data: text,
    name: label,
    relay: (value, name) => (value instanceof URL ? value.href : text(value, name)),
    relayOnly: flag,
    sendOnly: flag,
    persist: flag,
    token: text,
    credential: text,
    catchUpMs: amount,
    onError: callback,
  })(given, "options") as Options;
}

export const baseDeviceSignatures: Signatures<FullBrowserSkein> = {
  spaces: {},
  space: { space: optional(text) },
  createSpace: { name: label, options: options({ token: text, ranked: flag, signal }) },
  join: { link: text, options: wait },
  close: {},
};

export const baseSpaceSignatures: Signatures<FullBrowserSpace> = {
  invite: {
    options: options({
      role,
      uses: rule(
        "a whole number from 1",
        (value) => Number.isSafeInteger(value) && Number(value) > 0,
      ),
      expiresAt: rule("a future Date", (value) => value instanceof Date && value > new Date()),
      page: checkPage,
      signal,
    }),
  },
  sync: { options: wait },
  members: {},
  onPresence: { listener: callback },
  setRole: { member: text, role },
  removeMember: { member: text, options: options({ endInvites: flag }) },
  leave: { options: options({ words: text, signal }) },
  connect: { name: label, doc: object, options: options({ connect: flag, awareness }) },
  documents: { options: wait },
  onDocuments: { listener: callback },
  lateEdits: {},
  deleteDocument: { name: label, options: wait },
  authors: { provider: object },
};

/** These methods throw on invalid arguments. The others reject. */
const synchronous = new Set([
  "spaces",
  "space",
  "onPresence",
  "onDocuments",
  "subscribe",
  "changes",
  "connect",
]);

/** Replaces the methods of `api`. @param guard runs before each call, and may throw. */
export function withChecks<Api extends object>(
  api: Api,
  signatures: Signatures<Api>,
  guard?: (method: string) => void,
): Api {
  for (const [method, rules] of Object.entries<Rules>(signatures)) {
    const unchecked = Reflect.get(api, method) as (...given: unknown[]) => unknown;
    const call = (...given: unknown[]): unknown => {
      guard?.(method);
      return unchecked(...Object.entries(rules).map(([name, check], at) => check(given[at], name)));
    };
    Reflect.set(
      api,
      method,
      synchronous.has(method) ? call : async (...given: unknown[]) => call(...given),
    );
  }
  return api;
}
