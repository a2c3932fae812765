// Refreshes a page's `data-live` parts, and shows a banner while it cannot. It dispatches `refresh`
// on the window after an update, `shift` when one adds or removes rows, and `heard` for every event
// from the server. On a board, it also loads the results of the page's own forms and links.

/** How long the server may be silent, or take to send the page, before the banner shows. */
const SILENCE_MS_MAX = 10_000;
const RECONNECT_MS = 5000;
const FETCH_TIMEOUT_MS = 30_000;
/** How long after a tap the page stays as it is. */
const TAP_MS = 700;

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
  if ("key" in part.dataset) return replaceIfChanged(part, next);

  for (const { id } of all("details[open][id]", part))
    all(`#${CSS.escape(id)}`, next)[0]?.setAttribute("open", "");
  if (normalize(part.innerHTML) === normalize(next.innerHTML)) {
    const fresh = all("[name=request]", next);
    for (const [nth, el] of all("[name=request]", part).entries()) el.replaceWith(fresh[nth]);
    return;
  }
  const active = document.activeElement;
  const focused = active && part.contains(active) && identify(active);
  const scrolled = all(".scroll", part).map((el) => ({ left: el.scrollLeft, top: el.scrollTop }));
  if (all("li, tr", part).length !== all("li, tr", next).length) dispatchEvent(new Event("shift"));
  part.replaceChildren(...next.childNodes);
  for (const [nth, el] of all(".scroll", part).entries()) el.scrollTo(scrolled[nth]);
  if (!focused) return;
  const same = all("a, button, summary, [tabindex]", part).find((el) => identify(el) === focused);
  (same ?? all("[autofocus]", part)[0])?.focus({ preventScroll: true });
}

/**
 * Replaces a part only if its `data-key` changes, and moves the focus to its notice of that.
 * @param {HTMLElement} part @param {HTMLElement} next
 */
function replaceIfChanged(part, next) {
  if (part.dataset.key === next.dataset.key) return;

  // The new forms must not vouch for a referral's change that the user has not seen.
  const [seen] = all("[name=etag]", part);
  for (const etag of all("[name=etag]", next))
    etag.replaceWith(...(seen ? [seen.cloneNode()] : []));
  const hadFocus = part.contains(document.activeElement);
  part.dataset.key = next.dataset.key;
  part.replaceChildren(...next.childNodes);
  for (const notice of all("[data-changed]", part)) {
    notice.hidden = false;
    if (hadFocus) notice.focus();
  }
}

const [main] = all("main");
const loadedAt = Date.now();
/** @type {EventSource | undefined} */
let stream;
let openedAt = 0;
let receivedAt = loadedAt;
let pressedAt = 0;
/** When the refresh in progress started; 0 if there is none. */
let requestedAt = 0;
let refreshedAt = loadedAt;
let isDue = false;
let hasFailed = false;
/** Whether the server has said that it is cut off from the cluster. */
let isServerStale = false;

async function refresh() {
  if (!isDue || requestedAt || isServerStale) return;
  isDue = false;
  requestedAt = Date.now();

  try {
    const url = location.href;
    const response = await fetch(url, { signal: AbortSignal.timeout(FETCH_TIMEOUT_MS) });
    if (response.redirected) location.assign(response.url);
    const page = new DOMParser().parseFromString(await response.text(), "text/html");
    // A server that is cut off may have left out the parts that it could not read.
    hasFailed = !response.ok || isServerStale;
    if (Date.now() - pressedAt < TAP_MS || url !== location.href) isDue = true;
    else if (!hasFailed) update(page);
  } catch {
    hasFailed = true;
  }

  requestedAt = 0;
  refreshedAt = Date.now();
  isDue ||= hasFailed;
  // A hidden tab's timers may run only once a minute.
  if (document.hidden && !hasFailed) refresh();
}

/** @param {Document} page */
function update(page) {
  for (const part of all("[data-live]")) replace(part, page.getElementById(part.id) ?? part);
  finishUpdate(page);
}

/** @param {Document} page */
function finishUpdate(page) {
  // Parts that are not live may still use the icons that the new page lacks.
  const icons = all("#icons symbol", page).filter(({ id }) => !document.getElementById(id));
  all("#icons")[0].append(...icons);
  document.title = page.title;
  dispatchEvent(new Event("refresh"));
}

/**
 * Shows a response in this document if it is the same board, and otherwise navigates to it.
 * @param {Response} response
 */
