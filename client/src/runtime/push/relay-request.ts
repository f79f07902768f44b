/** Sends push subscriptions and notifications to a space's relay over HTTP. */
import { Passes } from "../../transport/blobs-over-http.ts";
import { shownKeys } from "../core/key-record.ts";
import type { SpaceCore } from "../app-core/space-core.ts";
import { schedulerOf } from "../core/engine-device.ts";

const timeoutMs = 15_000;
/** Browsers fail `keepalive` requests beyond this much in flight. */
const keepaliveBytesMax = 65_536;
let keepaliveBytes = 0;

/** Sends a request to the space's `/push` route. Undefined if the relay cannot be reached. */
export async function requestPush(
  { device, tag, record }: SpaceCore,
  method: "POST" | "PUT",
  body: unknown,
): Promise<Response | undefined> {
  const { env, suite, platform } = device;
  const { relays } = record.get();
  const origin = relays.includes(device.relay) ? device.relay : relays[0];
  if (origin === undefined) return undefined;
  const { secret: accessKey } = await suite.signingPairFromSeed(shownKeys(record.get()).seeds.read);
  const passes = new Passes({ env, suite, origin, access: { tag, mode: "read", accessKey } });
  const text = JSON.stringify(body);
  const keepalive = keepaliveBytes + text.length <= keepaliveBytesMax;
  if (keepalive) keepaliveBytes += text.length;
  const send = async (): Promise<Response> => {
    const response = await platform.fetch(`${origin}/push/${tag}`, {
      method,
      headers: { authorization: await passes.current() },
      body: text,
      credentials: "omit",
      referrerPolicy: "no-referrer",
      // People close the app right after sending.
      keepalive,
      signal: schedulerOf(device).timeoutSignal(timeoutMs),
    });
    await response.body?.cancel();
    return response;
  };
  try {
    const response = await send();
    return response.status === 401 && passes.correct(response) ? await send() : response;
  } catch {
    return undefined;
  } finally {
    if (keepalive) keepaliveBytes -= text.length;
  }
}

/** The keys are changing, the message is not stored yet, or the relay is busy. */
export const isTemporary = (response: Response | undefined): boolean =>
  response === undefined || [401, 409, 429, 500, 502, 503, 504].includes(response.status);
