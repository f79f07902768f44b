/** Synthesises the tones of an incoming and an outgoing call. */

/** Each note is a frequency in hertz, a start and a length in seconds. */
const tones = {
  ring: {
    volume: 0.2,
    seconds: 3,
    notes: [
      [660, 0, 0.25],
      [880, 0.3, 0.25],
      [660, 0.6, 0.25],
      [880, 0.9, 0.4],
    ],
  },
  ringback: { volume: 0.08, seconds: 4, notes: [[425, 0, 1]] },
} as const;

/** Repeats the tone until the result is called. Browsers stay silent in a tab that had no input yet. */
export function playTone(name: keyof typeof tones): () => void {
  const context = new AudioContext();
  const stopped = Promise.withResolvers<void>();
  const source = new AudioBufferSourceNode(context, { buffer: render(context, name), loop: true });
  source.connect(context.destination);
  // Every tab shows an incoming call, but only one that can make sound should ring.
  const play = (): Promise<void> => {
    if (context.state === "running") source.start();
    return stopped.promise;
  };
  context
    .resume()
    .then(() => navigator.locks.request("skein.tone", play))
    .catch(() => {
      // The tone was stopped before the browser allowed it.
    });
  return () => {
    stopped.resolve();
    void context.close();
  };
}

function render(context: AudioContext, name: keyof typeof tones): AudioBuffer {
  const { volume, seconds, notes } = tones[name];
  const rate = context.sampleRate;
  const buffer = context.createBuffer(1, seconds * rate, rate);
  const samples = buffer.getChannelData(0);
  for (const [hertz, start, length] of notes) {
    const [first, count] = [Math.floor(start * rate), Math.floor(length * rate)];
    for (let at = 0; at < count; at++) {
      // Fading in and out for 20 ms avoids clicks.
      const fade = Math.min(1, Math.min(at, count - at) / (0.02 * rate));
      samples[first + at] = volume * fade * Math.sin((2 * Math.PI * hertz * at) / rate);
    }
  }
  return buffer;
}
