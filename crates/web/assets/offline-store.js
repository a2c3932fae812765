// What an enabled device keeps, and its exchange with the server. All tabs share one encrypted
// record. Times are the cluster's, in milliseconds, unless they are named after the device's clock.

/**
 * @typedef {{value: string, label: string}} Choice
 * @typedef {{name: string, age: string}} Patient
 * @typedef {{id: number, start: number, patient: Patient, host: string, status: string,
 *   arrived: number | null}} Visit
 * @typedef {{zone: string, days: {start: number, end: number, hosts: Choice[]}[], visits: Visit[],
 *   wards: Choice[], fetched: number, named: number, reader: string}} Lists
 *   `named` is when all names were last read, and `reader` by whom, in which version of the pages
 * @typedef {{id: string, kind: string, time: number, clock: number, contact: number,
 *   fields: Record<string, string>, progress: "pending" | "unconfirmed" | "applied" | "conflict"}
 *   } Entry An entry is `unconfirmed` from its first attempt on, and can then no longer be undone
 * @typedef {{facility: string, zone: string, skew: number, contact: number, entries: Entry[],
 *   lists?: Lists, link: "online" | "lost" | "session", lostSince: number, error: string,
 *   conflicts: number}} State
 */

const HOME = "/web/ward/";
export const PAGE = `${HOME}offline`;
const NAME = "cupo-offline";
/** A cache whose existence tells the service worker that the user signed out without internet. */
const SIGNED_OUT = "cupo-signed-out";
const RETENTION_MS = 2 * 86_400_000;
/** A link that takes longer counts as lost. The lists get more time, because they are large. */
const TIMEOUT_MS = 8000;
const LISTS_TIMEOUT_MS = 60_000;
const LISTS_AGE_MS_MAX = 60_000;
/** Names are read less often, because the journal records each read. */
const NAMES_AGE_MS_MAX = 1_800_000;

const channel = new BroadcastChannel(NAME);
/** Dispatches `change` after any tab has changed the record. */
export const changes = new EventTarget();
channel.onmessage = () => changes.dispatchEvent(new Event("change"));

function announce() {
  channel.postMessage(null);
  changes.dispatchEvent(new Event("change"));
}

/** Runs a transaction. @param {(store: IDBObjectStore) => IDBRequest} act @returns {Promise<any>} */
function transact(act) {
  return new Promise((resolve, reject) => {
    const opening = indexedDB.open(NAME);
    opening.onupgradeneeded = () => opening.result.createObjectStore(NAME);
    opening.onerror = () => reject(opening.error);
    opening.onsuccess = () => {
      const transaction = opening.result.transaction(NAME, "readwrite", { durability: "strict" });
      const request = act(transaction.objectStore(NAME));
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () => reject(transaction.error);
      opening.result.close();
    };
  });
}

/** @returns {Promise<State | undefined>} */
export async function read() {
  const stored = await transact((store) => store.get(NAME));
  if (!stored) return undefined;

  const { key, iv, data } = stored;
  const text = await crypto.subtle.decrypt({ name: "AES-GCM", iv }, key, data);
  return JSON.parse(new TextDecoder().decode(text));
}

/** Reads the record for display. A sign-out's response aborts the reads that are under way. */
export const peek = () => read().catch(() => undefined);

/** Encrypts the record under a new key, which scripts can use but not export. @param {State} state */
async function write(state) {
  const cipher = { name: "AES-GCM", length: 256, iv: crypto.getRandomValues(new Uint8Array(12)) };
  const key = await crypto.subtle.generateKey(cipher, false, ["encrypt", "decrypt"]);
  const text = new TextEncoder().encode(JSON.stringify(state));
  const data = await crypto.subtle.encrypt(cipher, key, text);

  await transact((store) => store.put({ key, iv: cipher.iv, data }, NAME));
}

/**
 * Changes the record while no other tab can. Without a record or `initial`, it does nothing.
 * @param {(state: State) => void} change @param {State} [initial]
 * @returns {Promise<State | undefined>}
 */
async function update(change, initial) {
  return navigator.locks.request(NAME, async () => {
    const state = (await read()) ?? initial;
    if (!state) return undefined;

    change(state);
    await write(state);
    announce();
    return state;
  });
}

/** Returns the time, which no clock can put before the last contact. @param {State} state */
export const now = (state) => Math.max(Date.now() + state.skew, state.contact);
/** @param {Entry} entry */
export const timeOf = (entry) => Math.max(entry.time, entry.contact);
/** @param {Entry} entry */
const isUnsent = (entry) => entry.progress === "pending" || entry.progress === "unconfirmed";
/** Returns the entries that signing out would lose. @param {State | undefined} state */
export const waiting = (state) =>
  state?.entries.filter((entry) => isUnsent(entry) && entry.kind !== "DISCARDED") ?? [];
