/** Validates the bodies of `/push` requests. Each function returns undefined for an invalid one. */
import { ECDH } from "node:crypto";
import {
  pushesPerRequestMax,
  type PushRequest,
  type WebPushSubscription,
  withdrawalsPerRequestMax,
} from "@skein/shared/protocol/push.ts";

type Fields = Readonly<Record<string, unknown>>;

const fieldsOf = (value: unknown): Fields =>
  typeof value === "object" && value !== null ? (value as Fields) : {};
const matches = (value: unknown, pattern: RegExp): value is string =>
  typeof value === "string" && pattern.test(value);
const hex16 = /^[0-9a-f]{32}$/;
const hex32 = /^[0-9a-f]{64}$/;

export function secretIn(body: unknown): string | undefined {
  const { secret } = fieldsOf(body);
  return matches(secret, hex32) ? secret : undefined;
}

export function subscriptionIn(body: unknown): WebPushSubscription | undefined {
  const { endpoint, keys } = fieldsOf(fieldsOf(body)["subscription"]);
  const { p256dh, auth } = fieldsOf(keys);
  if (
    typeof endpoint !== "string" ||
    !matches(p256dh, /^B[\w-]{86}=?$/) ||
    !matches(auth, /^[\w-]{22}(==)?$/)
  )
    return undefined;
  try {
    ECDH.convertKey(Buffer.from(p256dh, "base64url"), "prime256v1");
  } catch {
    return undefined;
  }
  return { endpoint, keys: { p256dh, auth } };
}

export function pushRequestIn(body: unknown): PushRequest | undefined {
  const { entry, pushes, held = [], withdrawn = [], ticket } = fieldsOf(body);
  const { space, log, seq, hash } = fieldsOf(entry);
  const isValid =
    matches(space, hex16) &&
    matches(log, hex16) &&
    matches(hash, hex32) &&
    Number.isSafeInteger(seq) &&
    (seq as number) > 0 &&
    Array.isArray(pushes) &&
    Array.isArray(held) &&
    Array.isArray(withdrawn) &&
    (ticket === undefined ? withdrawn.length === 0 : matches(ticket, hex16)) &&
    withdrawn.length <= withdrawalsPerRequestMax &&
    withdrawn.every((to) => matches(to, hex16)) &&
    pushes.length + held.length <= pushesPerRequestMax &&
    [pushes, held]
      .flat()
      .map(fieldsOf)
      .every(({ to, data }) => matches(to, hex16) && matches(data, /^[\w-]{1,1900}$/));
  return isValid ? (body as PushRequest) : undefined;
}
