/**
 * Shows a PDF in a frame without an origin or network access. The frame parses a stranger's file, so its messages
 * are not trusted either.
 */
import { formatBytes } from "../../../language/formatting.ts";
import { language, t } from "../../../language/t.ts";
import { Cell } from "../../../platform/observable.ts";
import { parseUrl } from "../../../platform/parse-url.ts";
import type { FromFrame, Opening, ToFrame } from "./frame-messages.ts";
import { loadReaderPage } from "./reader-page.ts";

/** pdf.js holds the whole file in memory. */
const pdfBytesMax = 100_000_000;

/** Explains why a file of this size is not shown, or returns undefined. */
export const sizeProblem = (bytes: number): string | undefined =>
  bytes > pdfBytesMax
    ? t("This PDF is larger than {size}. Save it to open it in another app.", {
        size: formatBytes(pdfBytesMax),
      })
    : undefined;

export interface ReaderState {
  /** Both are 0 until the PDF is open. */
  readonly page: number;
  readonly pages: number;
  readonly problem?: string;
}

const failures = new Map([
  ["encrypted", t("This PDF is protected by a password. Save it to open it in another app.")],
  ["damaged", t("This PDF is damaged, or is not a PDF. Ask for another copy.")],
]);

export class PdfReader {
  readonly state = new Cell<ReaderState>({ page: 0, pages: 0 });
  #port: MessagePort | undefined;

  /** Adds the frame to `host`, until `signal` aborts. Failures appear in `state`. */
  async show(
    host: HTMLElement,
    name: string,
    content: Promise<Blob | undefined>,
    signal: AbortSignal,
  ): Promise<void> {
    const [src, bytes] = await Promise.all([
      loadReaderPage().catch(() => undefined),
      content.then((blob) => blob?.arrayBuffer()).catch(() => undefined),
    ]);
    if (signal.aborted) return;
    if (bytes === undefined) return this.#fail(t("The file could not be read."));
    if (src === undefined)
      return this.#fail(t("The PDF reader could not be loaded. Go online and reload the app."));
    const frame = Object.assign(document.createElement("iframe"), { src, title: name });
    const { port1, port2 } = new MessageChannel();
    this.#port = port1;
    port1.addEventListener("message", ({ data }) => this.#receive(data as FromFrame, frame));
    port1.start();
    const opening: Opening = { bytes, name, language };
    const open = () => frame.contentWindow?.postMessage(opening, "*", [port2, bytes]);
    frame.addEventListener("load", open, { once: true });
    host.append(frame);
    signal.addEventListener("abort", () => {
      port1.close();
      frame.remove();
    });
  }

  send(message: ToFrame): void {
    this.#port?.postMessage(message);
  }

  #fail(problem: string): void {
    this.state.set({ ...this.state.get(), problem });
  }

  #receive(message: FromFrame, frame: HTMLIFrameElement): void {
    switch (message.kind) {
      case "page": {
        const [page, pages] = [Number(message.page), Number(message.pages)];
        return this.state.set({ ...this.state.get(), page, pages });
      }
      case "failed":
        frame.remove();
        return this.#fail(
          failures.get(message.reason) ??
            t("This browser cannot show this PDF. Save it to open it in another app."),
        );
      case "incomplete":
        return this.#fail(t("Some pages of this PDF are damaged and cannot be shown."));
      case "link":
        return openLink(message.address);
      // Events do not leave a frame. Without these, the app would lock itself while its user reads.
      case "input":
        return void frame.dispatchEvent(new WheelEvent("wheel", { bubbles: true }));
      case "escape":
        return void frame.dispatchEvent(
          new KeyboardEvent("keydown", { key: "Escape", bubbles: true }),
        );
    }
  }
}

/** A click in the frame also activates this page, so the frame cannot open a link by itself. */
function openLink(address: string): void {
  const url = parseUrl(address);
  if (!navigator.userActivation.isActive || !url || !/^(?:https?|mailto):$/u.test(url.protocol))
    return;
  const how = { href: url.href, target: "_blank", rel: "noopener noreferrer" };
  Object.assign(document.createElement("a"), how).click();
}
