// One patient's journeys with a medicine, a study and a document, in a demo with its sample cases.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { binary } from "./demo.js";
import { readMessage } from "./messages.js";
import { avoidEndOfHour, CURP, HOUR, LAST_DAY, waitForLastSample, writeOrder } from "./steps.js";

/**
 * @typedef {import("./steps.js").Visitor} Visitor @typedef {import("./demo.js").Demo} Demo
 * @typedef {import("./steps.js").Fixture} Fixture
 */

/** @param {Visitor} user @param {string} text */
const upload = (user, text) =>
  user.page.setInputFiles("[name=file]:visible", {
    name: "a.csv",
    mimeType: "text/plain",
    buffer: Buffer.from(text),
  });

/** Opens one of the sample citizen's lists. @param {Visitor} staff @param {string} path */
async function openPatient(staff, path) {
  await staff.open(path);
  await staff.page.locator("#patient").focus();
  await staff.submit(CURP);
}

/**
 * Downloads a sealed document, and opens it with the command that the page shows.
 * @param {Visitor} staff @param {Demo} demo
 */
async function fetchAndOpen(staff, demo) {
  await staff.tabTo("Descargar cifrado");
  const [file] = await Promise.all([
    staff.page.waitForEvent("download"),
    staff.page.keyboard.press("Enter"),
  ]);
  await file.saveAs(join(demo.data, file.suggestedFilename()));
  const shown = await staff.page.locator("code").first().innerText();
  const [, ...words] = shown.replace("KEY", "envelope.key").split(" ");
  const flags = ["--cluster", "cluster.toml", "--author", "facility:2"];
  execFileSync(binary, [...words, ...flags], { cwd: demo.data });
  return readFileSync(join(demo.data, "FILE"), "utf8");
}

/** Follows the link to a document, and returns its contents. @param {Visitor} user */
async function openFile(user) {
  await user.tabTo(/^Abrir (PDF|texto)/);
  const link = await user.page.locator(":focus").getAttribute("href");
  const response = await user.page.request.get(new URL(`${link}`, user.page.url()).href);
  assert.equal(response.headers()["x-content-type-options"], "nosniff");
  return response.text();
}

/** A result of several parts. */
const RESULT = `%PDF-1.7\n${"Resultado de muestra\n".repeat(60_000)}`;

