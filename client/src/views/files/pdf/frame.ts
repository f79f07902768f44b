/**
 * Runs in the sandboxed frame (client/pdf-page.ts), and shows one PDF with pdf.js's viewer, which draws pages as they
 * come into view. The viewer gets no scripting manager, so it runs none of the PDF's scripts.
 */
import {
  AnnotationEditorType,
  AnnotationMode,
  getDocument,
  GlobalWorkerOptions,
  PasswordException,
  TouchManager,
} from "pdfjs-dist/legacy/build/pdf.mjs";
// oxlint-disable-next-line import/default -- Vite generates this export.
import PdfWorker from "pdfjs-dist/legacy/build/pdf.worker.min.mjs?worker&inline";
import { EventBus, PDFLinkService, PDFViewer } from "pdfjs-dist/legacy/web/pdf_viewer.mjs";
import type { FromFrame, Opening, ToFrame } from "./frame-messages.ts";

type Tell = (message: FromFrame) => void;

/** A phone's browser ends a page whose canvases take too much memory. */
const canvasPixelsMax = 2 ** 23;
/** While zooming, pages are stretched. They are drawn again after this pause. */
const drawingDelay = 300;
/** The icon of a comment. pdf.js appends a file name, which becomes the fragment. */
const commentIcon = `data:image/svg+xml,${encodeURIComponent(
  '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 8 8"><path d="M1 1h6v4H4L2 7V5H1z" fill="gold" stroke="#000" stroke-width=".3"/></svg>',
)}#`;

/** Reads character maps, fonts and picture decoders from this page. */
class EmbeddedData {
  async fetch({ filename }: { readonly filename: string }): Promise<Uint8Array> {
    const base64 = document.getElementById(filename)?.textContent;
    if (!base64) throw new Error(`${filename} is not included.`);
    return Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
  }
}

function createViewer(container: HTMLDivElement, tell: Tell): PDFViewer {
  const eventBus = new EventBus();
  const linkService = new PDFLinkService({ eventBus });
  // With a real `href`, the browser could connect to its host before any click.
  linkService.addLinkAttributes = (link, address) => {
    Object.assign(link, { href: "#", title: address });
    link.addEventListener("click", (event) => {
      event.preventDefault();
      tell({ kind: "link", address });
    });
  };
  const viewer = new PDFViewer({
    container,
    eventBus,
    linkService,
    annotationMode: AnnotationMode.ENABLE,
    annotationEditorMode: AnnotationEditorType.DISABLE,
    imageResourcesPath: commentIcon,
    maxCanvasPixels: canvasPixelsMax,
  });
  linkService.setViewer(viewer);
  const tellPage = () =>
    tell({ kind: "page", page: viewer.currentPageNumber, pages: viewer.pagesCount });
  eventBus.on("pagesinit", () => {
    viewer.currentScaleValue = "auto";
    // pdf.js labels them in English.
    for (const page of container.querySelectorAll<HTMLElement>(".page")) {
      page.removeAttribute("data-l10n-id");
      page.ariaLabel = page.dataset["pageNumber"] ?? "";
    }
    tellPage();
  });
  eventBus.on("pagechanging", tellPage);
  eventBus.on("pagerendered", ({ error }: { readonly error: unknown }) => {
    if (error) tell({ kind: "incomplete" });
  });
  return viewer;
}

function watchGestures(viewer: PDFViewer, tell: Tell): void {
  // A touchpad's pinch arrives as a wheel event with Ctrl.
  const onWheel = (event: WheelEvent) => {
    if (!event.ctrlKey) return;
    event.preventDefault();
    const scaleFactor = Math.exp(-Math.max(-20, Math.min(20, event.deltaY)) / 100);
    viewer.updateScale({ scaleFactor, origin: [event.clientX, event.clientY], drawingDelay });
  };
  addEventListener("wheel", onWheel, { passive: false });
  const pinching = {
    container: window,
    signal: new AbortController().signal,
    onPinching: (origin: number[], before: number, after: number) =>
      viewer.updateScale({ scaleFactor: after / before, origin, drawingDelay }),
  };
  void new TouchManager(pinching as never);
  addEventListener("keydown", (event) => {
    if (event.key === "Escape") tell({ kind: "escape" });
    if (!["+", "=", "-"].includes(event.key)) return;
    event.preventDefault();
    viewer.updateScale({ steps: event.key === "-" ? -1 : 1 });
  });
  addEventListener("resize", () => {
    if (viewer.currentScaleValue === "auto") viewer.currentScaleValue = "auto";
  });
  for (const type of ["keydown", "pointerdown", "wheel"])
    addEventListener(type, () => tell({ kind: "input" }), { capture: true, passive: true });
}

async function show({ bytes, name, language }: Opening, port: MessagePort): Promise<void> {
  const tell: Tell = (message) => port.postMessage(message);
  document.title = name;
  document.documentElement.lang = language;
  const container = document.createElement("div");
  Object.assign(container, { className: "pages", role: "main", ariaLabel: name, tabIndex: 0 });
  container.append(Object.assign(document.createElement("div"), { className: "pdfViewer" }));
  document.body.append(container);
  const viewer = createViewer(container, tell);
  watchGestures(viewer, tell);
  port.addEventListener("message", ({ data }: MessageEvent<ToFrame>) => {
    if (data.kind === "zoom") viewer.updateScale({ steps: data.steps });
    else viewer.currentPageNumber = data.page;
  });
  port.start();
  try {
    const worker = new PdfWorker();
    worker.addEventListener("error", () => tell({ kind: "failed", reason: "browser" }));
    GlobalWorkerOptions.workerPort = worker;
    const pdf = await getDocument({ data: bytes, BinaryDataFactory: EmbeddedData }).promise;
    // The viewer only logs it if the first page is unreadable.
    await pdf.getPage(1);
    viewer.setDocument(pdf);
    (viewer.linkService as PDFLinkService).setDocument(pdf);
    container.focus({ focusVisible: false });
  } catch (error) {
    tell({ kind: "failed", reason: error instanceof PasswordException ? "encrypted" : "damaged" });
  }
}

addEventListener("message", ({ data, source, ports: [port] }: MessageEvent<Opening>) => {
  if (source === parent && port !== undefined) void show(data, port);
});
