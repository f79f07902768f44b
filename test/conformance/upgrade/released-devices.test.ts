/**
 * Opens the devices and SQLite stores of each release (test/upgrade/main.ts) with whole apps.
 *
 * @module-tag slow
 */
import { describe, expect, it, vi } from "vitest";
import {
  expectConfirmed,
  expectWhole,
  inFirstSpace,
  innerSpace,
  noteNamed,
  patiently,
  UpgradedWorld,
} from "../../upgrade/upgraded-world.ts";
import { admin, tempFolder } from "../../support/admin.ts";
import { joined, spaceOf, textsIn } from "../../support/app-people.ts";
import { idle, newcomer } from "../../support/chatting.ts";
import { append, linesOf, untilReads } from "../../support/note-places.ts";
import { recoverableAtRelay, recoverableOnDevice } from "../../support/recoverable.ts";
import { deviceOf } from "../../support/revoking.ts";
import { passphrase, releasesSince } from "../../upgrade/fixture.ts";
import { eagerSnapshots } from "../../upgrade/team.ts";

describe.each(releasesSince("0.1.0"))("given data from release %s, the app", (_, release) => {
  it("opens a browser's data", async () => {
    const old = new UpgradedWorld(release);
    await expectWhole(old, await old.open("device"), "device-export");
  });

  it("opens a browser's passphrase-protected data", async () => {
    const old = new UpgradedWorld(release);
    const unlock = vi.fn<(door: { open(passphrase: string): Promise<boolean> }) => Promise<void>>(
      async (door) => expect(await door.open(passphrase)).toBe(true),
    );
    await expectWhole(old, await old.open("locked-device", { unlock }), "device-export");
    expect(unlock).toHaveBeenCalledOnce();
  });

  it("restores a backup", async () => {
    const old = new UpgradedWorld(release);
    const browser = await old.browser();
    const tab = await browser.tab();
    await tab.app.backups.restore(new Blob([old.bytes("backup.skein")]), { passphrase });
    await expectWhole(old, await inFirstSpace({ browser, tab }), "device-export");
  });

  it("reads a SQLite relay store, which then accepts a device's unsent changes", async () => {
    const old = new UpgradedWorld(release);
    await old.serve("sqlite");
    const ben = await old.open("sqlite-member");
    await expectWhole(old, ben, "sqlite-export");
    await old.open("device");
    await expect.poll(() => textsIn(ben.channel), patiently).toContain("Not sent yet");
    const plan = await noteNamed(ben.space, "Plan");
    await expect
      .poll(async () => (await linesOf(ben, plan)).join(), patiently)
      .toContain("Written offline.");
  });

  it("recovers an identity from its recovery words and revokes its first device", async () => {
    const old = new UpgradedWorld(release);
    await old.serve("sqlite");
    const first = await old.open("device");
    const words = (await first.tab.app.account.recoveryWords())!;
    const browser = await old.browser();
    const tab = await browser.tab();
    expect(await tab.app.account.link(words)).toBe("restored");
    await expectWhole(old, await inFirstSpace({ browser, tab }), "device-export");
    const [manager, devices] = [await tab.app.devices.manager(), await tab.app.devices.own()];
    expect(await manager.protect(words, { here: { kind: "none" }, removesElsewhere: true })).toBe(
      true,
    );
    await expect
      .poll(() => devices.get().map(({ custody }) => custody), patiently)
      .toEqual(["none", "none"]);
    expect(await manager.revoke(deviceOf(first), words)).toBe("revoked");
    await expect.poll(() => first.tab.app.isRevoked.get(), patiently).toBe(true);
  });
});

