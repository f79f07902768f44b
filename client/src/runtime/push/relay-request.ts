/** Sends push subscriptions and notifications to a space's relay over HTTP. */
import type { PushOffer } from "@skein/shared/protocol/push.ts";
import { originOf, requestWithAccessToken } from "../../engine/relays/request-with-access-token.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

const timeoutMs = 15_000;
/** Browsers fail `keepalive` requests beyond this much in flight. */
const keepaliveBytesMax = 65_536;
let keepaliveBytes = 0;

/** Empty if the space's relay has push turned off. Undefined if it cannot be reached. */
export async function requestOffer(core: SpaceCore): Promise<Partial<PushOffer> | undefined> {
  try {
    const response = await core.device.platform.fetch(`${originOf(core)}/push`, {
      credentials: "omit",
      referrerPolicy: "no-referrer",
      signal: core.device.scheduler.timeoutSignal(timeoutMs),
    });
    if (response.ok) return (await response.json()) as PushOffer;
    return isTemporary(response) ? undefined : {};
  } catch {
    return undefined;
  }
}

/** Sends a request to the space's `/push` route. Undefined if the relay cannot be reached. */
export async function requestPush(
  core: SpaceCore,
  method: "POST" | "PUT" | "DELETE",
  body: unknown,
  route: "" | "/scheduled" = "",
): Promise<Response | undefined> {
  const text = JSON.stringify(body);
  // People close the app right after sending.
  const keepalive = keepaliveBytes + text.length <= keepaliveBytesMax;
  if (keepalive) keepaliveBytes += text.length;
  try {
    const init = { method, body: text, keepalive };
    const response = await requestWithAccessToken(
      core,
      `/push/${core.tag}${route}`,
      init,
      timeoutMs,
    );
    // Only the reply to a schedule has a body that the caller reads.
    if (route === "") await response?.body?.cancel();
    return response;
  } catch {
    return undefined;
  } finally {
    if (keepalive) keepaliveBytes -= text.length;
  }
}

/** The keys are changing, the message is not stored yet, or the relay is busy. */
export const isTemporary = (response: Response | undefined): boolean =>
  response === undefined || [401, 409, 429, 500, 502, 503, 504].includes(response.status);
