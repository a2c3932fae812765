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
