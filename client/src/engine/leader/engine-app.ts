/** The methods of a device that the app and `skein/browser` share. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { DatabaseEnd } from "../../storage/idb-kv.ts";
import type { TokenAnswer } from "../api/app.ts";
import type { InvitePreview, InviteRefusal } from "../api/invites.ts";
import { assertName } from "../core/assert-name.ts";
import { enterToken } from "../relays/enter-token.ts";
import { warnUntilSaved } from "../core/database-watch.ts";
import { type WorkReport, workReportOf } from "../core/pending-work.ts";
import type { Admit } from "../spaces/space-entry.ts";
import type { ManagedSpace, OpenSpaces } from "../spaces/open-spaces.ts";
import type { EngineTab } from "./engine-tab.ts";
import type { EngineDirectory } from "../core/space-directory.ts";

export abstract class EngineApp<Opened extends ManagedSpace> {
  protected abstract get tab(): EngineTab<OpenSpaces<Opened>>;

  /** @internal For the parts of the SDK that load on demand. */
  get engine(): Pick<EngineTab, "device" | "account" | "link"> & {
    readonly held: EngineDirectory;
  } {
    return this.tab;
  }

  /** @internal For tests, which wait until nothing is pending. */
  workReport(): WorkReport {
    return workReportOf(this.tab.device);
  }

  /** Releases all resources, as when the tab closes. */
  close(): void {
    this.tab.close();
  }

  introduce(name: string): Promise<void> {
    return this.tab.account.introduce(name);
  }

  async rename(name: string): Promise<void> {
    assertName(name);
    // The setting reaches the user's other devices, and also this one if the tab dies before the
    // next line.
    await this.setSetting("name", name);
    await this.tab.account.called(name);
  }

  setSetting(key: string, value: string): Promise<void> {
    return this.tab.account.setSetting(key, value);
  }

  space(tag: SpaceTag): Opened | undefined {
    return this.tab.held.space(tag);
  }

  async createSpace(
    name: string,
    {
      ranked = true,
      admit,
    }: { readonly ranked?: boolean; readonly admit?: Admit | undefined } = {},
  ): Promise<SpaceTag> {
    assertName(name);
    const core = await this.tab.held.found(
      "shared",
      name,
      this.tab.account.current,
      {
        admission: { kind: "founder", isRanked: ranked },
      },
      admit,
    );
    return core.tag;
  }

  readInvite(link: string): Promise<InvitePreview | InviteRefusal> {
    return this.tab.joining.readInvite(link);
  }

  join(link: string): Promise<SpaceTag | InviteRefusal> {
    return this.tab.joining.join(link);
  }

  setRelayOnly(relayOnly: boolean): Promise<void> {
    return this.tab.network.setRelayOnly(relayOnly);
  }

  enterToken(space: SpaceTag, token: string): Promise<TokenAnswer> {
    return enterToken(this.tab.link, space, token);
  }

  databaseLost(reopened: Promise<void>): void {
    const isSaving = (): boolean =>
      !this.tab.lifecycle.isClosed && this.tab.held.cores.get().some(({ pending }) => pending > 0);
    const { device } = this.tab;
    void warnUntilSaved(device.troubles, reopened, isSaving, device.scheduler);
  }

  /** Called when the database connection ends permanently. This tab can store nothing more. */
  databaseEnded(end: DatabaseEnd): void {
    this.tab.lifecycle.databaseEnded(end);
  }
}
