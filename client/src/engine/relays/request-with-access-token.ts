/** Sends HTTP requests that prove to a space's relay that this device is a member. */
import { AccessTokens } from "../../transport/blobs-over-http.ts";
import type { RelayOrigin } from "../../transport/address.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { shownKeys } from "../core/key-record.ts";

export function originOf({ device, record }: SpaceCore): RelayOrigin | undefined {
  const { relays } = record.get();
  return relays.includes(device.relay) ? device.relay : relays[0];
}

/** Undefined if the space has no relay. Rejects if the relay cannot be reached. */
export async function requestWithAccessToken(
  core: SpaceCore,
  path: string,
  init: RequestInit,
  timeoutMs: number,
): Promise<Response | undefined> {
  const { device, tag, record } = core;
  const { env, suite, platform } = device;
  const origin = originOf(core);
  if (origin === undefined) return undefined;
  const { secret: accessKey } = await suite.signingPairFromSeed(shownKeys(record.get()).seeds.read);
  const accessTokens = new AccessTokens({
    env,
    suite,
    origin,
    access: { tag, mode: "read", accessKey },
  });
  const send = async (): Promise<Response> =>
    platform.fetch(origin + path, {
      ...init,
      headers: { authorization: await accessTokens.current() },
      credentials: "omit",
      referrerPolicy: "no-referrer",
      signal: device.scheduler.timeoutSignal(timeoutMs),
    });
  const response = await send();
  if (response.status !== 401 || !accessTokens.correct(response)) return response;
  await response.body?.cancel();
  return send();
}
