import { IndexeddbPersistence } from "y-indexeddb";
import { WebsocketProvider } from "y-websocket";
import { exposeReplay } from "../replay.ts";

exposeReplay(async (doc, server) => {
  const provider = new WebsocketProvider(server, "session", doc);
  const stored = new IndexeddbPersistence("session", doc);
  await Promise.all([stored.whenSynced, new Promise((resolve) => provider.once("sync", resolve))]);
  return { invite: async () => location.href };
});
