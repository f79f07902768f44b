/** Resolves after `count` frames have been painted, or after 500 ms in a hidden tab. */
export function afterFrames(count: 1 | 2): Promise<void> {
  return new Promise((resolve) => {
    const drawn = () => setTimeout(resolve);
    requestAnimationFrame(count === 1 ? drawn : () => requestAnimationFrame(drawn));
    setTimeout(resolve, 500);
  });
}
