/** A device that subscribes at a relay and schedules pushes to itself over HTTP. */
import { relaySuite } from "@skein/server/base/suite.ts";
import { type PushOffer, subscriptionIdOf } from "@skein/shared/protocol/push.ts";
import type { ScheduledRow } from "@skein/shared/protocol/scheduled-push.ts";
import { BlobClient } from "./blob-client.ts";
import type { PushService } from "./push-service.ts";
import { RelayClient, TestSpace } from "./relay-client.ts";

export const hourMs = 3_600_000;

/** A row that expires two hours after it is due. Its data is `push-<n>`. */
export function scheduledRow(n: number, inMs = hourMs): ScheduledRow {
  const dueMs = Date.now() + inMs;
  return { id: `${n}`.padStart(32, "0"), dueMs, expiresMs: dueMs + 2 * hourMs, data: `push-${n}` };
}

export async function foundSpaceAt(port: number): Promise<TestSpace> {
  const [space, client] = [await TestSpace.found(), await RelayClient.connect(port)];
  await client.greet();
  await client.enter(space);
  await client.close();
  return space;
}

export async function schedulingDevice(port: number, service: PushService) {
  const space = await foundSpaceAt(port);
  const { origin, accessToken } = await BlobClient.open(port, space, { mode: "read" });
  const offer = (await (await fetch(`${origin}/push`)).json()) as PushOffer;
  const request = (path: string, method: string, body: unknown, authorization = accessToken) =>
    fetch(`${origin}/push/${space.tag}${path}`, {
      method,
      headers: { authorization },
      body: JSON.stringify(body),
    });
  const [secret, scheduleSecret] = ["a".repeat(64), "b".repeat(64)];
  const own = {
    secret: scheduleSecret,
    to: subscriptionIdOf(relaySuite(), secret),
    device: "d".repeat(32),
  };
  const subscribe = async (method: string, fields: object = {}) =>
    (await request("", method, { secret, subscription: service.subscription("phone"), ...fields }))
      .status;
  await subscribe("PUT", { scheduleSecret });
  return {
    space,
    offer,
    own,
    subscribe,
    /** Resolves with the status. `fields` are added to the device's own. */
    call: async (method: string, fields: object, authorization = accessToken) =>
      (await request("/scheduled", method, { ...own, ...fields }, authorization)).status,
    /** Lists the rows without their data, and resolves with the numbers of the missing ones. */
    missing: async (listed: readonly ScheduledRow[]): Promise<number[]> => {
      const rows = listed.map((row) => ({ ...row, data: undefined }));
      const response = await request("/scheduled", "PUT", { ...own, rows });
      return ((await response.json()) as { missing: string[] }).missing.map(Number);
    },
    received: () =>
      service.requests.map((_, at) => service.open(at, offer.key).subarray(32).toString()),
  };
}
