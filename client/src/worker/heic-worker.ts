/** A worker that decodes one HEIC photo with libheif. It replies with null if that fails. */
import createLibheif from "libheif-js/libheif-wasm/libheif.js";
import wasmAddress from "libheif-js/libheif-wasm/libheif.wasm?url";

declare const self: DedicatedWorkerGlobalScope;

/** The package's typings omit its JavaScript API. */
interface Libheif {
  readonly HeifDecoder: new () => { decode(bytes: Uint8Array): HeifImage[] };
}

interface HeifImage {
  is_primary(): boolean;
  get_width(): number;
  get_height(): number;
  display(target: ImageData, onDone: (filled: ImageData | null) => void): void;
}

async function decode(file: Blob): Promise<ImageData | null> {
  const wasmBinary = await (await fetch(wasmAddress)).arrayBuffer();
  const { HeifDecoder } = createLibheif({ wasmBinary }) as unknown as Libheif;
  const images = new HeifDecoder().decode(new Uint8Array(await file.arrayBuffer()));
  const image = images.find((each) => each.is_primary());
  if (image === undefined) return null;
  const target = new ImageData(image.get_width(), image.get_height());
  return new Promise((done) => image.display(target, done));
}

const reply = (pixels: ImageData | null): void =>
  self.postMessage(pixels, pixels === null ? [] : [pixels.data.buffer]);

self.addEventListener("message", ({ data }: MessageEvent<Blob>) => {
  decode(data).then(reply, () => reply(null));
});
// libheif decodes in a timer, where nothing else can catch an error.
self.addEventListener("unhandledrejection", () => reply(null));
