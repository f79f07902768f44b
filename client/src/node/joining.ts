/**
 * Joins a space by an invite link, retrying until its relay is reachable. A headless peer is
 * usually restarted with the same link, which may have expired by then, so used links are
 * remembered.
 */
import { createHash } from "node:crypto";
import type { Kv } from "@skein/shared/device/kv.ts";
import { Records } from "@skein/shared/device/records.ts";
import type { InviteRefusal } from "../runtime/api/invites.ts";
import type { LiveApp } from "../runtime/compose/app.ts";
import { refusalWords } from "../runtime/api/refusal-words.ts";
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { inviteCodeHash, parseInviteLink } from "@skein/shared/space/invite-link.ts";

const tryAgainMsMin = 1_000;
const tryAgainMsMax = 60_000;

const key = "peer";

interface PeerRecord {
  /** The SHA-256 of each link, in hexadecimal. */
  readonly usedLinks: readonly string[];
  /** The space that each link led to, keyed by the same hash. */
  readonly spaces?: Readonly<Record<string, string>>;
}

export class UsedLinks {
  readonly #records: Records<typeof key, PeerRecord>;

  constructor(kv: Kv) {
    this.#records = new Records(kv, "meta");
  }

  async has(link: string): Promise<boolean> {
    const record = await this.#records.get(key);
    return record?.usedLinks.includes(hashOf(link)) ?? false;
  }

  async spaceOf(link: string): Promise<string | undefined> {
    return (await this.#records.get(key))?.spaces?.[hashOf(link)];
  }

  async add(link: string, space?: string): Promise<void> {
    await this.#records.update(key, (record) => ({
      usedLinks: [...(record?.usedLinks ?? []), hashOf(link)],
      spaces: { ...record?.spaces, ...(space !== undefined && { [hashOf(link)]: space }) },
    }));
  }
}

/** The space that this folder has joined and that `link` leads to. Needs no relay, so the link may be used up. */
export async function joinedBy(
  app: LiveApp | undefined,
  links: UsedLinks,
  link: string,
): Promise<string | undefined> {
  const recorded = await links.spaceOf(link);
  const invite = parseInviteLink(link);
  if (recorded !== undefined || app === undefined || invite.kind === "refusal") return recorded;
  // Peers up to 0.2.0 did not record the space, and a killed process may have recorded nothing.
  const cores = app.spaces.get().flatMap(({ tag }) => app.space(tag)?.core ?? []);
  for (const core of cores) {
    await core.ready;
    const hash = inviteCodeHash(core.device.suite, invite.code);
    if (core.membership.get().invites.some(({ codeHash }) => equalBytes(codeHash, hash)))
      return core.tag;
  }
  return cores.length === 1 && (await links.has(link)) ? cores[0]?.tag : undefined;
}

/** The link is a secret, so only its hash is stored. */
const hashOf = (link: string): string => createHash("sha256").update(link.trim()).digest("hex");

export interface JoiningOptions {
  readonly app: LiveApp;
  readonly link: string;
  /** The member's name, if this device has no identity yet. */
  readonly name: string;
  readonly say: (line: string) => void;
  readonly signal: AbortSignal;
  readonly onJoined?: (space: string) => Promise<void>;
}

/** Returns the message of a permanent failure, or undefined once joined or aborted. */
export async function join(options: JoiningOptions): Promise<string | undefined> {
  const { app, link, name, say, signal } = options;
  let lastMessage = "";
  for (let waitMs = tryAgainMsMin; !signal.aborted; waitMs = Math.min(2 * waitMs, tryAgainMsMax)) {
    const found = await app.readInvite(link);
    if (found.kind === "invite" && app.me.get() === undefined) await app.introduce(name);
    const joined = found.kind === "invite" ? await app.join(link) : found;
    if (typeof joined === "string") {
      await options.onJoined?.(joined);
      say(`Joined “${app.space(joined)?.name.get() ?? ""}” as ${app.me.get()?.name ?? ""}`);
      return undefined;
    }
    const { title, advice } = refusalWords(joined);
    if (!isTransientRefusal(joined)) return `${title}. ${advice}`;
    const message = `${title}${joined.detail === "" ? "" : ` (${joined.detail})`}`;
    if (message !== lastMessage) say(`${message}: retrying`);
    lastMessage = message;
    await pause(waitMs, signal);
  }
  return undefined;
}

export const isTransientRefusal = ({ reason }: InviteRefusal): boolean =>
  reason === "relay unreachable" || reason === "other host unreachable" || reason === "too fast";

function pause(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((done) => {
    const finish = (): void => {
      clearTimeout(timer);
      signal.removeEventListener("abort", finish);
      done();
    };
    const timer = setTimeout(finish, ms);
    signal.addEventListener("abort", finish);
  });
}

/** @public Former names, for programs written against earlier releases. */
export { isTransientRefusal as isPassing };
