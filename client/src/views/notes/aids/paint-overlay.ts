/** Draws find matches and comment ranges as boxes over the text, where CSS highlights are missing. */
import "./paint-overlay.css";

const removers = new Map<string, () => void>();

/** Replaces the boxes of `look`. They lie outside the editable element, so typing is unaffected. */
export function paintOverlay(look: string, ranges: readonly Range[]): void {
  removers.get(look)?.();
  removers.delete(look);
  const host = ranges[0]?.startContainer.parentElement?.closest(".editor");
  if (!host || !/^(found|comment)/.test(look)) return;
  const layer = host.appendChild(document.createElement("div"));
  layer.className = "paint-overlay";
  layer.dataset["look"] = look;
  const draw = (): void => {
    const origin = layer.getBoundingClientRect();
    const boxes = ranges
      .flatMap((range) => [...range.getClientRects()])
      .map(({ x, y, width, height }) => {
        const box = document.createElement("div");
        Object.assign(box.style, {
          left: `${x - origin.x}px`,
          top: `${y - origin.y}px`,
          width: `${width}px`,
          height: `${height}px`,
        });
        return box;
      });
    layer.replaceChildren(...boxes);
  };
  // The observer also fires once at the start, which draws the boxes.
  const resizes = new ResizeObserver(draw);
  resizes.observe(host);
  // Tables and code blocks scroll sideways within the note.
  host.addEventListener("scroll", draw, true);
  removers.set(look, () => {
    resizes.disconnect();
    host.removeEventListener("scroll", draw, true);
    layer.remove();
  });
}
