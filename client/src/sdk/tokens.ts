/** Stores and presents the token that a private relay requires for new spaces. */
import type { Kv } from "@skein/shared/device/kv.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { DeviceSettingsRecord } from "../engine/core/device-settings.ts";
import { certificatesToBring, rememberedToken, showToken } from "../engine/core/relay-admission.ts";
import type { Admit } from "../engine/tab/space-entry.ts";
import type { RelayOrigin } from "../transport/address.ts";
import { SkeinError } from "./errors.ts";
import { pause } from "./pause.ts";
import type { Engine } from "../engine/engine.ts";
import type { Space } from "../engine/space.ts";
import { checkOrigin } from "./origin-check.ts";
import { outdatedErrorOf } from "./outdated.ts";

const retryMs = 1_000;
const pollMs = 200;

const tokenRefusal = (token: string): SkeinError =>
  new SkeinError(
    "refused",
    token === ""
      ? "The relay takes new spaces only with its operator's token: set SKEIN_SPACE_TOKEN."
      : "SKEIN_SPACE_TOKEN is not this relay's token.",
  );

/** Stores the token. The runtime then presents it whenever that relay does not know a space. */
export async function rememberToken(
  kv: Kv,
  relay: RelayOrigin,
  token: string | undefined,
): Promise<void> {
  if (!token) return;
  const settings = new DeviceSettingsRecord(kv);
  const { spaceTokens } = await settings.read();
  if (spaceTokens?.[relay] !== token)
    await settings.change({ spaceTokens: { ...spaceTokens, [relay]: token } });
}

/** Has the relay accept a space before it is stored, so that a refusal leaves nothing behind. */
export const admitWith =
  (given: string, signal?: AbortSignal): Admit =>
  async (device, record) => {
    const { kv, relay } = device;
    const token = given.trim() || ((await rememberedToken(device, relay)) ?? "");
    // No request can carry such a token, and the failure would look like an unreachable relay.
    const header = /^[ -~\u0080-\u00ff]*$/.test(token) ? token : "";
    for (;;) {
      const answer = await showToken(device, relay, header, certificatesToBring(device, record));
      signal?.throwIfAborted();
      if (answer.kind === "done") return rememberToken(kv, relay, header);
      if (answer.code === codes.unproven) throw tokenRefusal(token);
      if (answer.code === codes.forbidden || answer.code === codes.quota)
        throw new SkeinError("refused", `${relay} refuses the space: ${answer.detail}`);
      await checkOrigin(device.platform, relay);
      await pause(retryMs, signal);
    }
  };

/** Waits until the relay accepts a new space, and presents `token` if it asks for one. */
export async function untilAccepted(
  app: Engine,
  space: Space,
  token: string,
  signal?: AbortSignal,
): Promise<void> {
  while (space.sync.get().network.kind !== "connected") {
    const outdated = outdatedErrorOf(space.sync.get().network);
    if (outdated !== undefined) throw outdated;
    const isAsked = app.troubles
      .get()
      .some((each) => each.kind === "token needed" && each.space === space.tag);
    if (isAsked && (token === "" || (await app.enterToken(space.tag, token)) === "wrong token"))
      throw tokenRefusal(token);
    await pause(pollMs, signal);
  }
}
