import { expect, it, onTestFinished, vi } from "vitest";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { TabCrew } from "./tab-crew.ts";
import { type TabTalk, talkName } from "./tab-talk.ts";

it("a tab that was loading when all were closed is closed when it is back", async () => {
  const crew = new TabCrew({ dice: new Prng(1), now: () => 0, open: () => true });
  const tab = new BroadcastChannel(talkName);
  onTestFinished(() => {
    crew.close();
    tab.close();
  });
  const heard: TabTalk[] = [];
  tab.addEventListener("message", ({ data }: MessageEvent<TabTalk>) => heard.push(data));
  crew.begin();
  crew.end();
  const shows = { tab: 2, hash: "", text: "", leads: false, isOffline: false };
  tab.postMessage({ kind: "shows", ...shows } satisfies TabTalk);
  await vi.waitFor(() => expect(heard).toMatchObject([{ tab: 2, deed: "close" }]), 5_000);
  expect(crew.state.get().tabs).toEqual([]);
});
