/** Allows one source of sound at a time. */

let recordings = 0;

function pauseAll(except?: HTMLMediaElement): void {
  for (const player of document.querySelectorAll<HTMLMediaElement>("audio, video.file-player")) {
    if (player !== except) player.pause();
  }
}

/** Call when a player starts. During a recording it is paused too: a slow download can start it late. */
export function playAlone(player: HTMLMediaElement): void {
  // Of two players that start together, the first has paused the second by now.
  if (!player.paused) pauseAll(recordings > 0 ? undefined : player);
}

/** Keeps all players paused until the returned function is called. */
export function silencePlayers(): () => void {
  recordings++;
  pauseAll();
  return () => void recordings--;
}
