/** Opens a device folder, and creates and joins its spaces. */
import { parseInviteLink } from "@skein/shared/space/invite-link.ts";
import { FolderInUse, FolderRefused, openFolder, type PeerFolder } from "../node/peer-folder.ts";
import { isTransientRefusal, joinedBy, UsedLinks } from "../node/joining.ts";
import { retryWhileBusy } from "../runtime/api/invite-retry.ts";
import { refusalWords } from "../runtime/api/refusal-words.ts";
import type { LiveApp } from "../runtime/compose/app.ts";
import { type RelayOrigin, relayOrigin } from "../transport/address.ts";
import { NodeDevice, ownRelay, spacesOf, untilAccepted } from "./device.ts";
import { SkeinError } from "./errors.ts";
import { Lifetime, when } from "./lifetime.ts";
import { machineName, pick } from "./names.ts";
import { spaceFacade } from "./space.ts";
import type { MemberSpace, SkeinDevice, SkeinOptions } from "./types.ts";
import { checkOptions, deviceSignatures, withChecks } from "./arguments.ts";
import { exportCredential, importCredential } from "./credential.ts";
import { admitWith, rememberToken } from "./tokens.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";

/**
 * @param isBrief true for a command that exits at once. It only sends, unless the folder was last
 * opened by a program that listens.
 */
export async function openDevice(unchecked: SkeinOptions, isBrief = false): Promise<SkeinDevice> {
  const options = checkOptions(unchecked);
  const { name } = options;
  const given = relayOrigin(options.relay ?? "");
  if (options.relay !== undefined && given === undefined) {
    throw new SkeinError(
      "invalid-input",
      `\`relay\` "${options.relay}" is not a relay address such as https://skein.example.`,
    );
  }
  const folder = holdFolder(options.data);
  const device = new NodeDevice(folder, options, isBrief);
  const links = new UsedLinks(folder.kv);
  const life = new Lifetime();
  life.catchUpMs = options.catchUpMs ?? life.catchUpMs;
  // A new folder has no runtime until an option or an invite link names its relay.
  let app: LiveApp | undefined;
  let closing: Promise<void> | undefined;

  const start = async (relay?: RelayOrigin): Promise<LiveApp> => {
    if (app !== undefined) return app;
    if (relay !== undefined) {
      await rememberToken(folder.kv, relay, options.token);
      app = await device.start(relay);
      life.unsaved = app.unsaved;
      return app;
    }
    throw new SkeinError("no-relay", "This folder has no relay yet. Pass `relay` to openSkein.");
  };
  const introduce = async (live: LiveApp): Promise<void> => {
    if (live.me.get() === undefined) await live.introduce(name ?? machineName());
  };
  const spaces = (live = app): MemberSpace[] =>
    live === undefined ? [] : spacesOf(live).map((space) => spaceFacade(live, space, life));

  try {
    if (options.credential !== undefined) await importCredential(folder.kv, options.credential);
    const relay = given ?? (await ownRelay(folder.kv));
    const live = relay && (await start(relay));
    if (name !== undefined && (live?.me.get()?.name ?? name) !== name) await live?.rename(name);
  } catch (error) {
    await device.close();
    throw error;
  }

  const facade: SkeinDevice = {
    spaces: () => spaces(),
    space: (wanted) => pick("space", spaces(), wanted),
    async createSpace(title, { token = options.token, ranked = false, signal } = {}) {
      const create = async (ended: AbortSignal): Promise<{ live: LiveApp; tag: SpaceTag }> => {
        const live = await start();
        await (token === undefined ? introduce(live) : life.write(() => introduce(live)));
        const admit = token === undefined ? undefined : admitWith(token, ended);
        const tag = await live.createSpace(title, { ranked, admit });
        const created = live.space(tag);
        if (created !== undefined) {
          await created.core.introduce();
          await when(created.members, (members) => members.length > 0, ended);
        }
        return { live, tag };
      };
      // Waiting for the relay must not hold up other writes.
      const { live, tag } = await (token === undefined
        ? life.write(create)
        : life.run(create, signal));
      const space = live.space(tag);
      if (token !== undefined && space !== undefined) {
        await life.run((ended) => untilAccepted(live, space, token, ended), signal);
      }
      return pick("space", spaces(), tag);
    },
    join: (link, { signal } = {}) =>
      life.run(async (ended) => {
        const used = await joinedBy(app, links, link);
        const known = spaces().find(({ id }) => id === used);
        if (known !== undefined) return known;
        const invite = parseInviteLink(link);
        if (invite.kind === "refusal") {
          throw new SkeinError("invalid-input", "`link` is not a complete invite link.");
        }
        const live = await start(relayOrigin(invite.origin ?? ""));
        const patience = { signal: ended, retriesMax: 3 };
        const found = await retryWhileBusy(() => live.readInvite(link), patience);
        if (found.kind === "invite") await life.write(() => introduce(live));
        const joined =
          found.kind === "invite" ? await retryWhileBusy(() => live.join(link), patience) : found;
        if (typeof joined !== "string") {
          const { title, advice } = refusalWords(joined);
          const cause =
            isTransientRefusal(joined) && joined.detail !== "" ? ` (${joined.detail})` : "";
          throw new SkeinError(
            isTransientRefusal(joined) ? "unreachable" : "invite-refused",
            `${title}${cause}. ${advice}`,
          );
        }
        await links.add(link, joined);
        const space = pick("space", spaces(), joined);
        await space.sync({ signal });
        return space;
      }, signal),
    credential: ({ signal } = {}) =>
      life.run(async () => {
        for (const space of spaces()) await space.sync({ signal });
        for (const { core } of app ? spacesOf(app) : []) if (core.mayWrite) await core.introduce();
        await device.untilIdle();
        for (const space of spaces()) await space.sync({ signal });
        return exportCredential(folder.kv);
      }, signal),
    close: () => (closing ??= life.close().then(() => device.close())),
  };
  return withChecks(facade, deviceSignatures);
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
