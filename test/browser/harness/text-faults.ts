/** Finds untranslated and clipped text on a page in the pseudo-locale. The functions run in the page. */

/** The pseudo-locale has no ASCII letters, so the test's own names and messages must have none either. */
export function untranslatedTexts(): string[] {
  const exempt =
    "code, kbd, noscript, #load-failure, body [lang], .linking-words, [frimousse-emoji], [frimousse-category-header-sizer]";
  const fromIntl =
    /\d\s(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]*|(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun)(?:[a-z]*day)?\b/g;
  const names =
    /https?:\S+|\b(?:Skein|general|localhost|Chrome|Linux|(?:(?:Ctrl|Alt|Shift)\W)+\w+)\b/g;
  const attributes = [
    "aria-label",
    "aria-description",
    "aria-roledescription",
    "aria-valuetext",
    "alt",
    "title",
    "placeholder",
  ];
  return [...document.body.querySelectorAll("*")]
    .filter((element) => element.closest(exempt) === null)
    .flatMap((element) => [
      ...[...element.childNodes].map((node) => (node instanceof Text ? node.data : "")),
      ...attributes.map((name) => element.getAttribute(name) ?? ""),
      ...["::before", "::after"].map(
        (part) => /"(.*)"/.exec(getComputedStyle(element, part).content)?.[1] ?? "",
      ),
    ])
    .filter((text) => /[a-z]{2}/i.test(text.replaceAll(names, "").replaceAll(fromIntl, "")));
}

/** Text that leaves the window, its button, or a box that hides or scrolls it sideways. An ellipsis counts. */
export function clippedTexts(): string[] {
  // Previews of messages are shortened in every language.
  const exempt = ".visually-hidden, .chat-preview, .quote-words, .tableWrapper, [inert]";
  const clipped: string[] = [];
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const { parentElement, data } = texts.currentNode as Text;
    if (!/\p{L}/u.test(data) || parentElement?.closest(exempt) !== null) continue;
    if (!parentElement.checkVisibility({ visibilityProperty: true })) continue;
    const range = new Range();
    range.selectNodeContents(texts.currentNode);
    const text = range.getBoundingClientRect();
    let scrolls = false;
    for (
      let box: Element | null = parentElement;
      box !== null && text.width > 0;
      box = box.parentElement
    ) {
      const { overflowX, overflowY } = getComputedStyle(box);
      // This text is only for screen readers.
      if (box.clientWidth === 1) break;
      if (overflowX === "visible" && !box.matches("button, .bar, [role=tab]")) continue;
      scrolls ||= overflowY === "auto";
      const { left, right, bottom } = box.getBoundingClientRect();
      const isBelow = !scrolls && text.bottom > bottom + 4;
      if (text.left < left - 1 || text.right > right + 1 || isBelow)
        clipped.push(`${data} (in .${box.className})`);
    }
  }
  // A select that is wider when it sizes itself to its chosen option must wrap it.
  for (const select of document.querySelectorAll("select")) {
    const { clientWidth, clientHeight, style } = select;
    style.cssText = "field-sizing: content; width: max-content; white-space: pre";
    if (select.clientWidth > clientWidth + 1 && select.clientHeight >= clientHeight)
      clipped.push(`${select.selectedOptions[0]?.text} (in a select)`);
    style.cssText = "";
  }
  return clipped;
}

/** The text and labels that a browser's page translation would read. */
export function translatableTexts(): string[] {
  const attributes = ["aria-label", "aria-description", "alt", "title", "placeholder"];
  return [...document.querySelectorAll("*")]
    .filter((element) => element instanceof HTMLElement && element.translate)
    .flatMap((element) => [
      ...[...element.childNodes].map((node) => (node instanceof Text ? node.data : "")),
      ...attributes.map((name) => element.getAttribute(name) ?? ""),
    ])
    .filter((text) => text !== "");
}
