/**
 * Plays the sound of a call's participants. Safari starts sound and changes its speaker only during
 * a gesture, so the players of those who join later exist from the start.
 */
import { otherParticipantsMax } from "../platform/call-port.ts";

export class CallPlayers {
  readonly #players = Array.from({ length: otherParticipantsMax }, () => new Audio());
  readonly #onBlocked: (isBlocked: boolean) => void;

  /** @param onBlocked reports whether the browser refuses to play until `resume` is called. */
  constructor(onBlocked: (isBlocked: boolean) => void) {
    this.#onBlocked = onBlocked;
  }

  /** Plays the track until the result is called. */
  play(track: MediaStreamTrack): () => void {
    const player = this.#players.find(({ srcObject }) => srcObject === null);
    if (player === undefined) return () => {};
    player.srcObject = new MediaStream([track]);
    this.resume();
    return () => {
      player.srcObject = null;
      this.resume();
    };
  }

  /** Starts the paused players. It can succeed during a gesture, or while something is captured. */
  resume(): void {
    const paused = this.#players.filter((player) => player.srcObject !== null && player.paused);
    void Promise.allSettled(paused.map((player) => player.play())).then(() =>
      this.#onBlocked(this.#players.some((player) => player.srcObject !== null && player.paused)),
    );
  }

  /** Call this during a gesture. Rejects if the browser refuses. */
  async chooseSpeaker(id: string): Promise<void> {
    await Promise.all(this.#players.map((player) => player.setSinkId(id)));
  }
}
