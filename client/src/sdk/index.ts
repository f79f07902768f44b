/** The public entry point of the `skein` package (docs/sdk.md). */
import { parseInviteLink } from "@skein/shared/space/invite-link.ts";
import { FolderInUse, FolderRefused, openFolder, type PeerFolder } from "../node/peer-folder.ts";
import { isPassing, UsedLinks } from "../node/joining.ts";
import { retryWhileBusy } from "../runtime/api/invite-retry.ts";
import { refusalWords } from "../runtime/api/refusal-words.ts";
import type { LiveApp } from "../runtime/compose/app.ts";
import { type RelayOrigin, relayOrigin } from "../transport/address.ts";
import { NodeDevice, ownRelay, spacesOf, untilAccepted } from "./device.ts";
import { SkeinError } from "./errors.ts";
import { Lifetime, when } from "./lifetime.ts";
import { machineName, checkName, pick } from "./names.ts";
import { spaceFacade } from "./space.ts";
import type { Skein, SkeinOptions, SkeinSpace } from "./types.ts";

/** @public */
export { SkeinError, type SkeinErrorCode } from "./errors.ts";
export type * from "./types.ts";

/** Opens a device folder and starts syncing. One process can hold a folder at a time. */
export async function openSkein(options: SkeinOptions): Promise<Skein> {
  const { name } = options;
  if (name !== undefined) checkName(name);
  if (!((options.catchUpMs ?? 0) >= 0)) {
    throw new SkeinError("invalid-input", "catchUpMs must be zero or a positive number.");
  }
  const given = relayOrigin(options.relay ?? "");
  if (options.relay !== undefined && given === undefined) {
    throw new SkeinError(
      "invalid-input",
      `"${options.relay}" is not a relay address such as https://skein.example.`,
    );
  }
  const folder = holdFolder(options.data);
  const device = new NodeDevice(folder, options);
  const links = new UsedLinks(folder.kv);
  const life = new Lifetime();
  life.catchUpMs = options.catchUpMs ?? life.catchUpMs;
  // A new folder has no runtime until an option or an invite link names its relay.
  let app: LiveApp | undefined;
  let closing: Promise<void> | undefined;

  const start = async (relay?: RelayOrigin): Promise<LiveApp> => {
    if (app !== undefined) return app;
    if (relay !== undefined) {
      app = await device.start(relay);
      life.unsaved = app.unsaved;
      return app;
    }
    throw new SkeinError("no-relay", "This folder has no relay yet. Pass `relay` to openSkein.");
  };
  const introduce = async (live: LiveApp): Promise<void> => {
    if (live.me.get() === undefined) await live.introduce(name ?? machineName());
  };
  const spaces = (live = app): SkeinSpace[] =>
    live === undefined ? [] : spacesOf(live).map((space) => spaceFacade(live, space, life));

  try {
    const relay = given ?? (await ownRelay(folder.kv));
    const live = relay && (await start(relay));
    if (name !== undefined && (live?.me.get()?.name ?? name) !== name) await live?.rename(name);
  } catch (error) {
    await device.close();
    throw error;
  }

  return {
    spaces: () => spaces(),
    space: (wanted) => pick("space", spaces(), wanted),
    async createSpace(title, { token, ranked = false, signal } = {}) {
      checkName(title);
      const { live, tag } = await life.write(async (ended) => {
        const live = await start();
        await introduce(live);
        const tag = await live.createSpace(title, { ranked });
        const created = live.space(tag);
        if (created !== undefined) {
          await created.core.introduce();
          await when(created.members, (members) => members.length > 0, ended);
        }
        return { live, tag };
      });
      const space = live.space(tag);
      if (token !== undefined && space !== undefined) {
        await life.run((ended) => untilAccepted(live, space, token, ended), signal);
      }
      return pick("space", spaces(), tag);
    },
    join: (link, { signal } = {}) =>
      life.run(async (ended) => {
        const used = await links.spaceOf(link);
        const known = spaces().find(({ id }) => id === used);
        if (known !== undefined) return known;
        const invite = parseInviteLink(link);
        if (invite.kind === "refusal") {
          throw new SkeinError("invalid-input", "This is not a complete invite link.");
        }
        const live = await start(relayOrigin(invite.origin ?? ""));
        const patience = { signal: ended, retriesMax: 3 };
        const found = await retryWhileBusy(() => live.readInvite(link), patience);
        if (found.kind === "invite") await life.write(() => introduce(live));
        const joined =
          found.kind === "invite" ? await retryWhileBusy(() => live.join(link), patience) : found;
        if (typeof joined !== "string") {
          const { title, advice } = refusalWords(joined);
          const cause = isPassing(joined) && joined.detail !== "" ? ` (${joined.detail})` : "";
          throw new SkeinError(
            isPassing(joined) ? "unreachable" : "invite-refused",
            `${title}${cause}. ${advice}`,
          );
        }
        await links.add(link, joined);
        const space = pick("space", spaces(), joined);
        await space.sync({ signal });
        return space;
      }, signal),
    close: () => (closing ??= life.close().then(() => device.close())),
  };
}

function holdFolder(data: string): PeerFolder {
  try {
    return openFolder(data);
  } catch (error) {
    if (error instanceof FolderInUse) {
      throw new SkeinError(
        "folder-in-use",
        `${data} is in use by a running peer or another program. Stop it, or use another folder.`,
      );
    }
    throw error instanceof FolderRefused ? new SkeinError("storage", error.message) : error;
  }
}
