// An auditor's tasks.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { waitForIndex } from "./demo.js";
import { acceptReferral } from "./ward.js";

/** Returns a UUIDv7. */
function requestId() {
  const time = Date.now().toString(16).padStart(12, "0");
  return `${time.slice(0, 8)}-${time.slice(8)}-7${randomUUID().slice(15)}`;
}

/**
 * Makes the operator read enough people's records to trigger an audit finding of unusual access,
 * even if the reads are split across midnight.
 * @param {import("./demo.js").Demo} demo
 */
async function readManyPeople(demo) {
  const { facilities } = await demo.call("operator", "facilities?pageSize=1");
  const clues = facilities[0].name.split("/")[1];
  const batch = randomUUID().slice(0, 8);
  /** @param {number} count */
  async function read(count) {
    const temporary = { kind: "STANDING_UNIDENTIFIED", clues, label: `${batch}-${count}` };
    await demo.call("operator", "people", { person: { temporary }, requestId: requestId() });
    await demo.call("operator", "people:get", { person: { temporary } });
  }
  for (let first = 0; first < 100; first += 10)
    await Promise.all(Array.from({ length: 10 }, (_, nth) => read(first + nth)));
}

/**
 * Gives the citizen a history: a consent, a booking, its cancellation and the consent's revocation.
 * @param {import("./steps.js").Fixture} fixture
 */
async function recordHistory({ citizen, demo }) {
  const { person: number } = await demo.call("citizen", "caller");
  const given = { channel: "CHANNEL_APP" };
  const scope = { purposes: ["PURPOSE_BOOKING"], untilTime: new Date(Date.now() + 30 * 864e5) };
  await demo.call("citizen", "consents", { person: { number }, scope, given });
  const { facility } = await demo.call("desk", "caller");
  const { slots } = await demo.call("desk", `${facility}/services/family-medicine/slots`);
  const legs = [{ candidates: [{ name: slots.at(-1).name }] }];
  const { grants } = await demo.call("desk", "bookings", { legs, person: number });
  await demo.call("desk", `${grants[0].name}:cancel`, {});
  await citizen.open("/web/citizen/permissions");
  await citizen.activate("Revocar este consentimiento");
}

/** @type {Record<string, (fixture: import("./steps.js").Fixture) => Promise<void>>} */
export const auditorTasks = {
  async "an auditor navigates by person, booking, facility and staff"(fixture) {
    const { auditor, demo, curp } = fixture;
    await recordHistory(fixture);
    await acceptReferral(fixture);
    await waitForIndex(demo);
    await auditor.open("/web/auditor/");
    await auditor.expectText("Buscar en la bitácora", "auditor-home");
    await auditor.submit(curp.toLowerCase().replace(/\d{6}/, "-$&-"));
    await auditor.expectText("Se retiró un consentimiento", "auditor-person");
    await auditor.expectText("Se canceló la reserva");
    await auditor.activate("Folio");
    await auditor.expectText(/Se (reservó|apartó) un lugar/, "auditor-booking");
    assert.match(await auditor.download(/^\d+$/), /cupo-receipt-1:/);
    await auditor.activate("Hospital");
    await auditor.reloadUntil("Lo más reciente primero", "auditor-facility");
    await auditor.open("/web/auditor/");
    await auditor.submit("facility:2");
    await auditor.expectText("Personal del hospital, cuenta 2");
    await auditor.open("/web/auditor/");
    await auditor.submit("personal del hospital 2");
    await auditor.expectText("Una unidad aceptó al paciente");
    await auditor.page.fill("#until", "2024-01-01T08:00");
    await auditor.activate("Filtrar");
    await auditor.expectText("No se encontraron resultados");
    await auditor.open("/web/auditor/");
    await auditor.activate("Consentimientos revocados");
    await auditor.activate("Ver a la persona");
    await auditor.expectText(/Historial de una persona.*termina en [0-9A-F]{4}/);
  },

  async "an auditor filters, exports and reviews unusual access"({ auditor, demo }) {
    const { author, displayName: former } = await demo.call("operator", "caller");
    const login = `operator:${author.principal}`;
    /** @param {string} text */
    const rename = (text) =>
      demo.call("operator", "displayNames:put", {
        name: `staff/${login}`,
        displayName: { text },
        requestId: requestId(),
      });
    await rename("=Olga <b>Ejemplo");
    await readManyPeople(demo);
    await waitForIndex(demo);

    await auditor.open("/web/auditor/");
    await auditor.reloadUntil("Muchas más personas que sus pares", "auditor-overview");
    await auditor.activate("Resumen", "header");
    await auditor.reloadUntil(
      `=Olga <b>Ejemplo Operador del servicio, cuenta ${author.principal}`,
      "auditor-summary",
    );
    await auditor.expand("Filtros");
    await auditor.page.fill("#facility", "x");
    await auditor.activate("Filtrar");
    await auditor.expectText("CLUES", "auditor-invalid-filter");
    assert.equal(await auditor.page.getByRole("alert").count(), 1);
    await auditor.activate("Quitar filtros");
    await auditor.expand("Filtros");
    await auditor.page.selectOption("#role", { label: "Operador del servicio" });
    await auditor.activate("Filtrar");
    await waitForIndex(demo);
    const summary = await auditor.download("Descargar CSV");
    assert.ok(summary.includes(`${login},'=Olga <b>Ejemplo,`), summary);
    assert.doesNotMatch(summary, /desk:|auditor:/);

    await auditor.activate("Por revisar", "header");
    assert.match(auditor.page.url(), /role=/, "the tabs keep the filter");
    await auditor.reloadUntil(
      /Consultó los datos de \d+ personas.*El umbral es 50/,
      "auditor-findings",
    );
    await auditor.page.locator("[name=note]").first().focus();
    await auditor.submit("Depuración autorizada del padrón");
    await auditor.expectText("Revisión guardada");
    await auditor.activate("Revisados");
    await auditor.expectText(
      /Revisó.*Auditoría, cuenta \d.*Depuración autorizada/,
      "auditor-reviewed",
    );
    await auditor.activate("Reabrir");
    await auditor.expectText(/vuelve a estar por revisar.*Reabrió/);
    await auditor.activate("Ver estos accesos");
    await auditor.reloadUntil("Lo más reciente primero", "auditor-accesses");
    await waitForIndex(demo);
    assert.ok((await auditor.download("Descargar CSV")).split("\n").length > 10);

    await auditor.open("/web/auditor/accesses?role=5");
    await auditor.reloadUntil("Informe exportado");
    await rename(former ?? "");
  },
};