export const isSignedOut = () => caches.has(SIGNED_OUT);

/** @param {State} state @param {string} kind @param {Entry["fields"]} fields */
function append(state, kind, fields) {
  const id = String(crypto.getRandomValues(new BigUint64Array(1))[0] || 1);
  const { skew, contact } = state;
  const clock = Date.now();
  state.entries.push({ id, kind, fields, clock, contact, time: clock + skew, progress: "pending" });
}

/**
 * Saves an entry, unless another tab has made one for its booking.
 * @param {string} kind @param {Entry["fields"]} fields
 */
export async function add(kind, fields) {
  const saved = await update((state) => {
    const { booking } = fields;
    if (!booking || !state.entries.some((entry) => entry.fields.booking === booking))
      append(state, kind, fields);
  });
  if (!saved) throw new Error("this device keeps no lists");
}

/** Deletes an entry, unless it may have reached the server. @param {string} id */
export const undo = (id) =>
  update((state) => {
    state.entries = state.entries.filter((it) => it.id !== id || it.progress !== "pending");
  });

/** Whether something of this time must no longer be kept. @param {State} state @param {number} time */
export const isExpired = (state, time) => now(state) - time > RETENTION_MS;

/** Deletes old lists and old sent entries. An unsent entry stays until the cluster has it. */
export const deleteExpired = () =>
  update((state) => {
    if (state.lists && isExpired(state, state.lists.fetched)) state.lists = undefined;
    state.entries = state.entries.filter((it) => isUnsent(it) || !isExpired(state, timeOf(it)));
  });

/** Returns whether this browser could work without internet now, and keep its entries. */
export async function readiness() {
  const worker = await navigator.serviceWorker?.getRegistration(HOME);
  if (!worker || !(await caches.match(PAGE)) || !(await read())?.lists) return "refused";
  return (await navigator.storage.persisted()) ? "ready" : "evictable";
}

/** Deletes everything, including the saved page and the service worker. */
async function wipe() {
  await navigator.locks.request(NAME, () => transact((store) => store.clear()));
  await Promise.all([NAME, SIGNED_OUT].map((name) => caches.delete(name)));
  await (await navigator.serviceWorker?.getRegistration(HOME))?.unregister();
  announce();
}

class SessionEnded extends Error {}

/** @param {string} path @param {URLSearchParams} [body] */
async function request(path, body, timeout = TIMEOUT_MS) {
  const signal = AbortSignal.timeout(timeout);
  return fetch(HOME + path, { method: body ? "POST" : "GET", body, signal, redirect: "manual" });
}

/** @type {(...parameters: Parameters<typeof request>) => Promise<any>} */
async function call(...parameters) {
  const response = await request(...parameters);
  if (response.type === "opaqueredirect" || response.status === 403) throw new SessionEnded();
  if (!response.ok) throw new Error(`${parameters[0]}: ${response.status}`);
  return response.json();
}

/** Sends the entries in their order, and returns the last revision. @param {State} state */
async function sendEntries({ entries, facility }) {
  let revision = 0;
  for (const { id } of entries.filter(isUnsent)) {
    /** @param {Entry["progress"]} progress */
    const mark = (progress, error = "") =>
      update((state) => {
        for (const entry of state.entries) if (entry.id === id) entry.progress = progress;
        state.error ||= error;
      });
    // The entry may have been undone meanwhile.
    const entry = (await mark("unconfirmed"))?.entries.find((it) => it.id === id);
    if (!entry) continue;

    const { kind, time, contact, clock, fields } = entry;
    const values = { ...fields, facility, id, kind, time, contact, age: Date.now() - clock };
    const body = new URLSearchParams(Object.entries(values).map(([name, it]) => [name, `${it}`]));
    const result = await call("offline-entry", body);
    if (result.revision) await mark(result.isConflict ? "conflict" : "applied");
    else await mark("unconfirmed", result.error);
    revision = Math.max(revision, result.revision ?? 0);
  }
  return revision;
}

/** Saves the page and its assets, and starts the service worker. */
async function savePage() {
  const response = await request("offline", undefined, LISTS_TIMEOUT_MS);
  if (!response.ok) throw new Error(`offline: ${response.status}`);
  const page = new DOMParser().parseFromString(await response.clone().text(), "text/html");
  const urls = Array.from(page.querySelectorAll("[src], link[href]"), (element) => {
    const url = element.getAttribute("src") ?? element.getAttribute("href") ?? "";
    return new URL(url, location.href);
  });
  urls.push(new URL(`offline-store.js${urls[0].search}`, urls[0]));

  const cache = await caches.open(NAME);
  const kept = new Set(urls.map(String));
  const signal = AbortSignal.timeout(LISTS_TIMEOUT_MS);
  await cache.addAll(Array.from(kept, (url) => new Request(url, { signal })));
  await cache.put(PAGE, response);
  for (const old of await cache.keys())
    if (!kept.has(old.url) && !old.url.endsWith(PAGE)) await cache.delete(old);

  await navigator.serviceWorker.register("/web/offline-worker.js", { scope: HOME });
  // Asks the browser not to evict unsent entries when its disk is nearly full. Firefox asks the
  // user, who may never answer.
  navigator.storage.persist().then(announce);
}

