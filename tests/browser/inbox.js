// A specialist's inbox, at another institution's clinic that has no beds.

import assert from "node:assert/strict";
import { register } from "./accounts.js";

/** @typedef {import("./steps.js").Visitor} Visitor @typedef {import("./pilot.js").Pilot} Pilot */

const CLUES = "DFIST999953";
const REASON = "hematuria";

/** Opens the clinic, and returns its urologist's invitation. @param {Pilot} pilot */
async function openClinic(pilot) {
  const facility = `facilities/${CLUES}`;
  const clinic = {
    clues: CLUES,
    displayName: "Clínica de Especialidades Ejemplo",
    institutionCode: "IST",
    municipality: 9015,
    position: { latitude: 19.44, longitude: -99.15 },
    timeZone: "America/Mexico_City",
    services: [{ code: "urology", kind: { outpatient: "SPECIALTY_UROLOGY" } }],
  };
  await pilot.call("institutions/IST", { institution: { displayName: "ISSSTE" } }, "PUT");
  await pilot.call("facilities:import", { facilities: [clinic] });
  const shifts = [
    { weekdays: [1, 2, 3, 4, 5], fromMinute: 480, untilMinute: 720, slotMinutes: 30 },
  ];
  await pilot.call(`${facility}/services/urology/schedule:publish`, { shifts, horizonDays: 30 });

  const account = { username: "ivan.modelo", displayName: "Dr. Iván Modelo", facility };
  const { accounts } = await pilot.call("accounts:invite", {
    accounts: [{ ...account, role: "ROLE_FACILITY", job: "JOB_CLINIC_DOCTOR" }],
  });
  return accounts[0].invitationLink;
}

/** @param {Pilot} pilot @param {Visitor} desk @param {Visitor} doctor @param {string} curp */
export async function answerInInbox(pilot, desk, doctor, curp) {
  await register(doctor, await openClinic(pilot), "consultations");
  await desk.open("/web/desk/");
  await desk.submit(curp);
  await desk.submit(`urología verde motivo: ${REASON}`);
  await desk.activate("Referir");
  const referral = desk.page.url();
  await desk.reloadUntil("Cita propuesta", "referral-proposed");
  await desk.activate("consentimiento", "#next-step");
  await desk.activate(/./, 'form[action="answer"]:has([name=until])');

  await doctor.open("/web/ward/?board=1");
  await doctor.expectText("Solicitudes de lugar 0");
  await doctor.open("/web/ward/");
  await doctor.activate("Ver 1 referencia por responder");
  await doctor.activate(REASON, "#tray");
  // A working day is lost if midnight passes during the task.
  await doctor.expectText(/Mujer, \d+ años.*[23] días hábiles.*Cita propuesta.*08:00/, "inbox");
  assert.doesNotMatch(await doctor.page.innerText("main"), /Teresa/);

  await doctor.activate("Rechazar");
  await doctor.page.getByLabel("No hay equipo").check();
  await doctor.activate("Rechazar");
  await desk.open(referral);
  await desk.expectText("no hay equipo");
  await doctor.activate("Deshacer");

  await doctor.activate("Elegir otra fecha");
  await doctor.activate(/./, ".days li:last-child");
  await doctor.expectText("11:30", "inbox-date");
  await doctor.page.getByLabel("11:30").check();
  await doctor.activate("Aceptar y agendar");
  await doctor.expectText(/aceptada. Su cita es el .*11:30/);
  await desk.expectUpdate(/Urología .*11:30 Folio/);

  await doctor.activate("Corregir");
  await doctor.activate("Cambiar o cancelar la cita");
  await doctor.expectText(/Cambiar el día o la hora.*Cancelar.*Teresa/);
}
