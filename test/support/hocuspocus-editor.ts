/** Unmodified Hocuspocus providers, closed when the test ends. */
import { HocuspocusProvider, HocuspocusProviderWebsocket } from "@hocuspocus/provider";
import { onTestFinished } from "vitest";

export function hocuspocusSocket(port: number, query = "") {
  const url = `ws://127.0.0.1:${port}/yjs${query}`;
  const socket = new HocuspocusProviderWebsocket({ url, delay: 20, minDelay: 20 });
  onTestFinished(() => socket.destroy());
  return socket;
}

export function hocuspocusEditor(
  websocketProvider: HocuspocusProviderWebsocket,
  name: string,
  options: { token?: string; sessionAwareness?: boolean } = {},
) {
  const denied = Promise.withResolvers<string>();
  const provider = new HocuspocusProvider({
    ...{ websocketProvider, name, ...options },
    onAuthenticationFailed: ({ reason }) => denied.resolve(reason),
  });
  provider.attach();
  onTestFinished(() => provider.destroy());
  const states = () => [...(provider.awareness?.getStates().values() ?? [])];
  return {
    provider,
    denied: denied.promise,
    text: provider.document.getText("text"),
    isSaved: () => provider.synced && !provider.hasUnsyncedChanges,
    present: () =>
      states()
        .map((state) => String(state["name"]))
        .toSorted()
        .join(),
  };
}
