// Staff read their guides, prepare for an outage, and enter its work afterwards.

import assert from "node:assert/strict";
import { closeReferral, signInColleague } from "./desk.js";
import { newCurp, registerMember } from "./patients.js";
import { cancelBooking, getBooking } from "./steps.js";
import { clearReservations, reportBeds } from "./ward.js";

/** @typedef {import("./steps.js").Fixture} Fixture @typedef {Fixture["desk"]} Visitor */

const GENERAL_WARD = 'details[open] li:has([value$="/bed-general-adult"])';

/** @param {Visitor} desk */
export async function downloadSheet(desk) {
  await desk.open("/web/desk/");
  await desk.activate("Hoja de contingencia");
  await desk.expectText("se abre y se imprime sin red", "desk-downtime");
  return desk.download("Descargar la hoja");
}

/**
 * Opens the wards of the demo's hospital for a patient's transfer.
 * @param {Visitor} desk @param {Fixture["demo"]} demo @param {string} curp @param {string} need
 */
export async function openAgreedTransfer(desk, demo, curp, need) {
  const { facility } = await demo.call("ward", "caller");
  await desk.open("/web/desk/");
  await desk.submit(curp);
  await desk.submit(need);
  await desk.activate("Capturar un traslado acordado por teléfono");
  await desk.expand(facility.split("/")[1]);
  await desk.expectText("Elige el hospital", "desk-agreed");
}

/**
 * Leaves the desk's latest case as a timeout does.
 * @param {Visitor} desk @param {string} request
 */
async function markUnresolved(desk, request) {
  const context = desk.page.context();
  const cookie = (await context.cookies()).find((it) => it.name === "cupo_cases");
  assert.ok(cookie);
  await context.addCookies([{ ...cookie, value: `unresolved=${request}&${cookie.value}` }]);
}

/** @type {Record<string, (fixture: Fixture) => Promise<void>>} */
export const downtimeTasks = {
  async "a page's help opens its section without a session"({ ward, visit }) {
    await ward.open("/web/ward/patients");
    const url = await ward.page.getByRole("link", { name: "Ayuda" }).getAttribute("href");
    const reader = await visit({});
    await reader.open(url ?? "");
    assert.equal(await reader.page.locator(":target").innerText(), "Registrar un egreso");
    const pictures = reader.page.locator("article img");
    const widths = await pictures.evaluateAll((all) =>
      all.map((it) => /** @type {HTMLImageElement} */ (it).naturalWidth),
    );
    assert.ok(widths.length > 0 && !widths.includes(0), `${widths}`);
    await reader.expectText("Guía de hospitalización", "help-ward");
    await reader.activate("bitácora");
    await reader.expectText("Reconocer la falla", "help-downtime");
    await reader.activate("Guías de uso");
    await reader.expectText("Guía de farmacia", "help");
  },

  async "the demo has a gallery of the components"({ visit }) {
    const reader = await visit({});
    await reader.open("/web/components");
    await reader.expectText("PatientBanner", "gallery");
  },

  async "a desk saves the downtime sheet"({ desk, demo }) {
    await reportBeds(demo, 5);
    const { facility } = await demo.call("ward", "caller");
    const [beds, hospitals] = (await downloadSheet(desk)).split("Todos los hospitales");
    for (const part of [beds, hospitals]) assert.ok(part.includes(facility.split("/")[1]), part);
  },

  async "a desk enters transfers to the ward that accepted them by phone"(fixture) {
    const { desk, demo, visit } = fixture;
    const { facility } = await demo.call("ward", "caller");
    const colleague = await visit({
      token: await demo.issueToken("desk:77", facility.split("/")[1]),
    });
    await clearReservations(demo);
    for (const triage of ["rojo", "verde"]) {
      await reportBeds(demo, 0);
      // Another institution covers the red patient.
      const curp = triage === "rojo" ? newCurp() : (await registerMember(demo)).curp;
      await openAgreedTransfer(desk, demo, curp, `cama adulto ${triage}`);
      await desk.activate(/./, GENERAL_WARD);
      await desk.expectText("Tal vez ya contó a tu paciente");
      await desk.activate("Ya lo aceptaron: reservar con sobrecupo");
      await desk.activate("Confirmar");
      const booking = await getBooking(demo, desk.id());
      assert.equal(booking.service, `${facility}/services/bed-general-adult`);
      assert.match(booking.status, /BOOKED$/);
      assert.equal(booking.overcapacityReason, "Traslado acordado por teléfono");

      await reportBeds(demo, 5);
      await openAgreedTransfer(colleague, demo, curp, `cama adulto ${triage}`);
      await colleague.activate(/./, GENERAL_WARD);
      await colleague.expectText(`El paciente ya tiene cama: folio ${desk.id()}.`);
      const path = `${booking.service}/capacity?consistency.linearizable=true`;
      assert.equal((await demo.call("ward", path)).capacity.available, 4);
      await colleague.open("/web/desk/");
      await colleague.submit(`folio ${desk.id()}`);
      await colleague.expectText("Acordado por teléfono");
      await cancelBooking(colleague);
    }
  },

  async "an agreed transfer keeps its time when the state changes"({ desk, demo }) {
    await openAgreedTransfer(desk, demo, newCurp(), "cama adulto rojo");
    await desk.page.fill("#agreed", "2026-12-31T03:15");
    await desk.page.selectOption("[name=state]", { label: "Puebla" });
    await desk.page.focus("[name=show]");
    await desk.submit();
    assert.match(desk.page.url(), /state=PL/);
    assert.equal(await desk.page.inputValue("#agreed"), "2026-12-31T03:15");
  },

  async "a desk learns the outcome of a request that got no response"({ desk, demo }) {
    await reportBeds(demo, 5);
    await openAgreedTransfer(desk, demo, (await registerMember(demo)).curp, "cama adulto verde");
    const form = desk.page.url();
    const requestId = () => desk.page.locator("[action=agreed] [name=request]").inputValue();
    const unsent = await requestId();
    await markUnresolved(desk, unsent);
    await desk.open("/web/desk/");
    await desk.activate("Consultar si quedó registrada");
    await desk.expectText("no quedó registrada");

    const { facility } = await demo.call("ward", "caller");
    await desk.open(form);
    const sent = await requestId();
    await desk.expand(facility.split("/")[1]);
    await desk.activate(/./, GENERAL_WARD);
    await desk.activate("Confirmar");
    const id = desk.id();
    await markUnresolved(desk, sent);
    await desk.open(form);
    await desk.expand(facility.split("/")[1]);
    await desk.activate(/./, GENERAL_WARD);
    await desk.expectText("sí quedó registrada");
    await desk.activate(`Folio ${id}`);
    await cancelBooking(desk);
  },

  async "a colleague's later referral stops the entry of a transfer"(fixture) {
    const { desk, demo } = fixture;
    const { curp } = await registerMember(demo);
    await reportBeds(demo, 5);
    await openAgreedTransfer(desk, demo, curp, "cama adulto verde");
    const colleague = await signInColleague(fixture);
    await colleague.open("/web/desk/");
    await colleague.submit(curp);
    await colleague.submit("cama adulto verde");
    await colleague.activate("Referir al paciente");
    await desk.activate(/./, GENERAL_WARD);
    await desk.expectText("tiene una referencia abierta");
    await desk.activate(`Referencia ${colleague.id()}`);
    await closeReferral(desk);
  },
};
