// The desk's keyboard navigation and drafts.

/** @type {(selector: string, within?: ParentNode) => HTMLElement[]} */
const all = (selector, within = document) => Array.from(within.querySelectorAll(selector));

addEventListener("keydown", (event) => {
  // A scanner types and then presses Enter. Move focus to the input, so that Enter never activates
  // a button of the previous patient.
  const { target, key, ctrlKey, metaKey } = event;
  if (
    /^\w$/.test(key) &&
    !ctrlKey &&
    !metaKey &&
    target instanceof HTMLElement &&
    !target.matches("input, select")
  ) {
    target.blur();
    const line = all(".line input")[0] ?? all("#find")[0];
    line?.focus();
    if (line instanceof HTMLInputElement) line.select();
  }
  // From an empty input or from a row, → moves to the worklists.
  if (key === "ArrowRight" && !(target instanceof HTMLInputElement && target.value))
    all("#lists a")[0]?.focus();
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (!step || (target instanceof HTMLElement && target.matches("label > *, select"))) return;
  const stops = all(".find, .line, .rows > li");
  const next = stops[stops.findIndex((el) => el.contains(document.activeElement)) + step];
  if (!next) return;
  event.preventDefault();
  (all("[required], button", next)[0] ?? all("a", next)[0])?.focus();
});

// Save the typed need as a draft that survives an interruption. Credentials are never stored.
const need = document.getElementById("need");
if (need instanceof HTMLInputElement) {
  const [id] = `${new FormData(need.form ?? undefined).get("case")}`.split(".");
  const key = `need ${id}`;
  need.value ||= sessionStorage.getItem(key) ?? "";
  need.oninput = () => sessionStorage.setItem(key, need.value);
  need.form?.addEventListener("submit", () => sessionStorage.removeItem(key));
}

// Highlight the pin of the place that has the focus.
for (const [row, place] of all(".places > li").entries()) {
  place.addEventListener("focusin", () => {
    for (const [nth, pin] of all(".nearby .pin").entries())
      pin.classList.toggle("chosen", nth === row);
  });
}
