// Runs on every page of an enabled device: keeps its lists current, sends its entries, shows the
// state of the link, and warns before a sign-out would delete entries.

/** @type {typeof import("./offline-store.js")} */
const store = await import(`./offline-store.js${new URL(import.meta.url).search}`);

const INTERVAL_MS = 15_000;
const isWard = location.pathname.startsWith("/web/ward/");
const banner = /** @type {HTMLElement} */ (document.getElementById("link"));

/**
 * Shows the `data-if` parts whose name has a true value, and fills in the `data-value` parts.
 * @param {ParentNode} root @param {Record<string, unknown>} values
 */
export function fill(root, values) {
  /** @type {NodeListOf<HTMLElement>} */
  const parts = root.querySelectorAll("[data-if], [data-value]");
  for (const part of parts) {
    // A list's rows have values of their own.
    if ((part.closest("[data-entry]") ?? root) !== root) continue;
    const text = `${values[part.dataset.value ?? ""] ?? ""}`;
    if (part.dataset.if) part.hidden = !values[part.dataset.if];
    // Screen readers would announce an unchanged status again.
    else if (part.textContent !== text) part.textContent = text;
  }
}

/** Formats a time of day at the facility. @param {number} time @param {string} timeZone */
export const formatHour = (time, timeZone) =>
  new Date(time).toLocaleTimeString("en-GB", { timeZone, timeStyle: "short" });

async function render() {
  const state = await store.peek();
  const waiting = store.waiting(state).length;
  const lost = state?.link === "lost" && !!(state.lists || waiting);
  const session = state?.link === "session" && waiting > 0;
  const sending = state?.link === "online" && waiting > 0;

  banner.hidden = !(lost || session || sending);
  const since = state && formatHour(state.lostSince, state.zone);
  fill(banner, { lost, session, sending, waiting, since, error: state?.error });
}

/** @param {HTMLFormElement} form */
async function signOut(form) {
  const state = await store.read();
  if (store.waiting(state).length) return location.assign(`${store.PAGE}#sign-out`);
  if (!isWard || !state) return form.submit();

  await store.signOut();
  if (await store.isSignedOut()) location.assign(store.PAGE);
}

addEventListener("submit", (event) => {
  const form = /** @type {HTMLFormElement} */ (event.target);
  if (!form.getAttribute("action")?.endsWith("/sign-out")) return;
  event.preventDefault();
  // A browser whose storage fails must still sign out.
  signOut(form).catch(() => form.submit());
});

banner.addEventListener("click", ({ target }) => {
  if (/** @type {Element} */ (target).closest("[name=retry]")) store.synchronize({ ifIdle: true });
});

/** Tells the manager what this browser has granted. @param {HTMLElement} notices */
function watchReadiness(notices) {
  const show = async () =>
    fill(notices, { [await store.readiness().catch(() => "refused")]: true });
  store.changes.addEventListener("change", show);
  notices.addEventListener("click", ({ target }) => {
    if (/** @type {Element} */ (target).closest("button")) navigator.storage.persist().then(show);
  });
  show();
}

if (isWard) {
  store.changes.addEventListener("change", render);
  addEventListener("online", () => store.synchronize());
  setInterval(() => store.synchronize({ ifIdle: true }), INTERVAL_MS);
  render();
  // The agenda names the booking that the user has just changed.
  const hasChanged = /[?&](changed|id)=/.test(location.search);
  const notices = document.getElementById("readiness");
  // A browser that blocks storage throws at once.
  (async () => store.synchronize({ hasChanged }))().finally(
    () => notices && watchReadiness(notices),
  );
} else {
  store.deleteExpired();
}