/** @param {Fixture} fixture */
async function collectMedicine({ citizen, ward, operator, demo }) {
  await waitForLastSample(citizen);
  await operator.open("/web/operator/");
  await operator.expectText(/Desabasto Insulina de muestra.* 6 recetas/);
  await operator.activate("Desabasto");
  await operator.expectText(/Insulina de muestra.*6\s*12/, "operator-shortages");
  await operator.close();
  await ward.open("/web/ward/");
  await ward.activate("Farmacia");
  await ward.expectText(/Apartados aquí 1.*aún pendientes 6/, "ward-counter");
  await openPatient(ward, "/web/ward/medicines");
  await ward.page.fill("[name=folio]", "R-100");
  await ward.page.fill("[name=packs]", "3");
  await ward.page.fill("[name=medicine]", "sedante");
  await ward.activate("Registrar y buscar existencias");
  await ward.expectText(/controlado/, "ward-medicines");
  assert.equal(await ward.page.inputValue("[name=folio]"), "R-100");
  await ward.page.fill("[name=medicine]", "ejemplol");
  await ward.activate("Registrar y buscar existencias");
  await ward.expectText(/En espera de existencias.*Faltan 3 envases de 3/, "ward-line-waiting");
  const id = ward.id();

  await ward.open("/web/ward/stock");
  await upload(ward, "clave,existencia\n999.000.0002.00,dos\n");
  await ward.activate("Reportar existencias");
  await ward.expectText(/línea 2/i);
  await ward.activate("Usar una plantilla");
  assert.match(await ward.download("Descargar la plantilla"), /999\.000\.0002\.00/);
  await upload(ward, "clave,existencia\n999.000.0002.00,dos\n");
  await ward.activate("Revisar los cambios");
  await ward.expectText(/línea 2/i, "import-stock");
  const lots = "999.000.0002.00,2,01/2090\n999.000.0002.00,9,01/2020\n";
  await upload(ward, `clave,existencia,caducidad\n${lots}`);
  await ward.activate("Revisar los cambios");
  await ward.expectText(/ya caducaron.*Ejemplol.*0 envases.*2 envases/, "import-stock-preview");
  await ward.activate("Confirmar e importar");
  await ward.expectText("Se reportaron las existencias", "ward-stock");
  await upload(ward, `clave,existencia,caducidad\n${lots}`);
  await ward.activate("Reportar existencias");
  await ward.expectText(/Se reportaron las existencias.*ya caducaron/);
  const message = await readMessage(demo, new RegExp(`pendiente ${id} .*esta apartado`));
  assert.doesNotMatch(message, /Ejemplol|999\.000/);
  const code = message.match(/codigo: (\d{6})/)?.[1] ?? assert.fail(message);

  await ward.open("/web/ward/import?sheet=stock");
  await upload(ward, "clave,existencia\n999.000.0002.00,0\n");
  await ward.activate("Revisar los cambios");
  await ward.expectText("no cubre los 2 envases apartados");

  await citizen.open("/web/citizen/");
  await citizen.activate("Medicamentos");
  await citizen.expectText("Ejemplol", "citizen-medicines");
  await citizen.activate("Ejemplol");
  await citizen.activate("Liberar el apartado");
  await citizen.activate("Apartar aquí");
  await citizen.expectText(new RegExp(`2 envases por recoger.*${code}`), "citizen-line");
  assert.doesNotMatch(await citizen.page.innerText("main"), /Envases.*: \d|n\.º/);
  assert.doesNotMatch(await citizen.page.title(), /Ejemplol/);

  await ward.open("/web/ward/medicines");
  await ward.submit(code);
  await ward.expectText(/José Ejemplo.*Ejemplol/, "ward-handover");
  await ward.activate("Entregar");
  await ward.expectText(/José Ejemplo.*Falta 1 envase de 3/, "ward-line");
  await ward.activate("Deshacer");
  await ward.page.fill("[name=proof]", CURP);
  await ward.page.fill("[name=packs]", "1");
  await ward.activate("Entregar");
  await citizen.page.reload();
  await citizen.expectText(/1 envase por recoger.*Faltan 2 envases de 3/);
}

