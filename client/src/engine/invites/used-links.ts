/** Remembers the invite links that a device has joined by, because they may have expired since. */
import type { Kv } from "@skein/shared/device/kv.ts";
import { Records } from "@skein/shared/device/records.ts";
import { equalBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import { inviteCodeHash, parseInviteLink } from "@skein/shared/space/invite-link.ts";
import { sha256 } from "@skein/shared/crypto/sha256.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Observable } from "../../platform/observable.ts";
import type { SpaceCore } from "../core/space-core.ts";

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

interface JoinedSpaces {
  readonly spaces: Observable<readonly { readonly tag: SpaceTag }[]>;
  space(tag: SpaceTag): { readonly core: SpaceCore } | undefined;
}

/** The space that this device has joined and that `link` leads to. Needs no relay, so the link may be used up. */
export async function joinedBy(
  app: JoinedSpaces | undefined,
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
    if (core.record.get().removed !== undefined) continue;
    const hash = inviteCodeHash(core.device.suite, invite.code);
    if (core.membership.get().invites.some(({ codeHash }) => equalBytes(codeHash, hash)))
      return core.tag;
  }
  return cores.length === 1 && (await links.has(link)) ? cores[0]?.tag : undefined;
}

/** The link is a secret, so only its hash is stored. */
const hashOf = (link: string): string => toHex(sha256(new TextEncoder().encode(link.trim())));
