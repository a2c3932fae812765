// What a visitor sees in a new demo with its sample cases.

import assert from "node:assert/strict";
import { waitForLastSample } from "./steps.js";

const SAMPLE_NAME = /\p{Lu}\p{Ll}+ (Ejemplo|Muestra|Prueba)/u.source;

/**
 * Each card, the page that it opens, and a text that the page repeats at least so often.
 * @type {[string, string, string, number][]}
 */
const BUSY_PAGES = [
  ["Mesa de referencia", "desk/", SAMPLE_NAME, 2],
  ["Enfermería", "ward/", "\\d años", 3],
  ["Médico de hospitalización", "ward/", "\\d años", 3],
  ["Médico de consulta", "ward/consultations", SAMPLE_NAME, 8],
  ["Recepción", "ward/day", SAMPLE_NAME, 8],
  ["Farmacia", "ward/medicines", "Insulina", 6],
  ["Laboratorio", "ward/studies", SAMPLE_NAME, 6],
  ["Administración", "ward/hospital", "Medicina familiar", 1],
  ["Dirección", "ward/report", "Historial de muestra", 1],
  ["Auditoría", "auditor/", SAMPLE_NAME, 3],
];

/** @param {import("./demo.js").Demo} demo */
async function findCatheterisation(demo) {
  const { facility } = await demo.call("desk", "caller");
  const near = (await demo.call("desk", facility)).facility.position;
  const bed = { area: "BED_AREA_EMERGENCY", ageGroup: "AGE_GROUP_ADULT" };
  const need = { bed, near, pathway: "PATHWAY_HEART_ATTACK" };
  const { candidates, plan } = await demo.call("desk", "places:search", { need });

  assert.equal(candidates[0].treatment.tier, "TREATMENT_TIER_PRIMARY");
  assert.ok(candidates[0].cost.waySeconds < 3600 && !plan, "no first step is needed");
}

/** Opens every card of the front page. @param {import("./steps.js").Fixture} fixture */
export async function visitSamples({ citizen, demo, visit }) {
  await waitForLastSample(citizen);
  const user = await visit();
  await user.open("/");
  await user.activate("Sala de situación");
  await user.reloadUntil(/En traslado [1-9]\d* [1-9]\d* en espera/, "samples-wall");
  await user.page
    .getByLabel(/Ocupación entre \d+ y \d+\s%/)
    .first()
    .waitFor();
  await user.expectText(/Ver todos \([1-9]\d* cerca del límite\)/);
  await user.activate("Ver todos");
  await user.expectText(/Cerca de \d+\s%/);
  const [, ...rows] = (await user.download("Descargar historial")).trim().split("\n");
  assert.ok(rows.length >= 56, "eight weeks of history");
  assert.ok(new Set(rows.map((row) => row.split(",")[1])).size > 1, "occupancy varies");

  for (const [card, path, row, count] of BUSY_PAGES) {
    await user.open("/");
    await user.activate(card);
    assert.equal(new URL(user.page.url()).pathname, `/web/${path}`);
    await user.reloadUntil(
      new RegExp(`(${row}.*?){${count}}`, "u"),
      `samples-${path.replace("/", "-")}`,
    );
  }
  await user.open("/");
  await user.activate("Enfermería");
  await user.reloadUntil(/Solicitudes de lugar [1-9].*(Mujer|Hombre), \d+ años/);
  await user.activate("Ingresados");
  await user.reloadUntil(new RegExp(`${SAMPLE_NAME}.*\\d+ años`, "u"));
  await user.open("/web/ward/day");
  await user.activate("Día siguiente");
  await user.activate(/^Lista$/);
  await user.expectText(new RegExp(`${SAMPLE_NAME}.*Dra?\\. ${SAMPLE_NAME} Consultorio`, "u"));
  await user.open("/web/ward/inbox");
  await user.reloadUntil(/Por responder 5.*Probable artritis/, "samples-inbox");
  await findCatheterisation(demo);

  await user.open("/");
  await user.activate("Mis citas");
  await user.reloadUntil(/Medicina familiar.*Hospital General Los Fresnos/);
  const link = user.page.getByRole("link", { name: "teléfono de la demostración" });
  const phone = await fetch((await link.getAttribute("href")) ?? "");
  assert.match(await phone.text(), /id="messages"/);
}
