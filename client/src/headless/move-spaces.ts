/** `skein peer --move-to`: switches to a relay's new address if no owner's notice can arrive. */
import { codes } from "@skein/shared/protocol/codes.ts";
import type { Space } from "../engine/space.ts";
import { certificatesToBring, showToken } from "../engine/core/relay-admission.ts";
import { outdatedError } from "../sdk/outdated.ts";
import type { RelayOrigin } from "../transport/address.ts";
import type { PeerTask } from "./options.ts";

/** Returns an error message, or undefined on success. `token` is the new relay's, or empty. */
export async function moveSpaces(
  spaces: readonly Space[],
  { from, to }: Extract<PeerTask, { kind: "move" }>,
  token: string,
  say: (line: string) => void,
): Promise<string | undefined> {
  const relayOf = ({ core }: Space): RelayOrigin | undefined => core.record.get().relays[0];
  const relays = [...new Set(spaces.map(relayOf))];
  if (relays.length === 0) return "This peer is in no space.";
  if (from === undefined ? relays.length > 1 : !relays.includes(from)) {
    return `This peer uses ${relays.join(" and ")}. Name the relay that moved with --move-from.`;
  }
  for (const space of spaces.filter((each) => from === undefined || relayOf(each) === from)) {
    const { device, record } = space.core;
    const answer =
      token === ""
        ? undefined
        : await showToken(device, to, token, certificatesToBring(device, record.get()));
    if (answer?.kind === "refused") {
      return answer.code === codes.unproven
        ? `SKEIN_SPACE_TOKEN is not the token of ${to}.`
        : `${to} did not take the space: ${answer.detail}.`;
    }
    const change = await (await space.relay()).adopt(to);
    if (change.kind === "outdated") return outdatedError(change.side, to).message;
    if (change.kind !== "moved")
      return `No relay accepts connections at ${to}. Run: skein doctor ${to}`;
    say(`“${space.name.get()}” now uses ${to}`);
  }
  return undefined;
}
