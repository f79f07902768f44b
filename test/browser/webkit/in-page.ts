/** Functions that are serialised and run in the page, so they can use nothing outside themselves. */

type Aimed = Document & { testTarget?: Element; testHit?: Promise<boolean> };

/** The centre of the first match that can be clicked, or an empty list. Remembers that element. */
export async function centreOf(selector: string, pattern: string): Promise<number[]> {
  for (const element of document.querySelectorAll<HTMLInputElement>(selector)) {
    const name = element.ariaLabel ?? (element.labels?.[0] ?? element).textContent;
    if (!new RegExp(pattern).test(name.trim())) continue;
    if (element.matches(":disabled, [aria-disabled=true]")) continue;
    element.scrollIntoView({ block: "nearest" });
    const centre = async (): Promise<[number, number]> => {
      await new Promise(requestAnimationFrame);
      const { x, y, width, height } = element.getBoundingClientRect();
      return [Math.round(x + width / 2), Math.round(y + height / 2)];
    };
    const [before, point] = [await centre(), await centre()];
    if (String(before) === String(point) && element.contains(document.elementFromPoint(...point))) {
      (document as Aimed).testTarget = element;
      return point;
    }
  }
  return [];
}

/** Allocates until an element that had survived earlier collections is freed. */
export async function collectGarbage(): Promise<void> {
  const held = [document.createElement("input"), document.createElement("input")];
  let freed = 0;
  const registry = new FinalizationRegistry(() => freed++);
  held.forEach((element) => registry.register(element, undefined));
  const ballast: ArrayBuffer[] = [];
  while (held.pop()) {
    const target = freed + 1;
    const isFreed = (): boolean => freed >= target;
    while (!isFreed()) {
      if (ballast.push(new ArrayBuffer(8 << 20)) > 64) ballast.shift();
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
  }
  // Keeps the registry alive until here.
  registry.unregister(held);
}

/** Swallows the next click if the layout has moved the remembered element away from the pointer. */
export function guardClick(): void {
  const page: Aimed = document;
  const guard = new AbortController();
  page.testHit = new Promise((resolve) => {
    let isHit: boolean | undefined;
    const check = (event: Event): void => {
      isHit ??= page.testTarget?.contains(event.target as Node) === true;
      if (!isHit) {
        event.preventDefault();
        event.stopImmediatePropagation();
      }
      if (event.type !== "pointerup") return;
      // The click event follows in the same task.
      setTimeout(() => guard.abort());
      resolve(isHit);
    };
    for (const type of ["pointerdown", "mousedown", "pointerup", "mouseup", "click"])
      addEventListener(type, check, { capture: true, signal: guard.signal });
  });
}

export async function clickHasHit(): Promise<boolean | undefined> {
  return (document as Aimed).testHit;
}
