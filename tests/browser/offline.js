// Reception works while its link is cut. A proxy between its browser and the demo is that link.

import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, request as forward } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { waitForIndex } from "./demo.js";
import { affiliate, newCurp, registerMember } from "./patients.js";
import { book, openSlotsNow } from "./reception.js";
import { addService, getBooking } from "./steps.js";
import { createVisitor } from "./visitor.js";

/**
 * @typedef {import("./steps.js").Visitor} Visitor @typedef {import("./steps.js").Fixture} Fixture
 * @typedef {Fixture["demo"]} Demo
 * @typedef {"works" | "refuses" | "hangs" | "loses responses"} LinkState
 */

const HOUR_MS = 3_600_000;
/** `ward.js` takes a click on a form's button this soon after the page loads for a double tap. */
const DOUBLE_TAP_MS = 700;
const OUTSIDER = "Ximena Modelo Quiroga";
const NAMES = ["Delia Prueba Mar", "José Ejemplo Nava", "Luz Muestra Peña", "Noé Modelo Campos"];

/** Opening a file marks it as received, so a link from another site must not do that. */
const FILE = "/web/ward/attachment?id=1";
/** The path at which the link serves a worker that repeats every request. */
const REPEATING_WORKER = "/web/repeating-worker.js";

/** Starts a server on loopback, and returns its address. @param {import("node:http").Server} server */
async function listen(server) {
  server.on("connection", (socket) => socket.unref());
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  return `http://127.0.0.1:${port}`;
}

/** @param {Demo} demo */
export async function startLink(demo) {
  /** @type {LinkState} */
  let state = "works";
  /** The numbers of the entries that the server has answered, with repetitions. @type {string[]} */
  const delivered = [];
  const server = createServer((request, response) => {
    if (state === "hangs") return;
    if (state === "refuses") return request.socket.destroy();
    if (request.url === REPEATING_WORKER) {
      response.writeHead(200, { "content-type": "text/javascript" });
      return response.end("skipWaiting(); onfetch = (it) => it.respondWith(fetch(it.request));");
    }

    const { method, headers, url } = request;
    let body = "";
    request.on("data", (part) => {
      body += part;
    });
    const onward = forward(demo.address + url, { method, headers }, (answer) => {
      const isEntry = url?.endsWith("/offline-entry");
      if (isEntry) delivered.push(new URLSearchParams(body).get("id") ?? "");
      if (isEntry && state === "loses responses") return request.socket.destroy();
      answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers));
    });
    request.pipe(onward).on("error", () => response.destroy());
    response.on("close", () => onward.destroy());
  });

  return {
    address: await listen(server),
    delivered,
    /** @param {LinkState} next */
    set(next) {
      state = next;
      server.closeAllConnections();
    },
  };
}

/** @param {() => Promise<unknown>} condition @param {string} what */
async function waitUntil(condition, what) {
  for (const until = Date.now() + 60_000; !(await condition().catch(() => false)); await sleep(100))
    assert.ok(Date.now() < until, `timed out: ${what}`);
}

/** Returns the device's record, as its scripts read it. @param {Visitor} user */
const readStore = ({ page }) =>
  page.evaluate(async () => {
    const script = /** @type {HTMLScriptElement} */ (document.querySelector("[src*='offline.js']"));
    return (await import(script.src.replace("offline.js", "offline-store.js"))).read();
  });

/** Returns everything in the browser's storage, without decrypting it. @param {Visitor} user */
const dumpStorage = ({ page }) =>
  page.evaluate(async () => {
    const texts = [JSON.stringify([localStorage, sessionStorage])];
    for (const name of await caches.keys())
      for (const response of await (await caches.open(name)).matchAll())
        texts.push(await response.text());
    /** @type {(request: IDBRequest) => Promise<any>} */
    const result = (request) =>
      new Promise((done) => (request.onsuccess = () => done(request.result)));
    for (const { name = "" } of await indexedDB.databases()) {
      const database = await result(indexedDB.open(name));
      for (const { data } of await result(database.transaction(name).objectStore(name).getAll()))
        texts.push(`record: ${new TextDecoder().decode(data)}`);
      database.close();
    }
    return texts.join("\n");
  });

/**
 * Enables a new browser, whose clock is three hours slow.
 * @param {Fixture} fixture @param {string} name @param {() => void} [prepare] runs in each page
 */
