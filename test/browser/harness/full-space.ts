import type { Page } from "@playwright/test";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { decodeFrame, encodeFrame } from "@skein/shared/protocol/codec.ts";
import { codes } from "@skein/shared/protocol/codes.ts";

/** Reloads the page with its open space refused by the relay, which stands in for 3,000 devices. */
export async function reloadAsFull(page: Page): Promise<void> {
  const full = page.url();
  await page.routeWebSocket(/\/sync/, (socket) => {
    const server = socket.connectToServer();
    socket.onMessage((bytes) => {
      const frame = decodeFrame(Buffer.from(bytes));
      if (isMalformed(frame) || frame.type !== "hello" || !full.includes(frame.tag))
        return server.send(bytes);
      const refusal = {
        code: codes.tooLarge,
        retryAfterMs: 0,
        detail: "3000 logs are the most in a space",
      };
      socket.send(Buffer.from(encodeFrame({ type: "leave", yourSpace: frame.space, ...refusal })));
    });
  });
  await page.reload();
}
