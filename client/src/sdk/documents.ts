/** Implements `space.connect`, and loads the other methods for documents when they are called. */
import * as Y from "yjs";
import { authorsOf } from "./documents/authors.ts";
import { AutomergeBinding, loadLibrary } from "./documents/automerge-binding.ts";
import type { Bind, DocumentHost } from "./documents/binding.ts";
import { DocumentProvider } from "./documents/provider.ts";
import { watchSubdocuments, YjsBinding } from "./documents/yjs-binding.ts";
import { SkeinError } from "./errors.ts";
import type { Lifetime } from "./lifetime.ts";
import type { AutomergeHandle, SharedDocument, SpaceDocuments } from "./provider-types.ts";

export function documentsFacade(host: DocumentHost, life: Lifetime): SpaceDocuments {
  const directory = () => import("./documents/directory.ts");
  return {
    connect(name, doc, options = {}) {
      life.checkOpen();
      checkDocument(doc);
      let last: unknown;
      // A deleted or unloaded handle has no document, but its last edits must still be saved.
      const latest = (): unknown => (last = documentOf(doc) ?? last);
      const provider = new DocumentProvider(host, life, name, doc, options.awareness, () =>
        loadBinding(host, doc, latest),
      );
      if (doc instanceof Y.Doc) {
        const destroy = (): void => provider.destroy();
        doc.on("destroy", destroy);
        provider.onDestroy.on(() => doc.off("destroy", destroy));
        provider.onDestroy.on(watchSubdocuments(doc, (error) => provider.report(error)));
      } else {
        const onChange = (): void => {
          if (latest() !== documentOf(doc)) provider.destroy();
        };
        onChange();
        doc.on("heads-changed", onChange);
        provider.onDestroy.on(() => doc.off("heads-changed", onChange));
      }
      if (options.connect !== false) provider.connect();
      return provider;
    },
    documents: ({ signal } = {}) =>
      life.read(
        host,
        async (ended) => (await directory()).listDocuments(host, life, ended),
        signal,
      ),
    onDocuments(listener) {
      const stop = new AbortController();
      directory().then(
        ({ watchDocuments }) => watchDocuments(host, life, listener, stop.signal),
        host.core.device.onBug,
      );
      return () => stop.abort();
    },
    deleteDocument: (name, { signal } = {}) =>
      life.run(
        async (ended) => (await directory()).deleteDocument(host, life, name, ended),
        signal,
      ),
    lateEdits: () => life.read(host, async () => (await directory()).listLateEdits(host, life)),
    authors: async (provider) => authorsOf(host, provider),
  };
}

function checkDocument(doc: SharedDocument): void {
  if (doc instanceof Y.Doc ? !doc.isDestroyed : isHandle(doc)) return;
  let problem = "must be a Y.Doc or an automerge-repo DocHandle";
  if (doc instanceof Y.Doc) problem = "is destroyed";
  else if ("clientID" in doc)
    problem = "comes from a second copy of Yjs. Import Yjs as an ES module, and run `npm dedupe`";
  throw new SkeinError("invalid-input", `\`doc\` ${problem}.`);
}

const isHandle = (doc: AutomergeHandle): boolean =>
  typeof doc.update === "function" && typeof doc.whenReady === "function";

/** Undefined unless `handle` is a handle that is ready. */
function documentOf(handle: SharedDocument): unknown {
  try {
    return (handle as AutomergeHandle).doc();
  } catch {
    return undefined;
  }
}

async function loadBinding(
  { core }: DocumentHost,
  doc: SharedDocument,
  latest: () => unknown,
): Promise<Bind> {
  if (doc instanceof Y.Doc) return (context) => new YjsBinding(doc, context);
  await Promise.all([core.device.platform.loadAutomerge(), doc.whenReady()]);
  await loadLibrary();
  return (context) => new AutomergeBinding(doc, latest, context);
}
