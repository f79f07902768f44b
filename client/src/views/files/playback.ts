/** Allows one source of sound at a time. */

let recordings = 0;

function pauseAll(except?: HTMLMediaElement): void {
  for (const player of document.querySelectorAll<HTMLMediaElement>("audio, video.file-player")) {
    if (player !== except) player.pause();
  }
}

/**
 * Call this when a player starts, to pause the others. During a recording it pauses this player
 * too, because a slow download can start it late.
 */
export function playAlone(player: HTMLMediaElement): void {
  // If two players start together, the first has already paused the second.
  if (!player.paused) pauseAll(recordings > 0 ? undefined : player);
}

/** Keeps all players paused until the returned function is called. */
export function silencePlayers(): () => void {
  recordings++;
  pauseAll();
  return () => void recordings--;
}
