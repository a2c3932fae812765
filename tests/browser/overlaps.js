// Checks that nothing on a page covers or clips its text.

/**
 * Returns the texts that their container cuts off, and the lists that cannot show one whole row.
 * A text may end in an ellipsis, or be out of view in a part that scrolls. Runs in the page.
 */
export function findClippedText() {
  const found = new Set();
  const range = document.createRange();

  /** @param {DOMRect} line @param {Element} parent */
  function isClipped(line, parent) {
    // A font's box is taller than its letters.
    const slack = line.height / 4;
    let [scrollsX, scrollsY] = [false, false];
    for (let at = parent; at.parentElement; at = at.parentElement) {
      const { overflowX, overflowY, textOverflow, clipPath, display } = getComputedStyle(at);
      if (clipPath !== "none") return false;
      if (display === "contents") continue;
      scrollsX ||= overflowX === "auto" || textOverflow === "ellipsis";
      scrollsY ||= overflowY === "auto";
      const box = at.getBoundingClientRect();
      const isBeside = line.left < box.left - 1 || line.right > box.right + 1;
      const isBeyond = line.top + slack < box.top || line.bottom - slack > box.bottom;
      if (isBeside && overflowX !== "visible" && !scrollsX) return true;
      if (isBeyond && overflowY !== "visible" && !scrollsY) return true;
    }
    return false;
  }

  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node = texts.nextNode(); node; node = texts.nextNode()) {
    const [parent, text] = [node.parentElement, node.textContent?.trim()];
    if (!text || !parent?.checkVisibility() || parent.closest("svg, textarea")) continue;
    range.selectNodeContents(node);
    if (Array.from(range.getClientRects()).some((line) => isClipped(line, parent)))
      found.add(`"${text.slice(0, 40)}" is clipped`);
  }

  for (const row of document.querySelectorAll(".list > li:first-child")) {
    const list = [row.parentElement, row.closest(".card")].find(
      (box) => box && getComputedStyle(box).overflowY === "auto",
    );
    const heading = list?.querySelector(".head")?.clientHeight ?? 0;
    if (list && list.clientHeight + 1 < heading + row.clientHeight)
      found.add(`#${list.id} shows less than one row`);
  }
  return Array.from(found, String);
}

/**
 * Scrolls through the page, and returns the texts that another element covers. Only a bar along an
 * edge may do so, since scrolling uncovers the text. A card's buttons are no such bar, and a form's
 * buttons must not hide a warning when the page opens. Runs in the page.
 */
export function findCoveredText() {
  const screenBars = ".tabbar, #stale, #link, .calling, .menu, .popover";
  const partBars = ".actions:not(li *), .others, .foot, .head, .daygrid th";
  const found = new Set();
  const range = document.createRange();

  /** @param {Node} node */
  function linesOf(node) {
    range.selectNodeContents(node);
    return Array.from(range.getClientRects());
  }

  /** @param {Element} element @param {number} x @param {number} y */
  function paints(element, x, y) {
    if (getComputedStyle(element).backgroundColor !== "rgba(0, 0, 0, 0)") return true;
    const own = Array.from(element.childNodes).filter((child) => child instanceof Text);
    const lines = own.filter((text) => text.data.trim()).flatMap(linesOf);
    return lines.some((line) => line.left < x && x < line.right && line.top < y && y < line.bottom);
  }

  /** @param {Element} cover @param {Element} parent */
  function mayCover(cover, parent) {
    if (cover.closest(screenBars)) return true;
    const bar = cover.closest(partBars);
    const hidesWarning = scrollY === 0 && parent.closest(".notice, .warn");
    return bar && getComputedStyle(bar).position === "sticky" && !hidesWarning;
  }

  /** @param {Element} parent @param {number} x @param {number} y */
  function findCover(parent, x, y) {
    const stack = document.elementsFromPoint(x, y);
    // A text that is scrolled out of its part, or is only for screen readers, is not in the stack.
    const above = stack.slice(0, Math.max(0, stack.indexOf(parent)));
    const cover = above.find((element) => !parent.contains(element) && paints(element, x, y));
    return cover && !mayCover(cover, parent) ? cover : undefined;
  }

  const texts = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const [parent, text] = [node.parentElement, node.textContent?.trim()];
    if (text && parent?.checkVisibility() && !parent.closest("svg"))
      texts.push({ node, parent, text });
  }

  for (let top = 0; top < document.documentElement.scrollHeight; top += innerHeight / 2) {
    scrollTo(0, top);
    for (const { node, parent, text } of texts) {
      for (const line of linesOf(node)) {
        const y = line.top + line.height / 2;
        if (y < 0 || y > innerHeight || line.width < 6) continue;
        const points = [line.left + 3, line.left + line.width / 2, line.right - 3];
        const cover = points.map((x) => findCover(parent, x, y)).find(Boolean);
        const name = cover?.textContent?.trim().slice(0, 30) || cover?.className;
        if (cover) found.add(`"${name}" covers "${text.slice(0, 40)}"`);
      }
    }
    if (scrollY + 1 < top) break;
  }
  scrollTo(0, 0);
  return Array.from(found, String);
}
