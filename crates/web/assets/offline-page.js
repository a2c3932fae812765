// Fills reception's page for work without internet from the device's store, and saves its entries.

const { search } = new URL(import.meta.url);
/** @type {typeof import("./offline-store.js")} */
const store = await import(`./offline-store.js${search}`);
/** @type {typeof import("./offline.js")} */
const { fill, formatHour } = await import(`./offline.js${search}`);

/**
 * @typedef {import("./offline-store.js").State} State
 * @typedef {import("./offline-store.js").Entry} Entry
 * @typedef {import("./offline-store.js").Visit} Visit
 */

const MINUTE_MS = 60_000;
/** @type {(selector: string, within?: ParentNode) => any} */
const one = (selector, within = document) => within.querySelector(selector);
/** @type {HTMLInputElement} */
const scanner = one("#card");

/** 0 for today, 1 for tomorrow. */
let shownDay = 0;
/** The name of the notice about the user's last step. */
let notice = location.hash === "#interrupted" ? "interrupted" : "";
/** Today's visits, each with whether its arrival can be recorded. @type {Map<number, boolean>} */
let arrivable = new Map();

/** Strips case and accents. @param {string} text */
const simplify = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
const scannedFolio = () => Number(scanner.value.match(/^\s*(?:folio)?\s*(\d+)\s*$/i)?.[1] ?? NaN);

/** Whether a row matches what is typed in the scanner's box. @param {string} name */
function matches(name, folio = NaN) {
  const words = simplify(scanner.value).split(/\s+/);
  return scannedFolio() === folio || words.every((word) => simplify(name).includes(word));
}

/**
 * Makes a list show these rows. It reuses elements, so that neither focus nor a click is lost.
 * @param {HTMLElement} list @param {string} template @param {Record<string, any>[]} rows
 */
function showRows(list, template, rows) {
  const old = new Map(Array.from(list.children, (row) => [row.id, row]));
  for (const [id, row] of old) if (!rows.some((it) => it.key === id)) row.remove();

  for (const [index, values] of rows.entries()) {
    const row = old.get(values.key) ?? one(template).content.firstElementChild.cloneNode(true);
    row.id = values.key;
    Object.assign(row.dataset, { booking: values.booking ?? "", entry: values.entry ?? "" });
    fill(row, values);
    if (list.children[index] !== row) list.insertBefore(row, list.children[index] ?? null);
  }
}

/** @param {HTMLSelectElement} select @param {import("./offline-store.js").Choice[]} choices */
function showChoices(select, choices) {
  // With several choices, none is preselected.
  const all = choices.length > 1 ? [{ value: "", label: "…" }, ...choices] : choices;
  if (`${Array.from(select.options, (it) => it.value)}` !== `${all.map((it) => it.value)}`)
    select.replaceChildren(...all.map(({ value, label }) => new Option(label, value)));
}

/** @param {Entry} [entry] */
const progressOf = (entry) =>
  entry ? { entry: entry.id, [entry.progress]: true, undo: entry.progress === "pending" } : {};

/** @param {State} state @param {Visit} visit @param {boolean} isToday */
function visitRow(state, visit, isToday) {
  const entry = state.entries.find((it) => it.fields.booking === `${visit.id}`);
  const status = entry ? (entry.kind === "ARRIVAL" ? "arrived" : "absent") : visit.status;
  const arrived = entry ? store.timeOf(entry) : (visit.arrived ?? visit.start);
  const minutesLate = Math.ceil((store.now(state) - visit.start) / MINUTE_MS);
  const isLate = status === "expected" && minutesLate > 0;

  return {
    ...visit.patient,
    ...progressOf(entry),
    key: `visit-${visit.id}`,
    booking: visit.id,
    order: visit.start,
    start: formatHour(visit.start, state.zone),
    host: visit.host,
    [status]: !isLate,
    arrived: status === "arrived" && formatHour(arrived, state.zone),
    late: isLate && `${minutesLate} min`,
    // The arrival of a patient who was marked absent goes on the worklist.
    arrive: isToday && !entry && ["expected", "stranded", "absent"].includes(status),
  };
}

/** @param {State} state @param {Entry} entry */
function walkInRow(state, entry) {
  const hosts = state.lists?.days.flatMap((day) => day.hosts);
  return {
    ...progressOf(entry),
    key: `entry-${entry.id}`,
    booking: undefined,
    order: store.timeOf(entry),
    "walk-in": true,
    name: entry.fields.full_name,
    host: hosts?.find((host) => host.value === entry.fields.host)?.label,
    arrived: formatHour(store.timeOf(entry), state.zone),
  };
}

