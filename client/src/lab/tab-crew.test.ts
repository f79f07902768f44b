import { expect, it, onTestFinished, vi } from "vitest";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { crewTabs, TabCrew } from "./tab-crew.ts";
import { type LabTabMessage, labChannelName } from "./tab-commands.ts";

it("a browser tab opened by the sync demo is told to close if it finishes loading after the demo has ended", async () => {
  const crew = new TabCrew({ dice: new Prng(1), now: () => 0, open: () => true });
  const tab = new BroadcastChannel(labChannelName);
  onTestFinished(() => {
    crew.close();
    tab.close();
  });
  const heard: LabTabMessage[] = [];
  const listen = ({ data }: MessageEvent<LabTabMessage>) => heard.push(data);
  tab.addEventListener("message", listen);
  crew.begin();
  crew.end();
  await vi.waitFor(() => expect(heard).toHaveLength(crewTabs), 5_000);
  // The loading tab missed these messages.
  heard.length = 0;
  const shows = { tab: 2, hash: "", text: "", leads: false, isOffline: false };
  tab.postMessage({ kind: "shows", ...shows } satisfies LabTabMessage);
  await vi.waitFor(() => expect(heard).toMatchObject([{ tab: 2, deed: "close" }]), 5_000);
  expect(crew.state.get().tabs).toEqual([]);
});
