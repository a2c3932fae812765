// Announces new patients in the tab's title, and guards the ward's buttons against double taps and
// outdated pages. It also reports that the page is open, so that the cluster notices when the
// facility is cut off.

/** The least time between presence reports, and how often one may be due. */
const PRESENCE_MS = 6000;
const PRESENCE_CHECK_MS = 4000;

/** The time at which rows last shifted. */
let shiftedAt = Date.now();
addEventListener("shift", () => {
  shiftedAt = Date.now();
});

// The second tap of a double tap would hit the row that has just replaced the first one.
addEventListener("click", (event) => {
  const { target, detail } = event;
  const isButton = target instanceof Element && target.closest("main form button");
  if (detail && isButton && Date.now() - shiftedAt < 700) event.preventDefault();
});

// When the Back button restores a cached page, its counts are outdated and its request IDs are
// already used, so reload it.
addEventListener("pageshow", ({ persisted }) => {
  if (persisted && document.querySelector("[data-stream]")) location.reload();
});

// After a bed report, the URL keeps that ward's row expanded. Once the user collapses the row, live
// updates must not expand it again.
addEventListener(
  "toggle",
  ({ target }) => {
    const open = new URLSearchParams(location.search).get("open");
    if (target instanceof HTMLDetailsElement && !target.open && target.id === `report-${open}`)
      // Without a query, the board redirects users whose job starts on another page.
      history.replaceState(null, "", "?board=1");
  },
  { capture: true },
);

/** Shows the board's floating link only while the patients that it leads to are out of view. */
function updateFloatingLink() {
  const anchor = document.querySelector('#calling a[href^="#"]')?.getAttribute("href");
  const box = anchor ? document.querySelector(anchor)?.getBoundingClientRect() : undefined;
  const isAway = box !== undefined && (box.bottom < 120 || box.top > innerHeight - 120);
  document.getElementById("calling")?.classList.toggle("away", isAway);
}
for (const event of ["load", "scroll", "refresh"]) addEventListener(event, updateFloatingLink);

/** Returns the patients that the incidents' buttons would acknowledge. */
const shownCasualties = () =>
  Array.from(document.querySelectorAll("[name^=seen-]"), (input) => input.outerHTML).join();

// A tap that was already on its way must not acknowledge a patient who has only just appeared.
let casualties = shownCasualties();
addEventListener("refresh", () => {
  if (casualties !== shownCasualties()) shiftedAt = Date.now();
  casualties = shownCasualties();
});

/** Puts the number of emergencies or requests before the title that the server sent. */
function updateTitle() {
  const requests = document.querySelector("[data-title]")?.getAttribute("data-title");
  if (requests) document.title = `${requests} · ${document.title}`;
}

updateTitle();
addEventListener("refresh", updateTitle);

let reportedAt = 0;
let isReportedOpen = false;
/** The tab keeps its number from page to page, and through a reload. */
const screenNumber = sessionStorage.screen ?? `${crypto.getRandomValues(new Uint32Array(1))[0]}`;
/**
 * Whether staff would notice a new patient. A hidden tab alerts them only with `data-background`,
 * and a board only if it can sound.
 */
const isWatched = () =>
  (!document.hidden || document.querySelector("[data-background]") !== null) &&
  document.querySelector("#silent:not([hidden])") === null;

/** Says that the page is open, or that its silence is no outage. @param {boolean} isOpen */
function reportPresence(isOpen) {
  reportedAt = Date.now();
  isReportedOpen = isOpen;
  const fields = new URLSearchParams({ open: `${isOpen}`, screen: screenNumber });
  navigator.sendBeacon("/web/ward/presence", fields);
}

function reportIfDue() {
  if (!isWatched()) {
    if (isReportedOpen) reportPresence(false);
  } else if (Date.now() - reportedAt > PRESENCE_MS) reportPresence(true);
}

const signOutForm = document.querySelector("form[action$=sign-out]");
if (signOutForm) {
  sessionStorage.screen = screenNumber;
  reportIfDue();
  setInterval(reportIfDue, PRESENCE_CHECK_MS);
  // A hidden tab's timers may run only once a minute.
  addEventListener("heard", reportIfDue);
  document.addEventListener("visibilitychange", () => isWatched() || reportPresence(false));
  // The report needs a valid session, which an enabled device ends before it leaves the page.
  signOutForm.addEventListener("submit", () => reportPresence(false));
  addEventListener("beforeunload", () => reportPresence(false));
}