/** @param {Fixture} fixture */
async function bookStudy({ citizen, desk, ward, demo }) {
  await waitForLastSample(citizen);
  await avoidEndOfHour();
  // Open the laboratory around the clock, so that the patient can arrive for its first slots.
  const service = `${(await demo.call("ward", "caller")).facility}/services/laboratory`;
  const shifts = [{ weekdays: [1, 2, 3, 4, 5, 6, 7], slotMinutes: 60, onHolidays: true }];
  await demo.call("ward", `${service}/schedule:publish`, {
    shifts,
    horizonDays: 30,
    strand: true,
  });
  await citizen.open("/web/citizen/");
  await citizen.activate("Estudios");
  await citizen.page.selectOption("[name=kind]", "49");
  await citizen.page.selectOption("[name=visit]", {
    label: "Medicina familiar",
  });
  await citizen.expectText("No hay estudios", "citizen-studies");
  await citizen.activate("Buscar horarios");
  await citizen.expectText("Horarios con tiempo para el resultado", "citizen-study-search");
  const search = citizen.page.url();
  await citizen.page.fill("#date", `${new Date().getFullYear() + 2}-01-15`);
  await citizen.activate("Buscar horarios");
  await citizen.expectText(/Estas opciones son anteriores.*Agendar estos horarios/);
  await citizen.page.fill("[name=time]", "25:99");
  await citizen.activate("Buscar horarios");
  assert.equal(await citizen.page.inputValue("[name=time]"), "25:99");
  const nextWeek = new Date(Date.now() + 7 * 86_400_000).toISOString().slice(0, 10);
  await citizen.page.fill("#date", nextWeek);
  await citizen.page.fill("[name=time]", "2:30 p.m.");
  await citizen.activate("Buscar horarios");
  await citizen.expectText(/laboratorio [^:]*(1[5-9]|2[0-3]):00/);
  // The demo's own desks also book the earliest consultation, so they wait until this one is taken.
  demo.pause();
  try {
    await citizen.page.fill("#date", "");
    await citizen.activate("Buscar horarios");
    await citizen.expectText("Agendar estos horarios");
    await citizen.open(search);
    await citizen.activate("Agendar estos horarios");
  } finally {
    demo.resume();
  }
  await citizen.expectText("agendado", "citizen-study");
  const id = citizen.id();
  const [path, title] = [`studies/${id}?consistency.linearizable=true`, `estudio n.º ${id}`];

  await citizen.activate("Abrir la cita del estudio");
  await citizen.activate("Cambiar");
  await citizen.activate("Más días");
  await citizen.activate(/lugar/, LAST_DAY);
  await citizen.activate(HOUR, ".hours li:last-child");
  await citizen.expectText("el resultado del estudio no estará listo antes de la consulta");
  await citizen.open(`/web/citizen/study?id=${id}`);

  const { slotStartTime, slotEndTime } = (await demo.call("ward", path)).study.booking;
  await demo.call("ward", "slots:block", {
    window: {
      service,
      startTime: slotStartTime,
      endTime: slotEndTime,
      blocked: true,
    },
  });
  await desk.open("/web/desk/studies");
  await desk.expectText(
    new RegExp(`Por reprogramar.*${title}.*Se cerró un horario`),
    "desk-studies",
  );
  await desk.activate(title);
  await desk.activate("Agendar estos horarios");
  await desk.expectText("agendado");

  const { name } = (await demo.call("ward", path)).study.booking;
  await warnBeforeLateMove(desk, demo, path);
  for (const step of ["recordArrival", "recordFulfilment"])
    await demo.call("ward", `${name}:${step}`, {});
  await ward.open("/web/ward/studies");
  await ward.activate(title);
  await ward.expectText(/José Ejemplo.*Resultado pendiente/, "ward-study");
}

/** @param {Fixture} fixture */
async function deliverResult({ citizen, demo, desk, ward }) {
  const study = new URL(ward.page.url());
  // Playwright copies a buffer into the page byte by byte, which can time out at this size.
  const oversized = join(demo.data, "oversized.pdf");
  writeFileSync(oversized, RESULT.repeat(22));
  await ward.page.setInputFiles("[name=file]:visible", oversized);
  await ward.activate(/^Enviar$/);
  await ward.expectText("pesa más de 25 MB");
  await ward.open(study.pathname + study.search);
  await upload(ward, RESULT);
  await ward.activate(/^Enviar$/);
  await ward.expectText("Mostrar al paciente");
  await desk.page.reload();
  assert.equal(await openFile(desk), RESULT);
  await desk.activate("Cerrar la solicitud");
  await citizen.page.reload();
  await citizen.expectText("resultado recibido");
  assert.equal(await citizen.page.locator('a[href^="attachment?"]').count(), 0);
  await ward.activate("Mostrar al paciente");
  await citizen.page.reload();
  assert.equal(await openFile(citizen), RESULT);
  const own = new URL(citizen.page.url());
  await citizen.open("/web/citizen/");
  await citizen.reloadUntil("Hay un resultado reciente");
  await citizen.activate("Hay un resultado reciente");
  assert.equal(await openFile(citizen), RESULT);
  await citizen.open(own.pathname + own.search);
  await desk.activate("Sí, ya no lo necesitamos");
}

