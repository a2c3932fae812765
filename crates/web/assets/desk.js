// The desk's keyboard navigation and drafts.

/** @type {(selector: string, within?: ParentNode) => HTMLElement[]} */
const all = (selector, within = document) => Array.from(within.querySelectorAll(selector));

addEventListener("keydown", (event) => {
  const { target, key, ctrlKey, metaKey } = event;
  if (!(target instanceof HTMLElement) || ctrlKey || metaKey) return;
  if (target.matches("textarea, select, input:not(#find)")) return;

  // A scanner types and then presses Enter. Move focus to the input, so that Enter never activates
  // a button of the previous patient.
  if (/^\w$/.test(key) && target.id !== "find") {
    target.blur();
    const line = all(".entry input").find((el) => el.offsetParent) ?? all("#find")[0];
    line?.focus();
    if (line instanceof HTMLInputElement) line.select();
  }

  // From an empty input or from a row, → moves to the worklists.
  if (key === "ArrowRight" && !(target instanceof HTMLInputElement && target.value))
    all("#lists a")[0]?.focus();

  const step = { ArrowDown: 1, ArrowUp: -1 }[key];
  const stops = all(".find, .summary, .recommendation, .list > li:has(a, .btn)");
  const next = step && stops[stops.findIndex((el) => el.contains(target)) + step];
  if (!next) return;
  event.preventDefault();
  (all("#find, .btn", next)[0] ?? all("a", next).at(-1))?.focus();
});

// Save the typed need as drafts that survive an interruption. Credentials are never stored.
for (const input of all("[action=case] .input")) {
  if (!(input instanceof HTMLInputElement) || !input.form) continue;
  const [id] = `${new FormData(input.form).get("case")}`.split(".");
  const key = `${input.name} ${id}`;
  input.value = sessionStorage.getItem(key) ?? input.value;
  if (input.value) input.closest("details")?.setAttribute("open", "");
  input.oninput = () => sessionStorage.setItem(key, input.value);
  input.form.addEventListener("submit", () => sessionStorage.removeItem(key));
}

// A browser joins pasted lines with a space, so the "no" that ends one could negate the next.
// `on_one_line` in ui/field.rs does the same for a text that the server fills in.
for (const input of all("input[name=need]")) {
  input.addEventListener("paste", (event) => {
    const text = event.clipboardData?.getData("text/plain") ?? "";
    const lines = text.split(/[\r\n]+/).map((line) => line.trim());
    if (lines.length < 2 || !(input instanceof HTMLInputElement)) return;

    event.preventDefault();
    const joined = lines
      .filter(Boolean)
      .reduce((start, line) => `${start}${/(^|[.,:;])$/.test(start) ? "" : "."} ${line}`, "");
    input.setRangeText(joined.trim(), input.selectionStart ?? 0, input.selectionEnd ?? 0, "end");
    input.dispatchEvent(new Event("input", { bubbles: true }));
  });
}

// Highlight the place that has the focus, and its pin.
const places = all(".results .option");
for (const [row, place] of places.entries()) {
  place.addEventListener("focusin", () => {
    for (const other of places) other.classList.toggle("sel", other === place);
    for (const [nth, pin] of all(".nearby .pin").entries()) pin.classList.toggle("on", nth === row);
  });
}

for (const popover of all(".popover"))
  popover.parentElement?.addEventListener("toggle", () =>
    popover.scrollIntoView({ block: "nearest" }),
  );
