/** A protocol-independent interface for a load test client in a room. */

export interface Member {
  /** The number of messages received from others. */
  readonly heard: number;
  /** Sent messages that await acknowledgement, if the server sends any. Must fit in one window. */
  readonly unconfirmed?: number;
  /** Called for each long message (a latency probe). Only one client per server sends them. */
  onLong: (() => void) | undefined;
  /** Sends its next message to the rest of the room. */
  say(): void;
  /** Performs a real client's periodic work. Called once a second. */
  tick(): void;
  /** Stops reading permanently. */
  stall(): void;
  close(): void;
}

/** Clients for one kind of server. Their messages are prepared once and reused in every round. */
export interface Crowd {
  enter(port: number, room: number, seat: number): Promise<Member>;
}

export interface Size {
  readonly rooms: number;
  readonly seats: number;
  /** The number of writers per room. */
  readonly writers: number;
  /** The maximum messages per writer. */
  readonly messages: number;
  /** The number of latency probes. The first writer of the first room sends only these. */
  readonly long: number;
}

/** The minimum size of a latency probe. */
export const longBytes = 400;

/** The number of messages that a seat sends. */
export function messagesOf(size: Size, room: number, seat: number): number {
  if (isAsker(room, seat)) return size.long;
  return seat < size.writers ? size.messages : 0;
}

/** Whether this seat sends the latency probes. */
export const isAsker = (room: number, seat: number): boolean => room === 0 && seat === 0;