/** @param {Visitor} desk @param {Demo} demo @param {string} path The study's path in the API. */
async function warnBeforeLateMove(desk, demo, path) {
  const { id, service } = (await demo.call("ward", path)).study.booking;
  const back = new URL(desk.page.url());
  await desk.open(`/web/desk/hours?service=${service}&move=${id}`);
  await desk.activate(/lugar/, LAST_DAY);
  await desk.activate(HOUR, ".hours li:last-child");
  await desk.expectText(/no estará listo antes de la consulta.*Reprogramar de todos modos/);
  await desk.open(back.pathname + back.search);
}

/** @param {Fixture} fixture */
async function correctResult({ citizen, desk, ward }) {
  await ward.open(`/web/ward/study?id=${citizen.id()}`);
  await ward.expand("Enviar una corrección");
  await upload(ward, "Corrección de muestra");
  await ward.activate(/^Enviar$/);
  await desk.open("/web/desk/");
  await desk.reloadUntil("Resultados corregidos o retirados: 1");
  await desk.activate("Resultados corregidos o retirados");
  await desk.expectText(/José Ejemplo.*Resultado corregido \(corrección 1\)/, "desk-requests");
  assert.equal(await openFile(desk), "Corrección de muestra");
  // The laboratory is at the same facility, so a read does not end the warning.
  await desk.open("/web/desk/");
  await desk.expectText("Resultados corregidos o retirados: 1");
  await citizen.page.reload();
  await citizen.expectText(/Sustituye al anterior.*No uses la copia/, "citizen-result");
  assert.equal(await openFile(citizen), "Corrección de muestra");
  await ward.activate("Retirar lo enviado");
  await ward.activate("Sí, retirarlo");
  await ward.open("/web/ward/day");
  await ward.reloadUntil("Resultados corregidos o retirados: 1");
  await desk.open("/web/desk/documents");
  await desk.expectText("El resultado se retiró después de recibirse");
  await desk.activate("Cerrar la solicitud");
  await desk.activate("Sí, ya no lo necesitamos");
  await desk.open("/web/desk/");
  assert.doesNotMatch(await desk.page.innerText("main"), /Resultados corregidos/);
}

/** @param {Fixture} fixture */
async function shareDocument({ citizen, desk, demo }) {
  await waitForLastSample(citizen);
  await openPatient(desk, "/web/desk/documents");
  await desk.expectText(/nota de egreso.*solo.*consentimiento/i, "desk-documents");
  await desk.activate("Solicitar", '.list > li:has-text("nota de egreso")');
  await desk.reloadUntil(/Abrir texto/);
  assert.match(await openFile(desk), /^Nota de egreso de muestra/);
  await desk.expand("Agregar un documento al índice");
  await upload(desk, "Resumen de muestra");
  await desk.activate(/^Agregar$/);
  await desk.expectText("Índice de documentos 3");

  await citizen.open("/web/citizen/");
  await citizen.activate("Documentos");
  await citizen.expectText(/Índice de documentos 3.*Lo descargó el/, "citizen-documents");
  await citizen.activate("Retirar del índice", '.list > li:has-text("resumen clínico")');
  await citizen.expectText(/Resumen clínico.*No se puede deshacer/, "citizen-remove-document");
  await citizen.activate("Sí, retirarlo");
  await citizen.expectText("Índice de documentos 2");

  const { institutionCode } = await demo.call("desk", "caller");
  const { facilities } = await demo.call("operator", "facilities?page_size=200");
  const clues = facilities
    .map((/** @type {{name: string}} */ it) => it.name.split("/")[1])
    .find((/** @type {string} */ it) => it.slice(2, 5) !== institutionCode);
  const token = await demo.issueToken("desk:81", clues);
  const list = () =>
    fetch(`${demo.address}/v1/documents:get`, {
      method: "POST",
      headers: { authorization: `Bearer ${token}` },
      body: JSON.stringify({ person: { curp: CURP.replaceAll("-", "") } }),
    });
  assert.equal((await list()).status, 403);
  await citizen.expand("Consentimiento para otra institución");
  await citizen.page.selectOption("[name=institution]", clues.slice(2, 5));
  await citizen.activate(/./, "details[open] .actions");
  await citizen.expectText("Se registró el consentimiento");
  assert.equal((await (await list()).json()).documents.length, 2);
}