async function enableDevice({ demo, ward }, name, prepare) {
  const link = await startLink(demo);
  const browser = ward.page.context().browser() ?? assert.fail();
  const clerk = await createVisitor(browser, link.address, { token: demo.token("ward") });
  await clerk.page.context().addInitScript((slow) => {
    const now = Date.now;
    if (location.port) Date.now = () => now() - slow + Number(localStorage.getItem("ahead"));
  }, 3 * HOUR_MS);
  if (prepare) await clerk.page.context().addInitScript(prepare);

  await clerk.open("/web/ward/menu");
  await clerk.activate("Equipos que trabajan sin internet");
  await clerk.page.getByLabel("Nombre del equipo").fill(name);
  await clerk.submit();
  await clerk.expectText("Este equipo", "offline-devices");
  return { clerk, link };
}

/**
 * Opens a clinic with a booking for each name, and a browser that its manager has enabled.
 * @param {Fixture} fixture @param {string} code @param {number} specialty @param {string[]} names
 */
async function openReception(fixture, code, specialty, names) {
  const { demo } = fixture;
  const service = await addService(demo, code, specialty);
  const people = [];
  for (const fullName of names)
    people.push(await registerMember(demo, { fullName, birthDate: "1961-01-02" }));
  const { slots } = await openSlotsNow(demo, service, 2 * 3600);
  const ids = [];
  for (const { number } of people) ids.push(await book(demo, slots[0], number));

  const { clerk, link } = await enableDevice(fixture, code);
  await waitUntil(async () => (await readStore(clerk)).lists, "the lists are saved");
  await clerk.page.evaluate(async () => void (await navigator.serviceWorker.ready));

  await clerk.open("/web/ward/day");
  return { clerk, link, service, slots, ids };
}

/** @param {import("playwright-core").Page} page @param {string} name */
const rowOf = (page, name) => page.locator("#visits tbody tr", { hasText: name });

/** @param {import("playwright-core").Page} page @param {string} name @param {string} label */
const press = (page, name, label) =>
  rowOf(page, name)
    .getByRole("button", { name: new RegExp(`^${label}`) })
    .click();

/** @param {import("playwright-core").Page} page @param {string} name */
const clickSubmit = (page, name) =>
  page.getByRole("button", { name }).click({ delay: DOUBLE_TAP_MS });

/** @param {import("playwright-core").Page} page @param {string} text */
const expectBanner = (page, text) =>
  page.locator("#link .connection:visible", { hasText: text }).waitFor();

/** @param {Visitor} clerk @param {string} service @param {string} name */
async function addWalkIn({ page }, service, name, consents = true) {
  await page.getByLabel("Nombre completo").fill(name);
  await page.getByLabel("Fecha de nacimiento").fill("1990-05-06");
  if (await page.locator("#host").isVisible()) await page.selectOption("#host", `${service} 0`);
  await page.getByLabel("Autoriza").setChecked(consents);
  await clickSubmit(page, "Anotar en la lista");
  await rowOf(page, name).waitFor();
}

/** @param {Visitor} clerk @param {string} ward @param {number} free @param {number} occupied */
async function countBeds({ page }, ward, free, occupied) {
  if (!(await page.locator("#ward").isVisible())) await page.locator("#counting summary").click();
  await page.selectOption("#ward", ward);
  const counts = { free, occupied, dirty: 0, cleaning: 0, blocked: 0, broken: 0 };
  for (const [name, beds] of Object.entries(counts)) await page.fill(`#${name}`, `${beds}`);
  await clickSubmit(page, "Guardar conteo");
  await page.locator("#counts li", { hasText: `libres: ${free}` }).waitFor();
}

/** @param {Visitor} clerk @param {{address: string}} link @param {string} value */
const setLogin = ({ page }, link, value) =>
  page.context().addCookies([{ name: "cupo_login", value, url: link.address }]);

/** @param {Visitor} clerk */
async function pressSignOut({ page }) {
  await page.locator(".account summary").click();
  await page.locator(".account").getByRole("button", { name: "Cerrar sesión" }).click();
}

/** Returns the worklist's entries from one device. @param {Demo} demo @param {string} device */
async function conflictsOf(demo, device) {
  const { facility } = await demo.call("ward", "caller");
  const { conflicts = [] } = await demo.call("ward", `${facility}/offlineConflicts`);
  /** @type {any[]} */
  const own = conflicts.filter((/** @type {any} */ it) => it.deviceName === device);
  return own.map((it) => it.problem.replace("OFFLINE_PROBLEM_", ""));
}

/**
 * Registers a patient whom the facility's institution does not cover, and whose consent ended with
 * their last visit.
 * @param {Demo} demo @param {string} fullName @param {any} slot
 */
