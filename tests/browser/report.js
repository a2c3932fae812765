// The directors' report on the demo's sample cases.

import assert from "node:assert/strict";

/** Reads, widens and exports a report. @param {import("./steps.js").Fixture} fixture */
export async function readReport({ visit }) {
  const user = await visit();
  await user.open("/");
  await user.activate("Dirección");
  await user.expectText(/Tiempo a cama.*Los conteos menores de 5/, "report-hospital");
  await user.expectText(/Historial de muestra.*min menos/);
  assert.equal(await user.page.locator("#trend circle.mark").count(), 8, "eight weeks");

  await user.expand("Lugar y fechas");
  await user.page.getByLabel("Lugar", { exact: true }).selectOption("MX");
  await user.page.getByLabel("Institución", { exact: true }).selectOption("");
  await user.activate("Ver informe");
  await user.reloadUntil(/Todo el país.*Días hasta la cita, por especialidad/, "report-country");
  const csv = await user.download("Exportar a CSV");
  assert.match(csv, /^tiempo hasta la cita,medicina familiar,/m);

  await user.activate("Horas de desvío");
  await user.expectText(/Tendencia: Horas de desvío/, "report-trend");

  await user.expand("Lugar y fechas");
  await user.page.fill("#clues", "ASSSA999999");
  await user.activate("Ver informe");
  await user.expectText("Esa CLUES no existe", "report-unknown-facility");
  await user.page.selectOption("#place", "MX");
  await user.page.selectOption("#institution", { index: 1 });
  await user.activate("Ver informe");
  await user.expectText(/Informe: Todo el país · \S/);
}

/** Sorts and exports the hospitals. @param {import("./steps.js").Fixture} fixture */
export async function compareHospitals({ visit }) {
  const user = await visit();
  await user.open("/");
  await user.activate("Dirección");
  await user.activate("Hospitales", "main");
  await user.page.selectOption("#place", "MX");
  await user.page.selectOption("#specialty", { label: "Cardiología" });
  await user.activate("Aplicar");
  await user.expectText(/Historial de muestra.*Todos los hospitales/, "compare");

  const days = async () =>
    (await user.page.locator("td.sorted b").allTextContents()).map(Number.parseFloat);
  const longestFirst = await days();
  await user.activate("Tiempo hasta la cita");
  assert.ok(longestFirst[0] > (await days())[0]);
  assert.deepEqual(await days(), [...longestFirst].reverse());

  const [headings, first] = (await user.download("Exportar a CSV")).split("\n");
  assert.match(headings, /Días hasta la cita \(mediana\),Siguen esperando/);
  assert.ok(first.includes(`,cardiología,,${longestFirst.at(-1)},`), first);
}

/** Exports the folios of a statement. @param {import("./steps.js").Fixture} fixture */
export async function exportStatement({ visit }) {
  const user = await visit();
  await user.open("/");
  await user.activate("Dirección");
  await user.activate("Estado de cuenta");
  // The demo may have started just before the month ended.
  const started = new Date(performance.timeOrigin);
  const day = started.toLocaleDateString("sv", { timeZone: "America/Mexico_City" });
  await user.page.selectOption("#month", day.slice(0, 7));
  await user.activate("Aplicar");
  await user.reloadUntil(/Provisional.*otorgada.*ISSSTE.*recibida.*ISSSTE/, "statement");

  await user.expand("Exportar folios");
  await user.page.selectOption("#counterpart", "IST");
  const csv = await user.download("Descargar CSV");
  assert.match(csv, /Folio,Atención,Institución que atendió/);
  assert.match(csv, /^\d+,consulta,IST,[A-Z]{3},[\d-]+,[\d-]+,0$/m);
}