/** @param {Fixture} fixture */
async function orderStudy({ citizen, ward }) {
  await waitForLastSample(citizen);
  await ward.open("/web/ward/preparation");
  await ward.activate("Tomografía");
  await ward.page.fill("[name=preparation]", "Ayuno de 4 horas.");
  await ward.expectText("Indicaciones", "ward-preparation");
  await ward.activate("Guardar");

  await openPatient(ward, "/web/ward/studies");
  await ward.page.selectOption("[name=kind]", "53");
  await ward.page.selectOption("[name=visit]", { label: "Medicina familiar" });
  await ward.activate("Buscar horarios");
  await ward.expectText("Qué estudiar", "ward-study-search");
  // A later slot cannot begin meanwhile, and avoids the days of the patient's other visits.
  const later = new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10);
  await ward.page.fill("[name=date]", later);
  await ward.activate("Buscar horarios");
  await writeOrder(ward);
  await ward.activate("Agendar estos horarios");
  await ward.expand("Corregir la orden");
  await ward.page.fill("[name=examination]", "Abdomen");
  await ward.submit();
  await ward.expectText(/Abdomen.*Control de diabetes/, "ward-study-order");

  await citizen.open(`/web/citizen/study?id=${ward.id()}`);
  await citizen.activate("Abrir la cita del estudio");
  await citizen.expectText("Ayuno de 4 horas.");

  await ward.activate("Ficha del paciente");
  await ward.expectText(/Próximas citas.*Abdomen.*Medicamentos.*Documentos/, "patient");
}

/** @type {Record<string, (fixture: Fixture) => Promise<void>>} */
export const careTasks = {
  "a medicine is reserved and collected": collectMedicine,
  async "a study is rebooked, and its result arrives, is corrected and is retracted"(fixture) {
    await bookStudy(fixture);
    await deliverResult(fixture);
    await correctResult(fixture);
  },
  "a document is fetched and shared": shareDocument,
  "a study has an order and a preparation, and is on its patient's page": orderStudy,
};

/** Publishes a key for the hospital, so it needs a demo of its own. @param {Fixture} fixture */
export async function exchangeSealed(fixture) {
  const { desk, ward, demo } = fixture;
  const clues = (await demo.call("ward", "caller")).facility.split("/")[1];
  for (const line of [
    `envelope key new --facility ${clues} --to envelope.key`,
    "envelope key publish envelope.key --cluster cluster.toml --author operator:1",
  ])
    execFileSync(binary, line.split(" "), { cwd: demo.data });

  await bookStudy(fixture);
  await upload(ward, "Resultado de muestra");
  await ward.activate(/^Enviar$/);
  await desk.page.reload();
  assert.equal(await fetchAndOpen(desk, demo), "Resultado de muestra");
  // The correction is too large for the ledger, so it goes through the document store.
  await ward.expand("Enviar una corrección");
  await upload(ward, RESULT);
  await ward.activate(/^Enviar$/);
  await desk.page.reload();
  assert.equal(await fetchAndOpen(desk, demo), RESULT);
  await desk.activate("Cerrar la solicitud");
  await desk.activate("Sí, ya no lo necesitamos");

  await openPatient(desk, "/web/desk/documents");
  await desk.activate("Solicitar", '.list > li:has-text("nota de egreso")');
  await desk.reloadUntil(/Descargar cifrado/);
  assert.match(await fetchAndOpen(desk, demo), /^Nota de egreso de muestra/);
}
