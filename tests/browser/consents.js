// A patient of another institution returns to the desk in every state of their consent.

import assert from "node:assert/strict";
import { cancels } from "./tasks.js";

/** @typedef {import("./tasks.js").Stage} Stage */

/** The demo patient, who is not covered by the institution of the desk. */
const CURP = "XEXA400101HDFBBB01";

/**
 * Opens the patient at the desk, and checks that an emergency can be entered.
 * @param {Stage["desk"]} desk @param {string} status
 */
async function returns(desk, status) {
  await desk.opens("/web/desk/");
  await desk.enters(CURP);
  await desk.sees(status);
  const page = desk.page.url();
  await desk.enters("UCI adulto rojo");
  await desk.sees("Reservar ahora");
  await desk.opens(page);
}

/** @param {Stage["citizen"]} citizen */
async function withdrawsAll(citizen) {
  await citizen.opens("/web/citizen/permissions");
  while (await citizen.page.getByText("Revocar este consentimiento").count()) {
    await citizen.chooses("Revocar este consentimiento");
  }
}

/** @type {Record<string, (stage: Stage) => Promise<void>>} */
export const consentTasks = {
  async "a patient returns after a staff statement, and disputes it"({ desk, citizen, auditor }) {
    await withdrawsAll(citizen);
    await returns(desk, "ni le ha dado su consentimiento");
    await desk.page.fill("#need", "urología");
    await desk.enters();
    await desk.chooses("Apartar y pedir consentimiento");
    const question = desk.page.url();
    await returns(desk, "ni le ha dado su consentimiento");
    await desk.opens(question);
    await desk.chooses("El paciente acepta");
    await desk.sees("Cita confirmada");
    await returns(desk, "No es derechohabiente de");
    await desk.chooses("Sus reservas");
    await desk.sees("se necesita su consentimiento", "desk-consent");
    await desk.chooses("antes en este equipo: urología");
    await desk.sees("Cita confirmada");
    const folio = desk.id();

    await citizen.opens("/web/citizen/");
    await citizen.chooses("revísalos");
    await citizen.unfolds("No fui yo");
    await citizen.sees(/Lo registró el personal de .*una sola reserva/, "citizen-not-me");
    await citizen.chooses("Sí, reportarlo");
    await citizen.sees("avisamos a auditoría");
    await citizen.chooses("Decide si conservas");
    await citizen.sees("Requiere tu respuesta");
    await returns(desk, "ni le ha dado su consentimiento");
    await desk.opens("/web/desk/");
    await desk.enters(`folio ${folio}`);
    await desk.sees("El consentimiento de esta reserva terminó");
    await cancels(desk);

    await auditor.opens("/web/auditor/");
    await auditor.chooses("Consentimientos no reconocidos");
    await auditor.sees(/no reconocido.*desk:1/, "auditor-disputes");
    await auditor.chooses("Marcar como revisado");
    await auditor.sees("No se encontraron resultados");
  },

  async "the patient's credential opens their bookings until they withdraw"({ desk, citizen }) {
    await citizen.opens("/web/citizen/credential");
    const code = (await citizen.page.textContent("pre")) ?? "";
    await returns(desk, "ni le ha dado su consentimiento");
    await desk.chooses("Registrar su consentimiento");
    await desk.page.fill("#code", code.slice(0, -4));
    await desk.enters();
    await desk.sees("no se leyó bien");
    await desk.page.fill("#code", code);
    await desk.enters();
    await desk.sees("Se presentó la credencial", "desk-permit");
    const permit = desk.page.url();
    await returns(desk, "pero existe una autorización");
    await desk.chooses("Sus reservas");
    await desk.sees(/Sus reservas \d/);
    await desk.opens(permit);
    await desk.chooses("El paciente lo revoca");
    await desk.sees("Revocado el");
    await returns(desk, "ni le ha dado su consentimiento");
  },

  async "a colleague countersigns a statement"({ desk, citizen, demo }) {
    await returns(desk, "ni le ha dado su consentimiento");
    await desk.chooses("Registrar su consentimiento");
    await desk.chooses("El paciente acepta");
    await desk.sees("pide a un colega");
    assert.equal(await desk.page.getByRole("button", { name: "Refrendar" }).count(), 0);
    const untilTime = new Date(Date.now() + 86_400_000).toISOString();
    const { id } = await demo.call("ward", "consents", {
      person: { curp: CURP },
      scope: { purposes: ["PURPOSE_BOOKING", "PURPOSE_REFERRAL_DOCUMENTS"], untilTime },
      given: { channel: "CHANNEL_COUNTER", witness: "2" },
    });
    await desk.opens("/web/desk/");
    await desk.chooses("Refrendar o revocar");
    await desk.enters("tres");
    await desk.sees("solo el número", "desk-find-permit");
    await desk.page.fill("#id", id);
    await desk.enters();
    await desk.chooses("Refrendar");
    await desk.sees("Lo refrendó otro integrante");
    await returns(desk, "pero existe una autorización");
    await desk.chooses("Sus reservas");
    await desk.sees(/Sus reservas \d/);
    await withdrawsAll(citizen);
  },

  async "a patient returns after consenting in their own account"({ desk, citizen, demo }) {
    const untilTime = new Date(Date.now() + 86_400_000).toISOString();
    await demo.call("citizen", "consents", {
      person: { curp: CURP },
      scope: { purposes: ["PURPOSE_BOOKING"], untilTime },
      given: { channel: "CHANNEL_APP" },
    });
    await returns(desk, "pero existe una autorización");
    await desk.chooses("Sus reservas");
    await desk.sees("se necesita su consentimiento");
    await withdrawsAll(citizen);
    await returns(desk, "ni le ha dado su consentimiento");
  },
};