/** @param {State} state @param {string} reader @param {number} revision @returns {Promise<void>} */
async function fetchLists(state, reader, revision) {
  const old = state.lists;
  const keepsNames = old?.reader === reader && now(state) - old.named < NAMES_AGE_MS_MAX;
  const known = new Map(keepsNames ? old.visits.map((it) => [it.id, it.patient]) : []);
  if (!keepsNames) await savePage();

  const query = new URLSearchParams(revision ? { at: `${revision}` } : {});
  if (known.size) query.set("after", `${Math.max(...known.keys())}`);
  /** @type {Lists} */
  const lists = await call(`offline-lists.json?${query}`, undefined, LISTS_TIMEOUT_MS);
  for (const visit of lists.visits) visit.patient ??= /** @type {Patient} */ (known.get(visit.id));
  // An older booking has joined the lists, as happens at midnight.
  if (lists.visits.some((visit) => !visit.patient))
    return fetchLists({ ...state, lists: undefined }, reader, revision);

  if (await isSignedOut()) return;
  await update((state) => {
    const fetched = now(state);
    state.lists = { ...lists, fetched, reader, named: keepsNames ? old.named : fetched };
    state.zone = lists.zone;
    state.entries = state.entries.filter(isUnsent);
  });
}

/** @param {boolean} hasChanged whether the lists are known to be outdated */
async function exchange(hasChanged) {
  const status = await call("offline-status.json");
  const { facility, conflicts, isEnabled } = status;
  /** @type {Omit<State, "facility" | "zone" | "entries">} */
  const contact = {
    skew: status.now - Date.now(),
    contact: status.now,
    link: "online",
    lostSince: 0,
    error: "",
    conflicts,
  };
  const initial = isEnabled ? { ...contact, facility, zone: "UTC", entries: [] } : undefined;
  const state = await update((state) => {
    Object.assign(state, contact);
    if (!isEnabled || state.facility !== facility) state.lists = undefined;
    if (!state.entries.some(isUnsent)) state.facility = facility;
  }, initial);
  if (!state) return;

  const revision = await sendEntries(state);
  if (!isEnabled && !(await read())?.entries.some(isUnsent)) return wipe();
  if (!isEnabled || state.facility !== facility || (await isSignedOut())) return;

  const reader = `${status.user} ${status.version}`;
  const { lists, entries } = state;
  const isCurrent = lists?.reader === reader && now(state) - lists.fetched < LISTS_AGE_MS_MAX;
  if (hasChanged || !isCurrent || revision || !entries.every(isUnsent))
    await fetchLists(state, reader, revision);
  if (revision) {
    const { conflicts } = await call(`offline-status.json?at=${revision}`);
    await update((state) => Object.assign(state, { conflicts }));
  }
}

/** Notes that the link does not work. @param {State["link"]} link */
export const setLink = (link) =>
  update((state) => {
    state.link = link;
    state.lostSince ||= now(state);
    // The lists are for the user whose session has ended.
    if (link === "session") state.lists = undefined;
  });

/**
 * Sends what waits, refreshes the lists, and deletes what is too old. One tab does so at a time.
 * Deleting comes last, because only a contact shows whether the device's clock is right.
 * @param {{hasChanged?: boolean, ifIdle?: boolean}} options
 */
export function synchronize({ hasChanged = false, ifIdle = false } = {}) {
  return navigator.locks.request(`${NAME}-link`, { ifAvailable: ifIdle }, async (lock) => {
    if (!lock) return;
    let isAnswered = true;
    await exchange(hasChanged).catch((error) => {
      isAnswered = !(error instanceof TypeError || error.name === "TimeoutError");
      return setLink(error instanceof SessionEnded ? "session" : "lost");
    });
    await deleteExpired();

    // The number of deleted entries must be sent before the session ends.
    if (!isAnswered || !(await isSignedOut())) return;
    const response = await request("sign-out", new URLSearchParams()).catch(() => undefined);
    if (response?.type !== "opaqueredirect") return;
    await wipe();
    location.assign("/web/");
  });
}

/** Deletes the lists and the entries at once, and ends the session as soon as the link allows. */
export async function signOut() {
  await caches.open(SIGNED_OUT);
  await update((state) => {
    const number = waiting(state).length;
    state.lists = undefined;
    state.entries = state.entries.filter((entry) => entry.kind === "DISCARDED");
    // The facility's worklist gets the number of lost entries.
    if (number) append(state, "DISCARDED", { number: String(number) });
  });
  await synchronize();
}
