/**
 * One client's prepared frames in a single buffer. As a million separate buffers they cause garbage
 * collection pauses in the load generator, which would be measured as the server's latency.
 */
export interface Prepared {
  readonly bytes: Buffer;
  readonly ends: Uint32Array;
}

export function prepare(frames: readonly Buffer[]): Prepared {
  let end = 0;
  const ends = Uint32Array.from(frames, ({ length }) => (end += length));
  return { bytes: Buffer.concat(frames), ends };
}

export function frameAt({ bytes, ends }: Prepared, index: number): Buffer {
  if (index >= ends.length) throw new Error("no more was prepared");
  return bytes.subarray(index === 0 ? 0 : ends[index - 1], ends[index]);
}