describe.each(releasesSince("0.2.0"))("given data from release %s, the app", (_, release) => {
  it("stops showing a message whose deletion it had missed, once the relay's backup is restored", async () => {
    const old = new UpgradedWorld(release);
    const ben = await old.open("sqlite-member");
    expect(textsIn(ben.channel)).toContain("The gate code is 4711");
    const settings = { SKEIN_DATA: tempFolder() };
    await admin(settings, "restore", await old.folder("sqlite-backup"));
    await old.serve(settings);
    await expectWhole(old, ben, "sqlite-export");
    await expect.poll(() => textsIn(ben.channel), patiently).toContain("The list 🌱");
    expect(textsIn(ben.channel).join()).not.toContain("The gate code");
  });

  it("shows the whole space from a snapshot after the relay has deleted its old log entries", async () => {
    const old = new UpgradedWorld(release);
    await old.serve("sqlite");
    await old.prune();
    await expectWhole(old, await old.open("sqlite-member"), "sqlite-export");
  });

  it("computes the same snapshot from the log entries", async () => {
    const old = new UpgradedWorld(release);
    await old.serve("sqlite");
    old.world.snapshots = eagerSnapshots;
    await expectConfirmed(await old.open("sqlite-member"));
  });
});

describe.each(releasesSince("0.3.0"))("given data from release %s, the app", (_, release) => {
  it("preserves a private note, a poll, a device revocation and a guest link", async () => {
    const old = new UpgradedWorld(release);
    await old.serve("audiences-sqlite");
    const ana = await old.open("audiences-device");
    const onlyMe = spaceOf(ana.tab, await innerSpace(ana.space, "private notes"));
    await untilReads(ana, await noteNamed(onlyMe, "Diary"), "Quinces in October");
    expect(ana.channel.messages.get()).toMatchObject([
      {
        poll: { question: "Which day?", options: [{ text: "Friday" }, { text: "Sunday" }] },
        reactions: [{ emoji: "2️⃣", names: [expect.anything()] }],
      },
    ]);
    const { former } = await ana.tab.app.devices.manager();
    await expect.poll(() => former.get(), patiently).toMatchObject([{ isRevoked: true }]);
    const progress = (await ana.tab.app.devices.revocations()).progress(former.get()[0]!.device);
    await expect
      .poll(() => new Set(progress.get().map(({ state }) => state)), patiently)
      .toEqual(new Set(["done"]));
    const phone = await (await old.browser("audiences-revoked")).tab();
    await expect.poll(() => phone.app.isRevoked.get(), patiently).toBe(true);

    const guest = await old.open("audiences-guest");
    const lines = ["Ana waters on Monday, Gus on Friday", "At six"];
    const copy = await noteNamed(guest.space, "Rota");
    await untilReads(guest, copy, lines[0]!);
    await append(guest, copy, lines[1]!);
    await untilReads(ana, await noteNamed(ana.space, "Rota"), ...lines);
    const tab = await (await old.browser()).tab();
    await tab.app.introduce("Hana");
    const space = await joined(tab, String(old.bytes("guest-link.txt")).trim());
    await untilReads({ tab }, await noteNamed(space, "Rota"), ...lines);
  });

  it("gives a new member nothing of a note that was made private, or of one that is then deleted", async () => {
    const old = new UpgradedWorld(release);
    await old.serve("audiences-sqlite");
    const ana = await old.open("audiences-device");
    const { note } = await noteNamed(ana.space, "Rota");
    await ana.space.catalog.trashNote(note, true);
    await ana.space.deletion.request([note]);
    await idle(ana);

    const { space } = await newcomer(old.world, "Nina", ana);
    await noteNamed(space, "Tools");
    const stores = [
      await recoverableOnDevice(space.core),
      await recoverableAtRelay(space.core, old.relay.store),
    ];
    const found = stores.map((all) => [...new Set(all.match(/Tools|Diary|Rota|waters/gu))]);
    expect(found).toEqual([["Tools"], ["Tools"]]);
    const onlyMe = spaceOf(ana.tab, await innerSpace(ana.space, "private notes"));
    await untilReads(ana, await noteNamed(onlyMe, "Diary"), "Quinces in October");
  });
});