/** Shows the lists, and returns what the rest of the page depends on. @param {State} state */
function renderLists(state) {
  const { lists } = state;
  const days = lists?.days.filter((day) => day.end > store.now(state)) ?? [];
  if (!lists || !days.length || store.isExpired(state, lists.fetched)) return {};
  if (!days[shownDay]) shownDay = 0;

  /** @param {number} index */
  const rowsOf = (index) =>
    lists.visits
      .filter(({ start }) => start >= days[index].start && start < days[index].end)
      .map((visit) => visitRow(state, visit, index === 0));
  /** @param {string} kind */
  const entriesOf = (kind) => state.entries.filter((entry) => entry.kind === kind);
  arrivable = new Map(rowsOf(0).map((row) => [row.booking, row.arrive]));
  const walkIns = shownDay ? [] : entriesOf("WALK_IN").map((entry) => walkInRow(state, entry));
  const rows = [...rowsOf(shownDay), ...walkIns].filter((row) => matches(row.name, row.booking));
  rows.sort((first, second) => first.order - second.order);
  showRows(one("#visits tbody"), "#visit-row", rows);

  const counts = entriesOf("BED_COUNT").map((entry) => ({
    ...progressOf(entry),
    key: `entry-${entry.id}`,
    name: lists.wards.find((ward) => ward.value === entry.fields.ward)?.label,
    time: formatHour(store.timeOf(entry), state.zone),
    free: entry.fields.free,
  }));
  showRows(one("#counts"), "#count-row", counts);
  showChoices(one("#host"), days[0].hosts);
  showChoices(one("#ward"), lists.wards);

  return {
    lists: true,
    fetched: formatHour(lists.fetched, state.zone),
    nobody: !rows.length,
    "has-tomorrow": !shownDay && days.length > 1,
    hosts: days[0].hosts.length,
    "several-hosts": days[0].hosts.length > 1,
    wards: lists.wards.length,
    counts: counts.length,
  };
}

async function render() {
  const [state, isSignedOut] = await Promise.all([store.peek(), store.isSignedOut()]);
  const waiting = store.waiting(state).length;
  const isAsking = location.hash === "#sign-out" && waiting > 0;
  const discarded = state?.entries.filter((entry) => entry.kind === "DISCARDED") ?? [];
  const shown = state && !isSignedOut ? renderLists(state) : {};
  if (!shown.lists) for (const list of ["#visits tbody", "#counts"]) one(list).replaceChildren();

  fill(one("main"), {
    ...shown,
    [notice]: true,
    work: !isAsking && !isSignedOut,
    "sign-out": isAsking,
    "signed-out": isSignedOut,
    "no-lists": !shown.lists,
    today: !shownDay,
    tomorrow: shownDay,
    online: state?.link === "online" && !waiting,
    conflicts: state?.link === "online" && state.conflicts,
    discarded: discarded.reduce((sum, entry) => sum + Number(entry.fields.number), 0),
    waiting,
  });
}

/** Saves an entry, and returns whether that worked. @param {string} kind @param {Entry["fields"]} fields */
async function save(kind, fields) {
  notice = await store.add(kind, fields).then(
    () => "",
    () => "not-saved",
  );
  if (!notice) scanner.value = "";
  await render();

  store.synchronize({ ifIdle: true });
  return !notice;
}

/** Records the arrival of a scanned folio. A name only narrows the list: several can share one. */
async function scan() {
  const folio = scannedFolio();
  shownDay = 0;
  if (arrivable.get(folio)) return save("ARRIVAL", { booking: `${folio}` });

  if (Number.isNaN(folio)) notice = "scan-choose";
  else notice = arrivable.has(folio) ? "scan-done" : "scan-unknown";
  // The next scan replaces this one.
  scanner.select();
  return render();
}

one("main").addEventListener("submit", async (/** @type {SubmitEvent} */ event) => {
  event.preventDefault();
  const form = /** @type {HTMLFormElement} */ (event.target);
  if (form.id === "scan") return scan();
  if (form.id === "sign-out") return store.signOut();
  if (form.ariaBusy) return;

  // A double click must not save the form twice.
  form.ariaBusy = "true";
  const fields = /** @type {Entry["fields"]} */ (Object.fromEntries(new FormData(form)));
  if (await save(form.id === "count" ? "BED_COUNT" : "WALK_IN", fields)) form.reset();
  form.ariaBusy = null;
});

one("main").addEventListener("click", async (/** @type {MouseEvent} */ event) => {
  const button = /** @type {Element} */ (event.target).closest("button");
  if (button?.name === "day") {
    shownDay = Number(button.value);
    await render();
    scanner.focus();
  }
  // The second click of a double click would land on "undo".
  if (button?.name !== "step" || event.detail > 1) return;

  const { booking = "", entry = "" } = /** @type {HTMLElement} */ (button.closest("tr, li"))
    .dataset;
  if (button.value === "undo") await store.undo(entry);
  else await save(button.value, { booking });
  scanner.focus({ preventScroll: true });
});

scanner.addEventListener("input", () => {
  notice = "";
  render();
});
addEventListener("hashchange", render);
store.changes.addEventListener("change", render);
setInterval(render, MINUTE_MS / 2);

// The service worker has just found the link lost, which this page would take seconds to confirm.
if (["#lost", "#interrupted"].includes(location.hash)) {
  history.replaceState(null, "", location.pathname);
  await store.setLink("lost");
}
await render();
scanner.focus();
