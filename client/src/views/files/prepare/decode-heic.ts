/** Decodes HEIC in a worker, for browsers without a decoder of their own. */
import { scriptUrl } from "../../../platform/trusted-types.ts";
// oxlint-disable-next-line import/default -- Vite makes it of the query.
import workerAddress from "../../../worker/heic-worker.ts?worker&url";
import { withColourProfile } from "./heic-colour.ts";

/** It includes the download of the decoder. */
const decodeMsMax = 120_000;

/** Rejects if the photo is damaged or the decoder cannot be loaded. */
export async function decodeHeic(file: Blob): Promise<ImageBitmap> {
  // WebAssembly never returns memory, so each photo gets a new worker.
  const worker = new Worker(scriptUrl(workerAddress), { type: "module" });
  const { promise, resolve } = Promise.withResolvers<ImageData | null>();
  worker.addEventListener("message", ({ data }: MessageEvent<ImageData | null>) => resolve(data));
  worker.addEventListener("error", () => resolve(null));
  const timer = setTimeout(() => resolve(null), decodeMsMax);
  worker.postMessage(file, []);
  const pixels = await promise;
  clearTimeout(timer);
  worker.terminate();
  // Untranslated: for developers.
  if (pixels === null) throw new Error("The HEIC photo could not be decoded.");
  return withColourProfile(pixels, file);
}
