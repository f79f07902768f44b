/** An empty page on an origin of its own, with `skein/browser` and Yjs as globals. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { bundleBrowser } from "../../../scripts/package/browser.ts";
import { buildSdkPage } from "../../support/sdk-page.ts";

export interface SdkSite {
  readonly origin: string;
  close(): void;
}

/** By default it serves no chunk that loads on demand, so tests show that a page needs none. */
export async function startSdkSite({ withLazyChunks = false } = {}): Promise<SdkSite> {
  const chunks = await buildSdkPage(await bundleBrowser(), undefined, withLazyChunks);
  const page = `<script type="module" src="/${chunks[0]!.fileName}"></script>Hello`;
  const server = createServer(({ url }, response) => {
    const chunk = chunks.find(({ fileName }) => url === `/${fileName}`);
    response.setHeader("content-type", chunk ? "text/javascript" : "text/html");
    response.end(chunk?.code ?? page);
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  return { origin: `http://127.0.0.1:${port}`, close: () => void server.close() };
}
