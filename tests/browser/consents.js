// Tests the desk's page for a patient of another institution, in every state of their consent.

import assert from "node:assert/strict";
import { signInColleague } from "./desk.js";
import { registerMember } from "./patients.js";
import { cancelBooking } from "./steps.js";

/** @typedef {import("./steps.js").Fixture} Fixture */

/**
 * Opens the patient at the desk, and checks that an emergency can be entered.
 * @param {Fixture["desk"]} desk @param {string} curp @param {string} status
 */
async function reopenPatient(desk, curp, status) {
  await desk.open("/web/desk/");
  await desk.submit(curp);
  await desk.expectText(status);
  const patientUrl = desk.page.url();
  await desk.submit("UCI adulto rojo");
  await desk.expectText("Enviar aquí");
  await desk.open(patientUrl);
}

/** Holds a slot that needs consent. @param {Fixture["desk"]} desk @param {string} curp */
async function holdAndAsk(desk, curp) {
  await desk.open("/web/desk/");
  await desk.submit(curp);
  await desk.page.fill("#need", "urología");
  await desk.submit();
  await desk.activate("Apartar y pedir consentimiento");
}

/** @param {Fixture["citizen"]} citizen */
async function revokeAllConsents(citizen) {
  await citizen.open("/web/citizen/permissions");
  while (await citizen.page.getByText("Revocar este consentimiento").count()) {
    await citizen.activate("Revocar este consentimiento");
  }
}

