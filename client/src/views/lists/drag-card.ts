/** Drags a card to another lane of its board: with a mouse from anywhere, by touch from its grip. */

const startPx = 6;
/** The board scrolls while the pointer is this close to a side. */
const edgePx = 48;
const scrollPxPerFrame = 10;

/** Call it on `pointerdown`. `onDrop` receives the `data-lane` of the lane under the pointer. */
export function dragCard(
  down: PointerEvent,
  card: HTMLElement,
  onDrop: (lane: number) => void,
): void {
  const { target, button, pointerType, pointerId } = down;
  const board = card.closest(".base-board");
  // React also passes on the events of the card's menu.
  if (!(target instanceof Element) || !card.contains(target) || board === null) return;
  if (button !== 0 || target.closest("button")) return;
  if (pointerType !== "mouse" && !target.closest(".base-grip")) return;

  const { left, top, width } = card.getBoundingClientRect();
  const over = new AbortController();
  let pointer = down;
  let ghost: HTMLElement | undefined;
  let lane: HTMLElement | undefined;

  const findLane = (): void => {
    const under = document.elementFromPoint(pointer.clientX, pointer.clientY);
    lane?.removeAttribute("data-target");
    lane = (board.contains(under) && under?.closest<HTMLElement>("[data-lane]")) || undefined;
    lane?.setAttribute("data-target", "");
  };
  const eachFrame = (): void => {
    if (over.signal.aborted) return;
    const sides = board.getBoundingClientRect();
    if (pointer.clientX < sides.left + edgePx) board.scrollBy(-scrollPxPerFrame, 0);
    if (pointer.clientX > sides.right - edgePx) board.scrollBy(scrollPxPerFrame, 0);
    findLane();
    requestAnimationFrame(eachFrame);
  };
  const move = (event: PointerEvent): void => {
    if (event.pointerId !== pointerId) return;
    pointer = event;
    const [x, y] = [event.clientX - down.clientX, event.clientY - down.clientY];
    if (ghost === undefined) {
      if (Math.hypot(x, y) < startPx) return;
      ghost = Object.assign(card.cloneNode(true) as HTMLElement, { inert: true });
      ghost.classList.add("base-ghost");
      Object.assign(ghost.style, { left: `${left}px`, top: `${top}px`, width: `${width}px` });
      document.body.append(ghost);
      card.setAttribute("data-dragged", "");
      // With the pointer captured, releasing it does not follow the card's link.
      board.setPointerCapture(pointerId);
      eachFrame();
    }
    ghost.style.translate = `${x}px ${y}px`;
  };
  const end = (): void => {
    over.abort();
    ghost?.remove();
    lane?.removeAttribute("data-target");
    card.removeAttribute("data-dragged");
  };
  const drop = (event: PointerEvent): void => {
    if (event.pointerId !== pointerId) return;
    if (ghost !== undefined) findLane();
    end();
    if (lane !== undefined) onDrop(Number(lane.dataset["lane"]));
  };
  const cancelOnEscape = (event: KeyboardEvent): void => {
    if (event.key !== "Escape") return;
    event.stopPropagation();
    end();
  };
  const options = { capture: true, signal: over.signal };
  addEventListener("pointermove", move, options);
  addEventListener("pointerup", drop, options);
  addEventListener("pointercancel", end, options);
  addEventListener("keydown", cancelOnEscape, options);
}
