/** Implements `space.connect`. */
import * as Y from "yjs";
import type { Bind, DocumentHost } from "./documents/binding.ts";
import { DocumentProvider } from "./documents/provider.ts";
import { watchSubdocuments, YjsBinding } from "./documents/yjs-binding.ts";
import { SkeinError } from "./errors.ts";
import type { Lifetime } from "./lifetime.ts";
import type { AutomergeHandle, DocumentSpace, SharedDocument } from "./provider-types.ts";

export function documentsFacade(host: DocumentHost, life: Lifetime): DocumentSpace {
  return {
    connect(name, doc, options = {}) {
      life.checkOpen();
      checkDocument(doc);
      const provider = new DocumentProvider(host, life, name, doc, options.awareness, () =>
        loadBinding(host, doc),
      );
      if (doc instanceof Y.Doc) {
        const destroy = (): void => provider.destroy();
        doc.on("destroy", destroy);
        provider.onDestroy.on(() => doc.off("destroy", destroy));
        provider.onDestroy.on(watchSubdocuments(doc, (error) => provider.report(error)));
      }
      if (options.connect !== false) provider.connect();
      return provider;
    },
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

async function loadBinding({ core }: DocumentHost, doc: SharedDocument): Promise<Bind> {
  if (doc instanceof Y.Doc) return (context) => new YjsBinding(doc, context);
  const [{ AutomergeBinding, loadLibrary }] = await Promise.all([
    import("./documents/automerge-binding.ts"),
    core.device.platform.loadAutomerge(),
    doc.whenReady(),
  ]);
  await loadLibrary();
  return (context) => new AutomergeBinding(doc, context);
}
