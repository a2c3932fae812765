// Running timers, menus and small conveniences. Every page works without this script.

/** @type {(selector: string, within?: ParentNode) => HTMLElement[]} */
const all = (selector, within = document) => Array.from(within.querySelectorAll(selector));
const [main] = all("main");

// Compute ages from the cluster's time, regardless of the local clock.
const skew = Number(main.dataset.now) - Date.now() / 1000;
function updateAges() {
  for (const el of all("[data-since], [data-until]")) {
    const elapsed = Date.now() / 1000 + skew - Number(el.dataset.since ?? el.dataset.until);
    const s = Math.max(0, el.dataset.since ? elapsed : -elapsed);
    const [by, unit] =
      s < 60 ? [1, "s"] : s < 7200 ? [60, "min"] : s < 172800 ? [3600, "h"] : [86400, "d"];
    el.textContent = `${Math.floor(s / by)} ${unit}`;
  }
}

addEventListener("keydown", (event) => {
  // Ignore auto-repeat, so that holding Enter does not submit the next step too.
  if (event.key === "Enter" && event.repeat) event.preventDefault();
  if (event.key !== "Escape") return;
  for (const summary of all(".more[open] > summary")) {
    summary.click();
    summary.focus();
  }
});

addEventListener("click", (event) => {
  const clicked = /** @type {Element} */ (event.target);
  for (const menu of all(".more[open]")) if (!menu.contains(clicked)) menu.removeAttribute("open");

  const target = clicked.closest("button");
  if (!target) return;
  if ("print" in target.dataset) print();
  const { locate } = target.dataset;
  if (!locate) return;
  navigator.geolocation.getCurrentPosition(
    // Round to about a kilometre, so that the exact address is not disclosed.
    ({ coords }) =>
      location.assign(
        `${location.search || "?"}&near=${coords.latitude.toFixed(2)},${coords.longitude.toFixed(2)}`,
      ),
    () => target.replaceChildren(locate),
    { timeout: 15000 },
  );
});

for (const input of document.querySelectorAll("input")) {
  if (input.type === "file" && input.form?.enctype !== "multipart/form-data") {
    input.onchange = async () => {
      const text = await input.files?.[0]?.slice(0, 16384).text();
      for (const area of document.querySelectorAll("textarea")) area.value = text ?? "";
    };
  } else if (input.autofocus) {
    if (input.defaultValue && input.value === input.defaultValue) input.select();
  }
}

// Back may restore a page from memory, with an appointment that has changed since.
addEventListener("pageshow", ({ persisted }) => {
  if (persisted && /^\/web\/(citizen|m)\//.test(location.pathname)) location.reload();
});

setInterval(updateAges, 1000);