async function registerOutsider(demo, fullName, slot) {
  const birthDate = "1990-05-06";
  const curp = newCurp(birthDate);
  await affiliate(demo, curp, "IST");
  const { patient } = await demo.call("ward", "patients:register", {
    curp,
    confirmCurp: true,
    details: { fullName, birthDate },
    consent: "CHANNEL_COUNTER",
  });
  const id = await book(demo, slot, patient.person);
  for (const step of ["recordArrival", "recordFulfilment"])
    await demo.call("ward", `bookings/${id}:${step}`, {});
}

/** @param {Fixture} fixture */
async function workThroughOutage(fixture) {
  const { demo, ward: colleague } = fixture;
  const { clerk, link, service, slots, ids } = await openReception(
    { ...fixture, ward: colleague },
    "z-morning",
    47,
    NAMES,
  );
  const { page } = clerk;
  const { facility } = await demo.call("ward", "caller");
  const { capacities } = await demo.call("ward", `${facility}/capacities`);
  const [counted, recounted] = capacities;
  await registerOutsider(demo, OUTSIDER, slots[1]);

  link.set("hangs");
  await page.reload();
  await expectBanner(page, "Sin internet desde las");
  const start = Date.now();
  await page.fill("#card", `Folio ${ids[0]}`);
  await page.keyboard.press("Enter");
  await expectBanner(page, "1 por enviar");
  const end = Date.now();
  await press(page, NAMES[1], "Llegó");
  await press(page, NAMES[2], "Llegó");
  await press(page, NAMES[2], "Deshacer");
  await press(page, NAMES[2], "No llegó");
  await press(page, NAMES[3], "Llegó");
  await press(page, NAMES[3], "Deshacer");
  await addWalkIn(clerk, service, "Olga Ficticia Salas");
  await addWalkIn(clerk, service, "Tomás Inventado Ruiz", false);
  await addWalkIn(clerk, service, OUTSIDER, false);
  await countBeds(clerk, counted.name, 1, counted.registered - 1);
  await countBeds(clerk, recounted.name, 2, recounted.registered - 2);

  link.set("refuses");
  await page.reload();
  await expectBanner(page, "8 por enviar");
  await clerk.expectText("Pendiente de enviar", "offline");
  assert.match(await rowOf(page, NAMES[0]).innerText(), /\d+ años/);
  assert.doesNotMatch(await dumpStorage(clerk), /Delia|Olga|1990-05-06/);
  const tab = await page.context().newPage();
  await tab.goto("/web/ward/day");
  await rowOf(tab, NAMES[0]).getByText("Pendiente de enviar").waitFor();

  // Meanwhile, colleagues with a connection cancel a visit and count one of the wards.
  await demo.call("ward", `bookings/${ids[1]}:cancel`, {});
  const beds = { occupied: recounted.registered };
  await demo.call("ward", "capacities:report", { counts: [{ name: recounted.name, beds }] });

  link.set("loses responses");
  await page.getByRole("button", { name: "Reintentar" }).click();
  await waitUntil(async () => link.delivered.length, "an entry reaches the server");
  await rowOf(page, NAMES[0]).getByText("Por confirmar").waitFor();
  assert.equal(await rowOf(page, NAMES[0]).getByRole("button").count(), 0, "it cannot be undone");
  link.set("works");
  await Promise.all([page.reload(), tab.reload()]);
  await page.getByText("Todo está enviado").waitFor();
  assert.equal(new Set(link.delivered).size, 8);
  assert.ok(link.delivered.length > 8, "the entry without a response was sent again");

  const bookings = await Promise.all(ids.map((id) => getBooking(demo, id)));
  const statuses = bookings.map(({ status }) => status.replace("COMMITMENT_STATUS_", ""));
  assert.deepEqual(statuses, ["ARRIVED", "CANCELLED", "NO_SHOW", "BOOKED"]);
  const arrived = Date.parse(bookings[0].arriveTime);
  assert.ok(arrived > start - 3000 && arrived <= end, `${arrived} is not in ${start}..${end}`);
  const { commitments } = await demo.call("ward", `${facility}/bookings?pageSize=1000`);
  const walkIns = commitments.filter(
    (/** @type {any} */ it) => it.service === service && it.walkIn,
  );
  // A new patient without a CURP is the institution's own, and needs no consent.
  assert.equal(walkIns.length, 2);
  const after = (await demo.call("ward", `${facility}/capacities`)).capacities;
  assert.deepEqual([after[0].beds.free, after[1].beds.free ?? 0], [1, 0]);
  const problems = await conflictsOf(demo, "z-morning");
  assert.deepEqual(problems, ["CANCELLED", "NO_LEGAL_BASIS", "NEWER_COUNT"]);

  await waitForIndex(demo);
  const { role, principal } = (await demo.call("ward", "caller")).author;
  const query = `staff.role=${role}&staff.principal=${principal}&pageSize=100`;
  const { events } = await demo.call("auditor", `events:search?${query}`);
  const kinds = JSON.stringify(events).match(/KIND_OFFLINE_(ENTRY_APPLIED|CONFLICT_OPENED)/g);
  assert.equal(kinds?.length, 8);

  await colleague.open("/web/ward/day");
  await colleague.activate("Registros sin internet por revisar");
  await colleague.expectText(`${NAMES[1]}: Llegó`, "offline-conflicts");
  await colleague.expectText("Falta la autorización del paciente");
  await colleague.activate("Marcar resuelto");
  await colleague.activate("Deshacer");
  for (const _ of problems) await colleague.activate("Marcar resuelto");
  await colleague.expectText("No hay nada por revisar");

  await tab.close();
  await pressSignOut(clerk);
  await page.waitForURL("/web/");
  assert.equal(await dumpStorage(clerk), "[{},{}]");
  await clerk.close();
}

