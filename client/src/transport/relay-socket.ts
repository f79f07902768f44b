/**
 * Wraps a WebSocket to a relay as a `Wire`, with one binary frame per message. It reports opening
 * and closing at most once each, and times out a slow handshake.
 */
import type { Code } from "@skein/shared/protocol/codes.ts";
import type { Wire } from "@skein/shared/sync/connection.ts";

export interface SocketEvents {
  onOpen(wire: Wire): void;
  /** The receiver owns the bytes. */
  onFrame(frame: Uint8Array): void;
  /** @param code of the WebSocket close frame; 1006 if there was none. */
  onClosed(code: number, reason: string): void;
}

/** Each method stops all events immediately. */
export interface RelaySocket {
  close(afterMs?: number): void;
  /**
   * Closes the socket when its handshake ends, because browsers log a warning for one that is closed
   * earlier. The wait is limited, since they open only one socket to a host at a time.
   */
  closeOnceOpen(withinMs: number): void;
}

/** The handshake timeout. A host that drops packets never replies at all. */
const openWithinMs = 10_000;

const abnormal = 1006;

/** Opens the socket. Frames sent after it closes are dropped. */
export function openRelaySocket(
  address: string,
  newSocket: (address: string) => WebSocket,
  events: SocketEvents,
): RelaySocket {
  let socket: WebSocket;
  try {
    socket = newSocket(address);
  } catch (error) {
    // A content security policy or malformed address is treated like a refused connection.
    queueMicrotask(() => events.onClosed(abnormal, String(error)));
    return { close() {}, closeOnceOpen() {} };
  }
  socket.binaryType = "arraybuffer";
  const listeners = new AbortController();
  const { signal } = listeners;
  const deadline = setTimeout(() => {
    finish(abnormal, "no answer");
    socket.close();
  }, openWithinMs);

  function finish(code: number, reason: string): void {
    if (signal.aborted) return;
    detach();
    events.onClosed(code, reason);
  }
  function detach(): void {
    clearTimeout(deadline);
    listeners.abort();
  }

  const wire: Wire = {
    send(frame) {
      // Sending on a closing socket would only log a warning.
      if (socket.readyState === socket.OPEN) socket.send(frame as Uint8Array<ArrayBuffer>);
    },
    close(code) {
      detach();
      socket.close(...closeArguments(code));
    },
  };

  socket.addEventListener(
    "open",
    () => {
      // The `ws` package ignores the listener's abort signal.
      if (signal.aborted) return;
      clearTimeout(deadline);
      events.onOpen(wire);
    },
    { signal },
  );
  socket.addEventListener(
    "message",
    ({ data }: MessageEvent<unknown>) => {
      // Text is not part of the protocol. Pass on an empty frame, which ends the connection with an
      // error code.
      events.onFrame(data instanceof ArrayBuffer ? new Uint8Array(data) : new Uint8Array(0));
    },
    { signal },
  );
  socket.addEventListener("close", ({ code, reason }) => finish(code, reason), { signal });
  return {
    close(afterMs = 0) {
      detach();
      if (afterMs === 0) socket.close();
      else setTimeout(() => socket.close(), afterMs);
    },
    closeOnceOpen(withinMs) {
      detach();
      const limit = setTimeout(() => socket.close(), withinMs);
      socket.addEventListener("open", () => socket.close());
      socket.addEventListener("close", () => clearTimeout(limit));
    },
  };
}

/** Pages may close with 1000 and 3000–4999 only. */
const closeArguments = (code: Code): [] | [number] =>
  code === 1000 || code >= 3_000 ? [code] : [];
