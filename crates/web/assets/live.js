/** @type {(selector: string, within?: ParentNode) => HTMLElement[]} */
const all = (selector, within = document) => Array.from(within.querySelectorAll(selector));

/** Strips request IDs and timers from markup, for comparison. @param {string} html */
const normalize = (html) =>
  html.replace(/name="request" value="[^"]*"|(data-(?:since|until)="\d+">)[^<]*/g, "$1");

/** Identifies a control, so that focus never moves to another patient. @param {Element} el */
const identify = (el) =>
  el.getAttribute("href") ?? normalize((el.closest("form")?.outerHTML ?? "") + el.outerHTML);

/** @param {HTMLElement} part @param {HTMLElement} next */
function replace(part, next) {
  for (const { id } of all("details[open]", part)) all(`#${id}`, next)[0]?.setAttribute("open", "");
  if (normalize(part.innerHTML) === normalize(next.innerHTML)) {
    const fresh = all("[name=request]", next);
    for (const [nth, el] of all("[name=request]", part).entries()) el.replaceWith(fresh[nth]);
    return;
  }
  const active = document.activeElement;
  const focused = active && part.contains(active) && identify(active);
  const scrolled = all(".scroll", part).map((el) => el.scrollLeft);
  if (all("li", part).length !== all("li", next).length) dispatchEvent(new Event("shift"));
  part.replaceChildren(...next.childNodes);
  for (const [nth, el] of all(".scroll", part).entries()) el.scrollLeft = scrolled[nth];
  if (!focused) return;
  const same = all("a, button, summary, [tabindex]", part).find((el) => identify(el) === focused);
  (same ?? all("[autofocus]", part)[0])?.focus({ preventScroll: true });
}

/** @param {string} address */
function live(address) {
  /** @type {EventSource | undefined} */
  let stream;
  let [receivedAt, pressedAt, due, busy, failed] = [0, 0, false, false, false];
  async function refresh() {
    if (!due || busy) return;
    [due, busy] = [false, true];
    try {
      const response = await fetch(location.href, { signal: AbortSignal.timeout(15000) });
      if (response.redirected) location.assign(response.url);
      const page = new DOMParser().parseFromString(await response.text(), "text/html");
      failed = !response.ok;
      // Do not update the page while the user is tapping.
      if (Date.now() - pressedAt < 700) due = true;
      else if (!failed) {
        for (const el of all("[data-live]")) replace(el, page.getElementById(el.id) ?? el);
        document.title = page.title;
        dispatchEvent(new Event("refresh"));
      }
    } catch {
      failed = true;
    }
    busy = false;
    due ||= failed;
    // A hidden tab's timers may run only once a minute.
    if (document.hidden && !failed) refresh();
  }
  // A hidden tab closes its connection, because browsers allow only six over HTTP/1.1. A page
  // that must alert its user opts out with `data-background`.
  const isPaused = () => document.hidden && !all("[data-background]").length;
  function open() {
    stream?.close();
    if (isPaused()) return;
    receivedAt = Date.now();
    stream = new EventSource(address);
    stream.onmessage = ({ data }) => {
      receivedAt = Date.now();
      due ||= data === "changed";
      refresh();
    };
    stream.onerror = () => {
      due = true;
    };
  }
  open();
  document.addEventListener("visibilitychange", open);
  addEventListener("pointerdown", () => {
    pressedAt = Date.now();
  });
  setInterval(() => {
    if (isPaused()) return;
    const closed = stream?.readyState === EventSource.CLOSED;
    all("#stale")[0].hidden = !failed && !closed;
    if (Date.now() - receivedAt > (closed ? 5000 : 45000)) {
      due = true;
      open();
    }
    refresh();
  }, 1000);
}

live(all("main")[0].dataset.stream ?? "");
