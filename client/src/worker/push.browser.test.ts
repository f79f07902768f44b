import { expect, it, onTestFinished, vi } from "vitest";
import { toBase64Url } from "@skein/shared/bytes/base64url.ts";
import { encryptPreview } from "@skein/shared/chat/push-preview.ts";
import { documentId, idBytes, spaceTag } from "@skein/shared/id/id.ts";
import { noticePhrases } from "../model/chat/notice-phrases.ts";
import { encodeNotice } from "../model/events/encode-notice.ts";
import { setBadge } from "../platform/app-badge.ts";
import { withPushDatabase } from "../platform/push-database.ts";
import type { PushDevice } from "../platform/push-port.ts";
import { webSuite } from "../engine/crypto/web-suite.ts";
import { listenForPushes } from "./push.ts";

listenForPushes();

const push = (payload = "") =>
  new Promise((waitUntil) => {
    dispatchEvent(Object.assign(new Event("push"), { waitUntil, data: { text: () => payload } }));
  });

async function store(device: PushDevice) {
  await withPushDatabase((database) => database.put("devices", device));
  onTestFinished(async () => {
    vi.unstubAllGlobals();
    await withPushDatabase((database) => database.delete("devices", device.name));
  });
}

it("a push raises the icon's badge from the page's last count, unless a page is visible", async () => {
  const tabs: object[] = [];
  const badges: unknown[] = [];
  vi.stubGlobal("clients", { matchAll: async () => tabs });
  vi.stubGlobal("registration", { showNotification() {}, getNotifications: async () => [] });
  vi.stubGlobal("Notification", { permission: "granted" });
  Object.assign(navigator, {
    setAppBadge: async (count: number) => void badges.push(count),
    clearAppBadge: async () => void badges.push("none"),
  });
  await store({ name: "test", spaces: {} } as PushDevice);

  await setBadge(7);
  await push();
  await push();
  await setBadge(0);
  await push();
  tabs.push({ visibilityState: "visible" });
  await push();
  expect(badges).toEqual([7, 8, 9, "none", 1]);
});

it.each([
  ["text", "📞 Voice call", "📞 Аудіодзвінок"],
  ["text", "Join my 📞 Voice call", "Join my 📞 Voice call"],
  ["names", "📞 Voice call", ""],
] as const)(
  "a device that shows %s displays the pushed body %j as %j",
  async (shows, sent, shown) => {
    const bodies: unknown[] = [];
    vi.stubGlobal("clients", { matchAll: async () => [] });
    vi.stubGlobal("registration", {
      showNotification: (_: string, { body }: NotificationOptions) => void bodies.push(body),
      getNotifications: async () => [],
    });
    const random = (length: number) => crypto.getRandomValues(new Uint8Array(length));
    const [space, seed, suite] = [spaceTag(random(idBytes.space)), random(32), await webSuite()];
    await store({
      name: "test",
      page: "/",
      shows,
      spaces: { [space]: { secret: "", seed } },
      texts: {
        locale: "uk",
        newMessage: "",
        nothingNew: "",
        titles: [],
        bodies: [{ english: "📞 Voice call", translated: "📞 Аудіодзвінок" }],
      },
    });
    const encrypted = await encryptPreview(
      suite,
      (await suite.agreementPairFromSeed(seed)).publicKey,
      {
        space,
        channel: documentId(random(idBytes.document)),
        note: undefined,
        message: "1",
        title: "Ana",
        body: sent,
      },
    );

    await push(space + toBase64Url(encrypted!));
    expect(bodies).toEqual([shown]);
  },
);

it("words a pushed notice about an event in the device's language and zone", async () => {
  const bodies: unknown[] = [];
  vi.stubGlobal("clients", { matchAll: async () => [] });
  vi.stubGlobal("registration", {
    showNotification: (_: string, { body }: NotificationOptions) => void bodies.push(body),
    getNotifications: async () => [],
  });
  const [space, seed] = [spaceTag(new Uint8Array(idBytes.space)), new Uint8Array(32).fill(1)];
  const events = { ...noticePhrases(), locale: "de", moved: "Termin verschoben" };
  const texts = { locale: "de", newMessage: "", nothingNew: "", titles: [], events };
  await store({
    name: "test",
    page: "/",
    shows: "text",
    spaces: { [space]: { secret: "", seed } },
    texts,
  });
  const [suite, note] = [await webSuite(), documentId(new Uint8Array(idBytes.document))];
  const start = `${new Date(2027, 2, 3, 10, 30).toISOString().slice(0, 16)}Z`;
  const dates = [{ start, end: undefined, former: undefined, isOngoing: false }];
  const notice = encodeNotice({
    news: "moved",
    note,
    title: "Chor",
    dates,
    place: undefined,
    card: undefined,
  });
  const preview = {
    space,
    channel: note,
    note: undefined,
    message: "2",
    title: "Ana",
    body: "",
    notice,
  };
  const encrypted = await encryptPreview(
    suite,
    (await suite.agreementPairFromSeed(seed)).publicKey,
    preview,
  );

  await push(space + toBase64Url(encrypted!));
  expect(bodies).toEqual([
    expect.stringMatching(/^Termin verschoben · Chor · Mi.*3. März 2027.*10:30/u),
  ]);
});
