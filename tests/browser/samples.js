// What a visitor sees in a new demo with its sample cases.

import assert from "node:assert/strict";

const SAMPLE_NAME = /\p{Lu}\p{Ll}+ (Ejemplo|Muestra|Prueba)/u.source;

/** Visits the wall, ward, clinic and citizen. @param {import("./steps.js").Fixture} fixture */
export async function visitSamples({ demo, visit }) {
  const user = await visit();
  await user.open("/");
  await user.activate("Sala de situación");
  await user.reloadUntil(/En traslado[1-9]\d*En espera de lugar: [1-9]/, "samples-wall");
  await user.page
    .locator("#curve")
    .getByLabel(/Ocupación entre \d+ y \d+\s%/)
    .waitFor();
  await user.expectText(/Ver todos \([1-9]\d* cerca del límite\)/);
  await user.activate("Ver todos");
  await user.expectText(/Cerca de \d+\s%/);
  const [, ...rows] = (await user.download("Descargar historial")).trim().split("\n");
  assert.ok(rows.length >= 56, "eight weeks of history");
  assert.ok(new Set(rows.map((row) => row.split(",")[1])).size > 1, "occupancy varies");

  await user.open("/");
  await user.activate("Camas del hospital");
  await user.reloadUntil(/Solicitudes de lugar [1-9].*(Mujer|Hombre), \d+ años/);
  await user.activate("Pacientes");
  await user.reloadUntil(new RegExp(`${SAMPLE_NAME}.*\\d+ años`, "u"));

  // Today may be a holiday or nearly over, so look at the clinic's next day.
  const { facility } = await demo.call("ward", "caller");
  const { days } = await demo.call(
    "ward",
    `${facility}/services/family-medicine/slots?by_day=true`,
  );
  const { date } = days[1];
  await user.open(`/web/ward/day?date=${date}`);
  await user.reloadUntil(new RegExp(`${SAMPLE_NAME}.*Dra?\\. ${SAMPLE_NAME} Consultorio`, "u"));

  await user.open("/");
  await user.activate("Mis citas");
  await user.reloadUntil(/Medicina familiar.*Hospital General Los Fresnos/);
  const link = user.page.getByRole("link", { name: "teléfono de la demostración" });
  const phone = await fetch((await link.getAttribute("href")) ?? "");
  assert.match(await phone.text(), /id="messages"/);
}