/** @type {Record<string, (stage: Fixture) => Promise<void>>} */
export const consentTasks = {
  async "a patient returns after a staff statement, and disputes it"({
    desk,
    citizen,
    curp,
    auditor,
  }) {
    await reopenPatient(desk, curp, "ni le ha dado su consentimiento");
    await desk.page.fill("#need", "urología");
    await desk.submit();
    await desk.activate("Apartar y pedir consentimiento");
    const requestUrl = desk.page.url();
    await reopenPatient(desk, curp, "ni le ha dado su consentimiento");
    await desk.open(requestUrl);
    await desk.activate("El paciente acepta");
    await desk.expectText("Cita confirmada");
    await reopenPatient(desk, curp, "El paciente no es derechohabiente de");
    await desk.activate("Sus reservas");
    await desk.expectText("se necesita su consentimiento", "desk-consent");
    await desk.activate("antes en este equipo: urología");
    await desk.expectText("Cita confirmada");
    const folio = desk.id();

    await citizen.open("/web/citizen/");
    await citizen.activate("revísalos");
    await citizen.expand("No fui yo");
    await citizen.expectText(
      /El personal de .* registró este consentimiento.*una sola reserva/,
      "citizen-not-me",
    );
    await citizen.activate("Sí, reportarlo");
    await citizen.expectText("avisamos a auditoría");
    await citizen.activate("Decide si conservas");
    await citizen.expectText("Requiere tu respuesta");
    await reopenPatient(desk, curp, "ni le ha dado su consentimiento");
    await desk.open("/web/desk/");
    await desk.submit(`folio ${folio}`);
    await desk.expectText("El consentimiento de esta reserva terminó");
    await cancelBooking(desk);

    await auditor.open("/web/auditor/");
    await auditor.activate("Consentimientos no reconocidos");
    await auditor.expectText(/no reconocido.*Mesa de referencia, cuenta 1/, "auditor-disputes");
    await auditor.activate("Marcar como revisado");
    await auditor.expectText("No se encontraron resultados");
  },

  async "a colleague records consent, and is told who confirms the hold"(fixture) {
    const { desk, citizen, curp } = fixture;
    await holdAndAsk(desk, curp);
    await desk.expectText("Falta que el paciente dé su consentimiento", "desk-hold");
    const colleague = await signInColleague(fixture);
    await colleague.open(desk.page.url());
    await colleague.activate("El paciente acepta: registrar");
    await colleague.expectText("El paciente dio su consentimiento");
    await colleague.open("/web/desk/");
    await colleague.submit(`folio ${desk.id()}`);
    await colleague.expectText("debe confirmarlo quien lo apartó", "desk-other-hold");
    const buttons = colleague.page.getByRole("button", { name: /Confirmar|Liberar/ });
    assert.equal(await buttons.count(), 0);
    await citizen.open(`/web/citizen/booking?id=${desk.id()}`);
    await citizen.activate("Confirmar");
    await citizen.expectText("Cita confirmada");
    await cancelBooking(citizen);
  },

  async "a colleague finishes the hold of a covered patient"(fixture) {
    const { desk, demo } = fixture;
    const { curp } = await registerMember(demo);
    await holdAndAsk(desk, curp);
    const colleague = await signInColleague(fixture);
    await colleague.open("/web/desk/");
    await colleague.submit(curp);
    await colleague.activate("Sus reservas");
    await colleague.expectText("Lugar apartado", "desk-bookings");
    await colleague.activate("Lugar apartado");
    await colleague.activate("El paciente acepta: confirmar");
    await colleague.expectText(/Cita confirmada\s*Imprimir/, "desk-slip");
    await cancelBooking(colleague);
  },

  async "consent by credential shows bookings until it is revoked"({ desk, citizen, curp }) {
    await citizen.open("/web/citizen/credential");
    const code = (await citizen.page.textContent("pre")) ?? "";
    await reopenPatient(desk, curp, "ni le ha dado su consentimiento");
    await desk.activate("Registrar su consentimiento");
    await desk.page.fill("#code", code.slice(0, -4));
    await desk.submit();
    await desk.expectText("no se leyó bien");
    await desk.page.fill("#code", code);
    await desk.submit();
    await desk.expectText("Se presentó la credencial", "desk-permit");
    const consentUrl = desk.page.url();
    await reopenPatient(desk, curp, "pero existe una autorización");
    await desk.activate("Sus reservas");
    await desk.expectText(/Sus reservas \d/);
    await desk.open(consentUrl);
    await desk.activate("El paciente revoca el consentimiento");
    await desk.expectText("Revocado el");
    await reopenPatient(desk, curp, "ni le ha dado su consentimiento");
  },

  async "a colleague countersigns a statement"({ desk, citizen, curp, demo }) {
    await reopenPatient(desk, curp, "ni le ha dado su consentimiento");
    const patientUrl = desk.page.url();
    await desk.activate("Sus datos");
    await desk.submit("Laura Ejemplo");
    await desk.expectText("No se guardó: el paciente es de otra", "desk-details-refused");
    assert.doesNotMatch(await desk.page.innerText("main"), /ask_person/);
    assert.equal(await desk.page.inputValue("#full_name"), "Laura Ejemplo");
    await desk.open(patientUrl);
    await desk.activate("Registrar su consentimiento");
    await desk.activate("El paciente acepta");
    await desk.expectText("pide a un colega");
    assert.equal(await desk.page.getByRole("button", { name: "Refrendar" }).count(), 0);
    const untilTime = new Date(Date.now() + 86_400_000).toISOString();
    const { id } = await demo.call("ward", "consents", {
      person: { curp },
      scope: { purposes: ["PURPOSE_BOOKING", "PURPOSE_REFERRAL_DOCUMENTS"], untilTime },
      given: { channel: "CHANNEL_COUNTER", witness: "2" },
    });
    await desk.open("/web/desk/");
    await desk.activate("Refrendar o revocar");
    await desk.submit("tres");
    await desk.expectText("solo el número", "desk-find-permit");
    await desk.page.fill("#id", id);
    await desk.submit();
    await desk.activate("Refrendar");
    await desk.expectText("Otro integrante del personal refrendó");
    await reopenPatient(desk, curp, "pero existe una autorización");
    await desk.activate("Sus reservas");
    await desk.expectText(/Sus reservas \d/);
    await revokeAllConsents(citizen);
  },

  async "a patient returns after consenting in their own account"({ desk, citizen, curp, demo }) {
    const untilTime = new Date(Date.now() + 86_400_000).toISOString();
    await demo.call("citizen", "consents", {
      person: { curp },
      scope: { purposes: ["PURPOSE_BOOKING"], untilTime },
      given: { channel: "CHANNEL_APP" },
    });
    await reopenPatient(desk, curp, "pero existe una autorización");
    await desk.activate("Sus reservas");
    await desk.expectText("se necesita su consentimiento");
    await revokeAllConsents(citizen);
    await reopenPatient(desk, curp, "ni le ha dado su consentimiento");
  },
};
