/** Stores Web Push keys and subscriptions, by forwarding each call to the SQLite worker thread. */
import type { PushStore } from "../push-store.ts";
import type { PushChange } from "./push-tables.ts";
import type { StoreThread } from "./thread.ts";

export function sqlitePushStore(thread: StoreThread): PushStore {
  const change = (...args: PushChange): Promise<number> =>
    thread.call("changeSubscriptions", [args]);
  return {
    keys: (candidate) => thread.call("ensurePushKeys", [candidate]),
    get: (space, id) => thread.call("readSubscription", [space, id]),
    put: async (...args) => (await change("put", ...args)) > 0,
    replace: async (...args) => void (await change("replace", ...args)),
    delete: async (...args) => void (await change("delete", ...args)),
    sweep: (...args) => change("sweep", ...args),
  };
}
