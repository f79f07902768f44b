/** Opens a device folder. */
import { FolderInUse, FolderRefused, openFolder, type PeerFolder } from "../node/peer-folder.ts";
import { NodeDevice } from "./device.ts";
import { SkeinError } from "./errors.ts";
import { Lifetime } from "./lifetime.ts";
import { machineName } from "./names.ts";
import { runtimeOf, spaceFacade } from "./space.ts";
import type { FullSkein, FullSpace, SkeinOptions } from "./types.ts";
import { deviceSignatures } from "./arguments.ts";
import { checkOptions, withChecks } from "./checks.ts";
import { deviceFacade, givenRelay } from "./device-facade.ts";
import { exportCredential, importCredential } from "./credential.ts";

/**
 * @param isBrief true for a command that exits at once. It only sends, unless the folder was last
 * opened by a program that listens.
 */
export async function openDevice(unchecked: SkeinOptions, isBrief = false): Promise<FullSkein> {
  const options = checkOptions(unchecked);
  const relay = givenRelay(options.relay);
  const folder = holdFolder(options.data);
  const device = new NodeDevice(folder, options, isBrief);
  const life = new Lifetime();
  life.catchUpMs = options.catchUpMs ?? life.catchUpMs;
  const base = await deviceFacade<FullSpace>({
    kv: folder.kv,
    options,
    relay,
    life,
    defaultName: machineName(),
    async prepare() {
      if (options.credential !== undefined) await importCredential(folder.kv, options.credential);
    },
    start: (origin) => device.start(origin),
    facadeOf: (app, space) => spaceFacade(app, space, life),
    close: () => device.close(),
    erase: () => device.erase(),
  });
  const facade: FullSkein = {
    ...base,
    credential: ({ signal } = {}) =>
      life.run(async () => {
        for (const space of base.spaces()) await space.sync({ signal });
        for (const { core } of base.spaces().map((each) => runtimeOf(each).space))
          if (core.mayWrite) await core.introduce();
        await device.untilIdle();
        for (const space of base.spaces()) await space.sync({ signal });
        return exportCredential(folder.kv);
      }, signal),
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