async function visit(response) {
  const page = new DOMParser().parseFromString(await response.text(), "text/html");
  const isSameBoard = new URL(response.url).pathname === location.pathname;
  if (!response.ok || !isSameBoard || !page.getElementById("silent"))
    return location.assign(response.url);

  main.replaceChildren(...all("main", page)[0].childNodes);
  history.pushState(null, "", response.url);
  scrollTo(0, 0);
  all("[autofocus]", main)[0]?.focus();
  dispatchEvent(new Event("shift"));
  finishUpdate(page);
}

/**
 * Posts a form without leaving the document. Anything but a redirect is left to the browser, which
 * sends it again with the same request ID.
 * @param {string} action @param {[string, string][]} fields
 */
async function post(action, fields) {
  const body = new URLSearchParams(fields);
  const signal = AbortSignal.timeout(FETCH_TIMEOUT_MS);
  const response = await fetch(action, { method: "POST", body, signal }).catch(() => undefined);
  if (response?.redirected) return visit(response);

  const form = Object.assign(document.createElement("form"), { action, method: "post" });
  for (const [name, value] of fields)
    form.append(Object.assign(document.createElement("input"), { type: "hidden", name, value }));
  document.body.appendChild(form).submit();
}

// Firefox lets only the document that the user has touched play sound, so a board that loaded a new
// document after each press would be silent for the next patient.
if ("getAutoplayPolicy" in navigator && document.getElementById("silent")) {
  addEventListener("submit", (event) => {
    const form = /** @type {HTMLFormElement} */ (event.target);
    const isPlain = form.getAttribute("method") === "post" && !form.hasAttribute("enctype");
    if (event.defaultPrevented || !isPlain || !main.contains(form)) return;

    event.preventDefault();
    const action = event.submitter?.getAttribute("formaction") ?? form.getAttribute("action") ?? "";
    const fields = Array.from(new FormData(form, event.submitter));
    post(action, /** @type {[string, string][]} */ (fields));
  });
  addEventListener("click", (event) => {
    const link = /** @type {Element} */ (event.target).closest("a");
    const isPlain = !event.ctrlKey && !event.metaKey && !event.shiftKey && !link?.target;
    if (link?.pathname !== location.pathname || link.hash || !isPlain || !main.contains(link))
      return;

    event.preventDefault();
    fetch(link.href).then(visit, () => location.assign(link.href));
  });
  let shown = location.search;
  addEventListener("refresh", () => {
    shown = location.search;
  });
  addEventListener("popstate", () => location.search === shown || location.reload());
}

// A hidden tab closes its connection, because browsers allow only six over HTTP/1.1. A page that
// must alert its user opts out with `data-background`.
const isPaused = () => document.hidden && !all("[data-background]").length;

function connect() {
  stream?.close();
  if (isPaused()) return;

  openedAt = Date.now();
  stream = new EventSource(main.dataset.stream ?? "");
  stream.onmessage = ({ data }) => {
    receivedAt = Date.now();
    isServerStale = data === "stale";
    isDue ||= data !== "alive";
    dispatchEvent(new Event("heard"));
    refresh();
  };
  stream.onerror = () => {
    // Only a refresh shows whether the server is gone or the session has ended.
    hasFailed ||= isServerStale;
    isServerStale = false;
    isDue = true;
  };
}

function watch() {
  if (isPaused()) return;

  const now = Date.now();
  const isClosed = stream?.readyState === EventSource.CLOSED;
  const isSilent = now - Math.min(receivedAt, requestedAt || now) > SILENCE_MS_MAX;
  const isLive = !isClosed && !isSilent && !hasFailed && !isServerStale;
  all("#stale")[0].hidden = isLive;
  if (isLive) {
    const since = Number(main.dataset.now) + (receivedAt - loadedAt) / 1000;
    for (const age of all("#stale [data-since]")) age.dataset.since = `${since}`;
  }

  const idle = now - Math.max(openedAt, receivedAt);
  if (idle > (isClosed ? RECONNECT_MS : SILENCE_MS_MAX)) connect();
  // No event says that an unavailable part can be read again.
  if (all("#incomplete > *").length && now - refreshedAt > RECONNECT_MS) isDue = true;
  refresh();
}

document.addEventListener("visibilitychange", () => {
  // The silence of a paused tab is no outage.
  if (stream?.readyState === EventSource.CLOSED && all("#stale")[0].hidden) receivedAt = Date.now();
  connect();
});
addEventListener("pointerdown", () => {
  pressedAt = Date.now();
});
connect();
setInterval(watch, 1000);
