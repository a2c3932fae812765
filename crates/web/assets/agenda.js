// The agenda's arrow keys, scanner and scroll position.

/** @type {(selector: string) => HTMLElement[]} */
const all = (selector) => Array.from(document.querySelectorAll(selector));

/** @type {Record<string, number[] | undefined>} */
const DIRECTIONS = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };

/** Returns the highlighted slot, or else the first that is not past. */
const currentSlot = () =>
  all(".slot[aria-current]").at(-1) ??
  all(":is(.current, .current ~ tr) .slot[href]")[0] ??
  all(".slot[href]")[0];

/** Returns the nearest slot in a direction. @param {Element} from @param {number[]} direction */
function neighbour(from, [x, y]) {
  const origin = from.getBoundingClientRect();
  const others = all(".slot[href]").map((slot) => {
    const { left, top } = slot.getBoundingClientRect();
    return { slot, across: Math.round(left - origin.left), down: Math.round(top - origin.top) };
  });

  const ahead = others.filter(({ across, down }) => (x ? across * x > 0 : !across && down * y > 0));
  ahead.sort((a, b) => (a.across - b.across) * x || Math.abs(a.down) - Math.abs(b.down));
  return ahead[0]?.slot;
}

addEventListener(
  "keydown",
  (event) => {
    const { target, key } = event;
    if (!(target instanceof HTMLElement) || event.ctrlKey || event.metaKey || event.altKey) return;

    if (key === "Escape" && !all(".more[open]").length) all(".drawer > .head a")[0]?.click();

    // A scanner types and then presses Enter, which must not activate another patient's button.
    if (/^\w$/.test(key) && !target.matches("select, input:not([type=radio], [type=checkbox])")) {
      target.blur();
      const [box] = all("#card, .drawer [name=query]");
      box?.focus();
      if (box instanceof HTMLInputElement) box.select();
    }

    // Enter would press the form's first button, which searches for another patient.
    if (key === "Enter" && target.matches(".drawer :is(#note, [type=radio], [type=checkbox])")) {
      event.preventDefault();
      if (!event.repeat) all(".drawer .btn.main")[0]?.click();
    }

    const direction = DIRECTIONS[key];
    if (direction && target.matches(".slot")) neighbour(target, direction)?.focus();
    else if (key === "ArrowDown" && target.matches("#card, body")) currentSlot()?.focus();
    else return;
    event.preventDefault();
  },
  // Escape closes an open menu first, in a later listener.
  { capture: true },
);

/** Keeps the grid where it was before a panel opened or closed, or else shows the current time. */
function restoreScroll() {
  const grid = () => all("#day .scroll")[0];
  if (!grid()) return;

  const view = all("h1, .daygrid thead")
    .map((part) => part.textContent)
    .join();
  const saved = JSON.parse(sessionStorage.getItem("agenda") ?? "{}");
  const now = (all(".daygrid .current")[0]?.offsetTop ?? 0) - grid().clientHeight / 3;
  grid().scrollTo(saved.view === view && location.search ? saved : { top: now });
  all(".slot[aria-current]").at(-1)?.scrollIntoView({ block: "nearest", inline: "nearest" });

  addEventListener("pagehide", () => {
    const position = { view, top: grid()?.scrollTop, left: grid()?.scrollLeft };
    sessionStorage.setItem("agenda", JSON.stringify(position));
  });
}
restoreScroll();
