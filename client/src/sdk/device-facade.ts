/** Lists, creates and joins a device's spaces, in Node and in browsers. */
import { parseInviteLink } from "@skein/shared/space/invite-link.ts";
import { retryWhileBusy } from "../engine/api/invite-retry.ts";
import { type RelayOrigin, relayOrigin } from "../transport/address.ts";
import { SkeinError } from "./errors.ts";
import { type Lifetime, when } from "./lifetime.ts";
import type { FullBrowserSkein, FullBrowserSpace, SkeinOptions } from "./types.ts";
import { admitWith, rememberToken, untilAccepted } from "./tokens.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Engine } from "../engine/engine.ts";
import type { Space } from "../engine/space.ts";
import type { Kv } from "@skein/shared/device/kv.ts";
import { SpaceRecords } from "../engine/core/space-records.ts";
import { joinedBy, UsedLinks } from "../engine/invites/used-links.ts";
import { pick } from "./pick.ts";
import { finishUpkeep } from "../engine/core/upkeep.ts";
import { sendLastReceipts } from "../engine/receipts/last-receipts.ts";
import type { DeviceContext } from "./tools/context.ts";
import { lazyDeviceTools, loadTools } from "./lazy-tools.ts";
import { spacesOf } from "./joined-spaces.ts";

interface DeviceHost<Facade> {
  readonly kv: Kv;
  readonly options: Pick<SkeinOptions, "name" | "token">;
  readonly relay: RelayOrigin | undefined;
  readonly life: Lifetime;
  readonly defaultName: string;
  /** Runs before the database is read. */
  prepare?(): Promise<void>;
  start(relay: RelayOrigin): Promise<Engine>;
  facadeOf(app: Engine, space: Space): Facade;
  /** Rejects if the relay would refuse this device's connections. */
  checkRelay?(relay: RelayOrigin): Promise<void>;
  /** Keeps other tabs from using the same invite at the same time. */
  whileJoining?(app: Engine, task: () => Promise<string>, signal: AbortSignal): Promise<string>;
  close(): Promise<void>;
  /** Closes without waiting for anything, and deletes the storage. */
  erase(): Promise<void>;
}

/** Starts the runtime if the relay is known. Closes the device if that fails. */
export async function deviceFacade<Facade extends FullBrowserSpace>(
  host: DeviceHost<Facade>,
): Promise<FullBrowserSkein<Facade>> {
  const { kv, options, life } = host;
  const { name } = options;
  const links = new UsedLinks(kv);
  // A new device has no runtime until an option or an invite link names its relay.
  let app: Engine | undefined;
  let closing: Promise<void> | undefined;

  const start = async (named?: RelayOrigin): Promise<Engine> => {
    if (app !== undefined) return app;
    // Another tab may have joined a space since this one opened.
    const relay = named ?? (await ownRelay(kv));
    if (relay === undefined)
      throw new SkeinError("no-relay", "This device has no relay yet. Pass `relay` to openSkein.");
    await rememberToken(kv, relay, options.token);
    app = await host.start(relay);
    life.unsaved = app.unsaved;
    return app;
  };
  const introduce = async (live: Engine): Promise<void> => {
    if (live.me.get() === undefined) await live.introduce(name ?? host.defaultName);
  };
  const spaces = (live = app): Facade[] =>
    live === undefined ? [] : spacesOf(live).map((space) => host.facadeOf(live, space));
  const knownBy = async (link: string): Promise<Facade | undefined> => {
    const used = await joinedBy(app, links, link);
    return spaces().find(({ id }) => id === used);
  };
  const redeem = async (live: Engine, link: string, ended: AbortSignal): Promise<string> => {
    const patience = { signal: ended, retriesMax: 3 };
    const found = await retryWhileBusy(() => live.readInvite(link), patience);
    if (found.kind === "invite") await life.write(() => introduce(live));
    const joined =
      found.kind === "invite" ? await retryWhileBusy(() => live.join(link), patience) : found;
    if (typeof joined !== "string") throw (await loadTools()).joinError(joined);
    await links.add(link, joined);
    return joined;
  };
  const close = async (): Promise<void> => {
    await life.close();
    if (app !== undefined) {
      await Promise.all(spacesOf(app).map(({ core }) => finishUpkeep(core)));
      await Promise.all(app.held.cores.get().map(sendLastReceipts));
    }
    await host.close();
  };

  try {
    await host.prepare?.();
    const relay = host.relay ?? (await ownRelay(kv));
    const live = relay && (await start(relay));
    if (name !== undefined && (live?.me.get()?.name ?? name) !== name) await live?.rename(name);
  } catch (error) {
    await host.close();
    throw error;
  }

  const facade: DeviceContext<Facade>["facade"] = {
    spaces: () => spaces(),
    space: (wanted) => pick("space", spaces(), wanted),
    async createSpace(title, { token = options.token, ranked = false, signal } = {}) {
      const create = async (ended: AbortSignal): Promise<{ live: Engine; tag: SpaceTag }> => {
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
        // Starts the runtime if another tab has used the link since this one opened.
        if (app === undefined && (await links.has(link))) await start();
        const known = await knownBy(link);
        if (known !== undefined) return known;
        const invite = parseInviteLink(link);
        if (invite.kind === "refusal") {
          throw new SkeinError("invalid-input", "`link` is not a complete invite link.");
        }
        const relay = relayOrigin(invite.origin ?? "") ?? host.relay;
        // Any page can redeem an invite, which would be used up in vain.
        if (relay !== undefined) await host.checkRelay?.(relay);
        const live = await start(relay);
        const join = async (): Promise<string> =>
          (await knownBy(link))?.id ?? redeem(live, link, ended);
        const joined = await (host.whileJoining?.(live, join, ended) ?? join());
        const space = pick("space", spaces(), joined);
        await space.sync({ signal });
        return space;
      }, signal),
    close: () => (closing ??= close()),
  };
  const join: typeof facade.join = async (link, given) => {
    const before = app === undefined ? [] : spacesOf(app);
    const isUsed = await life.run(() => links.has(link));
    const joined = await facade.join(link, given);
    const space = before.find(({ tag }) => tag === joined.id);
    // Redeeming it again would let a program that joins at every start undo its removal.
    if (isUsed && space?.core.record.get().removed !== undefined)
      throw new SkeinError(
        "invite-refused",
        "This device was removed from the space. Ask for a new link.",
      );
    if (space !== undefined && !isUsed && space.myRole.get() !== "owner") {
      const problem = (await loadTools().catch(() => undefined))?.unchangedRole(space, link);
      if (problem !== undefined) space.core.device.onBug(problem);
    }
    return joined;
  };
  const erase = (): Promise<void> => (closing = host.erase());
  return { ...facade, join, ...lazyDeviceTools({ ...host, facade, start, erase }) };
}

export function givenRelay(given: string | undefined): RelayOrigin | undefined {
  const relay = relayOrigin(given ?? "");
  if (given === undefined || relay !== undefined) return relay;
  throw new SkeinError(
    "invalid-input",
    `\`relay\` "${given}" is not a relay address such as https://skein.example.`,
  );
}

/** The relay of the device's oldest space. */
export async function ownRelay(kv: Kv): Promise<RelayOrigin | undefined> {
  const records = (await new SpaceRecords(kv).all()).map(({ value }) => value);
  return records.toSorted((a, b) => a.sinceMs - b.sinceMs)[0]?.relays[0];
}