/** Another port is another origin, but gets the same cookies. @param {Fixture} fixture */
async function rejectForeignForms(fixture) {
  const { clerk, link } = await openReception(fixture, "z-foreign", 42, ["Leo Prueba Paz"]);
  const { page } = clerk;
  const form = `<form method="post" action="${link.address}/web/ward/offline-devices">
    <input name="device" value="41"><input name="name" value="Ajeno"><button>Send</button></form>`;
  const site = createServer((request, response) => {
    const headers = { "content-type": "text/html", "referrer-policy": request.url?.slice(1) };
    response.writeHead(200, headers).end(`${form}<a href="${link.address}${FILE}">Open</a>`);
  });
  const address = await listen(site);

  /** @param {string} control */
  async function expectRejection(control) {
    for (const policy of ["origin", "same-origin", "no-referrer"]) {
      await page.goto(`${address}/${policy}`);
      await page.click(control);
      await clerk.expectText("otro sitio");
    }
  }
  await expectRejection("button");
  await expectRejection("a");

  // Without a link, the worker would answer with the saved page if it handled the form.
  const tab = await page.context().newPage();
  await tab.goto(`${address}/origin`);
  link.set("refuses");
  const failed = tab.waitForEvent("requestfailed", (request) => request.method() === "POST");
  await tab.click("button", { noWaitAfter: true });
  await failed;
  assert.doesNotMatch(tab.url(), /interrupted/);
  await tab.close();
  link.set("works");

  // A worker that repeats a form must not give it this site's origin.
  await clerk.open("/web/ward/day");
  await page.evaluate(async (path) => {
    const changed = new Promise((done) => (navigator.serviceWorker.oncontrollerchange = done));
    await navigator.serviceWorker.register(path, { scope: "/web/ward/" });
    await changed;
  }, REPEATING_WORKER);
  await expectRejection("button");

  await clerk.open("/web/ward/offline-devices");
  assert.doesNotMatch(await page.innerText("main"), /Ajeno/);
  await clerk.close();
}

