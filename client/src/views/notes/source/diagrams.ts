/**
 * Draws Mermaid diagrams. Mermaid needs inline styles and `innerHTML`, which this page forbids, so it runs in a frame
 * without an origin or network access (client/renderers.ts). Its SVG is shown only as an image.
 */
import { t } from "../../../language/t.ts";

type Reply = { readonly svg: string } | { readonly error: string };

/** Debounces rendering, because each keystroke replaces the element. */
const settleMs = 250;
const replyWithinMs = 30_000;

let frame: Promise<HTMLIFrameElement> | undefined;

export async function drawDiagram(element: HTMLElement, source: string): Promise<void> {
  await new Promise((done) => setTimeout(done, settleMs));
  if (!element.isConnected) return;
  frame ??= openFrame().catch((error: unknown) => {
    frame = undefined;
    throw error;
  });
  const reply = await ask(await frame, source);
  if ("error" in reply) throw new Error(reply.error);
  const src = `data:image/svg+xml,${encodeURIComponent(reply.svg)}`;
  element.replaceChildren(Object.assign(new Image(), { src, alt: t("Diagram") }));
}

async function openFrame(): Promise<HTMLIFrameElement> {
  const src = String(import.meta.env["MERMAID_PAGE"]);
  const response = await fetch(src);
  // A `sandbox` attribute would bypass the service worker, so the sandbox has to come in a header.
  if (!response.ok || !response.headers.get("Content-Security-Policy")?.includes("sandbox")) {
    throw new Error(
      t("This server does not provide the diagram renderer. Reload to update the app."),
    );
  }
  await response.blob();
  const element = Object.assign(document.createElement("iframe"), {
    src,
    className: "diagram-frame",
    inert: true,
    ariaHidden: "true",
  });
  await new Promise((loaded) => {
    element.addEventListener("load", loaded);
    document.body.append(element);
  });
  return element;
}

function ask({ contentWindow }: HTMLIFrameElement, source: string): Promise<Reply> {
  const { port1, port2 } = new MessageChannel();
  return new Promise<Reply>((done) => {
    setTimeout(() => done({ error: t("The diagram took too long to draw.") }), replyWithinMs);
    port1.addEventListener("message", ({ data }) => done(data as Reply));
    port1.start();
    contentWindow?.postMessage(source, "*", [port2]);
  }).finally(() => port1.close());
}