/** @type {Record<string, (fixture: Fixture) => Promise<void>>} */
export const offlineTasks = {
  "a morning's entries arrive exactly once": workThroughOutage,

  async "a colleague sends the entries of an expired session"(fixture) {
    const { demo } = fixture;
    const { clerk, link, ids } = await openReception(fixture, "z-expired", 46, ["Ian Relevo Vega"]);
    const { page } = clerk;

    link.set("refuses");
    await page.reload();
    await press(page, "Ian Relevo", "Llegó");
    await expectBanner(page, "1 por enviar");
    await setLogin(clerk, link, "expired");
    link.set("works");
    await page.reload();
    await expectBanner(page, "Tu sesión terminó");
    assert.equal((await readStore(clerk)).lists, undefined);

    const { facility } = await demo.call("ward", "caller");
    await setLogin(clerk, link, await demo.issueToken("facility:9001", facility.split("/")[1]));
    await clerk.open("/web/ward/day");
    const hasArrived = async () => (await getBooking(demo, ids[0])).status.endsWith("ARRIVED");
    await waitUntil(hasArrived, "the arrival is sent");
    await clerk.close();
  },

  async "signing out warns of unsent entries, and reports their loss"(fixture) {
    const { clerk, link } = await openReception(fixture, "z-sign-out", 45, ["Eva Salida Luna"]);
    const { page } = clerk;

    link.set("refuses");
    await page.reload();
    await press(page, "Eva Salida", "Llegó");
    await expectBanner(page, "1 por enviar");
    await pressSignOut(clerk);
    await page.getByText("Registros que se perderán: 1").waitFor();
    await page.getByRole("link", { name: "Conservar los registros" }).click();
    await rowOf(page, "Eva Salida").getByText("Pendiente de enviar").waitFor();
    await pressSignOut(clerk);
    await clickSubmit(page, "Borrar y cerrar sesión");
    await page.getByText("Se borraron los datos").waitFor();
    await waitUntil(async () => !(await readStore(clerk)).lists, "the lists are deleted");

    link.set("works");
    // The saved page may complete the sign-out first, which interrupts this.
    await page.goto("/web/ward/day", { waitUntil: "commit" }).catch(() => {});
    await page.waitForURL("/web/");
    assert.equal(await dumpStorage(clerk), "[{},{}]");
    assert.deepEqual(await conflictsOf(fixture.demo, "z-sign-out"), ["DISCARDED"]);
    await clerk.close();
  },

  async "a weekend deletes the lists on any page, but no entry"(fixture) {
    const { demo } = fixture;
    const { clerk, link, service, ids } = await openReception(fixture, "z-weekend", 43, [
      "Ada Muestra Sol",
    ]);
    const { page } = clerk;
    link.set("refuses");
    await page.reload();
    await rowOf(page, "Ada Muestra").waitFor();
    await addWalkIn(clerk, service, "Ulises Modelo Viernes");
    await press(page, "Ada Muestra", "Llegó");
    await expectBanner(page, "2 por enviar");

    await page.goto("about:blank");
    await setLogin(clerk, link, "expired");
    link.set("works");
    await page.goto("/web/");
    assert.ok((await readStore(clerk)).lists);
    await page.evaluate((ahead) => localStorage.setItem("ahead", `${ahead}`), 62 * HOUR_MS);
    await page.reload();
    await waitUntil(async () => !(await readStore(clerk)).lists, "the lists are deleted");
    assert.doesNotMatch(JSON.stringify(await readStore(clerk)), /Ada/);
    await page.goto("/web/ward/day");
    await expectBanner(page, "2 por enviar");

    await setLogin(clerk, link, demo.token("ward"));
    await page.goto("/web/ward/offline");
    await page.getByText("Todo está enviado").waitFor();
    await rowOf(page, "Ulises Modelo").waitFor();
    assert.equal((await getBooking(demo, ids[0])).status, "COMMITMENT_STATUS_ARRIVED");
    assert.deepEqual(await conflictsOf(demo, "z-weekend"), []);
    await clerk.close();
  },

  async "a device says what its browser refused"(fixture) {
    /** @type {[string, () => void][]} */
    const browsers = [
      [
        "no funcionará sin internet",
        () => {
          const refusal = new DOMException("blocked", "SecurityError");
          if (isSecureContext) navigator.serviceWorker.register = () => Promise.reject(refusal);
        },
      ],
      [
        "podría borrar los registros",
        () => {
          if (isSecureContext) navigator.storage.persisted = async () => false;
        },
      ],
      [
        "Activado",
        () => {
          if (isSecureContext) navigator.storage.persisted = async () => true;
        },
      ],
    ];

    for (const [index, [text, prepare]] of browsers.entries()) {
      const { clerk } = await enableDevice(fixture, `z-browser-${index}`, prepare);
      await clerk.page.locator("#readiness .notice:visible", { hasText: text }).waitFor();
      assert.equal(/Activado/.test(await clerk.page.innerText("main")), text === "Activado");
      await clerk.expectText(text, `offline-readiness-${index}`);
      await clerk.close();
    }
  },

  "another site's form is rejected on an enabled device": rejectForeignForms,

  async "a device forgets when it is disabled"(fixture) {
    const { ward: manager } = fixture;
    const prepared = { ...fixture, ward: manager };
    const { clerk } = await openReception(prepared, "z-forgets", 44, ["Ada Olvido Sol"]);
    const { page } = clerk;

    await manager.open("/web/ward/offline-devices");
    await manager.activate("Desactivar: z-forgets");
    await manager.expectText("Se desactivó z-forgets");
    await page.reload();
    await waitUntil(async () => !(await dumpStorage(clerk)).includes("record:"), "it is wiped");
    await clerk.close();
  },
};
