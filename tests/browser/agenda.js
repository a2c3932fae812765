// A receptionist's work in the day's agenda.

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { openClinic } from "./jobs.js";
import { newCurp, registerMember } from "./patients.js";
import { addService, getBooking } from "./steps.js";

/** @typedef {import("./steps.js").Visitor} Visitor @typedef {import("./steps.js").Fixture} Fixture */

const FACILITY = "facilities/CHIMB999979";
const PATIENT = "Rita Muestra Solís";
const EVERY_DAY = { weekdays: [1, 2, 3, 4, 5, 6, 7], onHolidays: true };

/** @param {Visitor} user @param {string} field */
const bookingIn = (user, field) =>
  new URL(user.page.url()).searchParams.get(field) ?? assert.fail(user.page.url());

/** Gives two doctors mornings with slots of different lengths. @param {Fixture["demo"]} demo */
async function publishMornings(demo) {
  const service = { code: "piel", kind: { outpatient: "SPECIALTY_DERMATOLOGY" } };
  await demo.call("operator", `${FACILITY}/services`, { service });

  const firstDate = new Date(Date.now() + 3 * 864e5).toISOString().slice(0, 10);
  const morning = { ...EVERY_DAY, firstDate, fromMinute: 480, untilMinute: 600 };
  const shifts = [
    { ...morning, practitioner: 1, slotMinutes: 20 },
    { ...morning, practitioner: 2, slotMinutes: 30 },
  ];
  const schedule = { shifts, horizonDays: 14 };
  await demo.call("operator", `${FACILITY}/services/piel/schedule:publish`, schedule);
  await demo.call("operator", `${FACILITY}?consistency.linearizable=true`);
}

/**
 * Checks a crowded day on a laptop's screen and on paper.
 * @param {Fixture} fixture
 */
export async function viewShortSlots({ demo, ward }) {
  const firstDate = new Date(Date.now() + 3 * 864e5).toISOString().slice(0, 10);
  const person = await registerMember(demo, { fullName: "Irene Modelo Paz", phone: "5550000177" });
  let slot;
  for (const slotMinutes of [10, 15]) {
    const service = await addService(demo, `z-short-${slotMinutes}`, 20 + slotMinutes);
    const hours = { firstDate, lastDate: firstDate, fromMinute: 480, untilMinute: 840 };
    const shifts = [{ ...EVERY_DAY, ...hours, slotMinutes, practitioner: 4900 + slotMinutes }];
    await demo.call("ward", `${service}/schedule:publish`, { shifts, horizonDays: 14 });
    [slot] = (await demo.call("ward", `${service}/slots?consistency.linearizable=true`)).slots;
  }
  const legs = [{ candidates: [{ name: slot.name }] }];
  const summary = { reason: "Dolor de rodilla" };
  await demo.call("ward", "bookings", { legs, person: person.number, summary });

  const { page } = ward;
  await ward.open(`/web/ward/day?date=${firstDate}`);
  await ward.expectText("Irene Modelo Paz", "agenda-short-slots");
  const room = await page.locator("#day .scroll").evaluate((grid) => {
    const rows = Array.from(grid.querySelectorAll("tbody tr"));
    /** @param {string} time */
    const topOf = (time) =>
      rows.find((row) => row.textContent?.startsWith(time))?.getBoundingClientRect().top ?? NaN;
    const bottom = Math.min(grid.getBoundingClientRect().bottom, innerHeight);
    const top = grid.querySelector("thead th")?.getBoundingClientRect().bottom ?? NaN;
    return { has: bottom - top, needs: topOf("11:00") - topOf("08:00") };
  });
  assert.ok(room.has >= room.needs, `three hours do not fit: ${JSON.stringify(room)}`);

  await ward.open(`/web/ward/day?view=list&date=${firstDate}&service=z-short-15`);
  assert.doesNotMatch(await page.innerText("main"), /555 ?000 ?0177|rodilla/);
  await page.emulateMedia({ media: "print" });
  assert.match(await page.innerText("main"), /Irene Modelo Paz.*555 000 0177.*Dolor de rodilla/s);
}

/** Registers a patient in the open panel. @param {Visitor} user @param {string} name */
async function register(user, name, birthDate = "1971-05-21") {
  await user.activate("Registrar paciente nuevo");
  await user.page.fill("[name=curp]", newCurp(birthDate));
  await user.page.fill("[name=full_name]", name);
  await user.activate(/^Registrar$/);
}

/** Two receptionists book the same slot. @param {Visitor} user @param {Visitor} colleague */
async function bookTogether(user, colleague) {
  await user.activate("Próximo día con lugar");
  await user.activate("Libre: 08:00, Matrícula 1");
  await colleague.open(user.page.url());
  await register(colleague, "Noé Prueba Lara", "1980-02-03");
  await colleague.page.uncheck("[name=sms]");
  await colleague.page.fill("#note", "Trae estudios");

  await register(user, PATIENT);
  await user.page.getByLabel("Primera vez").check();
  await user.page.selectOption("#length", { label: "40 min" });
  await user.expectText("Agendando", "agenda-book");
  await user.activate("Confirmar cita");
  await user.expectText(new RegExp(`Cita agendada: ${PATIENT}.*${PATIENT} Primera vez`), "agenda");
  assert.equal(await user.page.locator(".slot", { hasText: PATIENT }).count(), 1);
}

/** @type {Record<string, (fixture: Fixture) => Promise<void>>} */
export const agendaTasks = {
  async "two receptionists book, move and cancel in the agenda"({ demo, visit, script }) {
    const user = await visit();
    const colleague = await visit();
    await openClinic(demo, user, "CHIMB999979", { job: "JOB_RECEPTIONIST" });
    await colleague.page.context().addCookies(await user.page.context().cookies());
    await publishMornings(demo);

    await bookTogether(user, colleague);
    if (script) await colleague.expectText(`${PATIENT} Primera vez`);
    await colleague.activate("Confirmar cita");
    await colleague.expectText("Este horario está ocupado", "agenda-taken");
    await colleague.page.getByLabel("Como sobrecupo").check();
    await colleague.activate("Confirmar cita");
    await user.expectUpdate("Noé Prueba Lara 08:00, Por llegar, sobrecupo");

    await user.activate("Libre: 09:00, Matrícula 1");
    await user.submit("solis rita");
    await user.activate("Confirmar cita");
    await user.expectText("Ya tiene cita en este servicio", "agenda-second-visit");
    await user.activate("Pasar esa cita");
    await user.activate("Confirmar el cambio");
    await user.expectText(/Cita cambiada.*, 09:00\. Folio nuevo/);

    await user.activate("Noé Prueba", "#day");
    await user.expectText("Motivo Trae estudios");
    await user.activate("Cambiar el día o la hora");
    await user.activate("Día siguiente");
    await user.activate("Libre: 08:30, Matrícula 2");
    await user.expectText("Horario nuevo", "agenda-move");
    await user.submit();
    await user.activate("Deshacer");
    assert.equal((await getBooking(demo, bookingIn(user, "changed"))).practitioner, 1);

    await user.activate("Falta un médico");
    await user.page.selectOption("#absent", "1");
    await user.expectText("Quién falta", "agenda-absence");
    await user.activate("Cerrar sus horarios");
    await user.activate("Sí, hacer el cambio");
    await user.expectText(
      /Faltan 2 citas.*08:00, Matrícula 2.*2 por reprogramar/,
      "agenda-stranded",
    );
    await user.expectUpdate("Sin SMS");
    await user.activate("Reprogramar para el", '.drawer li:has-text("Noé")');
    await user.expectText(/ahora es el \d+.*1 por reprogramar/);
    await user.activate("Reabrir");

    await user.activate(`${PATIENT} Primera vez`, "#day");
    await user.expand("Cancelar la cita");
    await user.activate("Sí, cancelar");
    await user.expectText(`${PATIENT}: Cita cancelada`);
    await user.submit("rita solis");
    await user.expectText("No tiene citas pendientes");
    await user.activate("Agendarle otra cita");
    await user.expectText(`Elige un horario libre para ${PATIENT}`);
  },

  async "the agenda lists an absent doctor's waiting patient"({ ward, demo }) {
    const service = await addService(demo, "z-ill", "SPECIALTY_NEPHROLOGY");
    const shifts = [{ ...EVERY_DAY, slotMinutes: 240, practitioner: 4803 }];
    await demo.call("ward", `${service}/schedule:publish`, { shifts, horizonDays: 3 });
    const { slots } = await demo.call("ward", `${service}/slots?consistency.linearizable=true`);
    const legs = [{ candidates: [{ name: slots[2].name }] }];
    const [{ id = 0 }] = (await demo.call("ward", "bookings", { legs })).grants;

    await ward.open(`/web/ward/day?practitioner=4803&visit=${id}`);
    await ward.activate(/^Llegó:/);
    await ward.activate("Falta un médico");
    await ward.activate("Cerrar sus horarios");
    await ward.expectText(new RegExp(`En sala o con retraso.*Folio ${id} `));
    await demo.call("ward", `bookings/${id}:correct`, {
      recorded: "COMMITMENT_STATUS_ARRIVED",
      reason: "error",
    });
    await demo.call("ward", `bookings/${id}:cancel`, {});
    await ward.page.reload();
    assert.equal(await ward.page.locator(".slot.open").count(), 0);
  },

  async "the agenda takes a walk-in who must consent"({ ward, citizen, demo, script }) {
    const service = await addService(demo, "z-walk-in", 47);
    const { timeZone } = (await demo.call("ward", service.split("/services/")[0])).facility;
    while (new Date().toLocaleTimeString("en-GB", { timeZone }) >= "23:56") await sleep(1000);
    const row = { stepSeconds: 60, lengthSeconds: 60, columns: 2, capacity: 1 };
    const shape = { ...row, startTime: new Date(Date.now() + 60_000), rowSeconds: 86400, rows: 1 };
    await demo.call("ward", `${service}/agendas`, { shape });
    await citizen.open("/web/citizen/credential");
    const credential = (await citizen.page.textContent("pre")) ?? "";

    await ward.open("/web/ward/day?service=z-walk-in");
    if (script) {
      await ward.page.keyboard.press("ArrowDown");
      await ward.page.keyboard.press("ArrowDown");
      assert.ok(await ward.page.isVisible("tr:last-child .slot:focus"));
      await ward.page.keyboard.type("27");
      assert.equal(await ward.page.inputValue("#card"), "27");
    }
    await ward.activate("Llegó sin cita");
    await ward.submit(credential);
    await ward.expectText("Pasar a sala de espera", "agenda-walk-in");
    await ward.activate("Pasar a sala de espera");
    await ward.expectText("Pregúntale al paciente", "agenda-consent");
    await ward.activate(/./, "[action=answer]:has([name=until])");
    await ward.expectText(/Sin cita, \d/, "agenda-visit");
    await ward.activate("Atendido", "#visit");
    const booking = await getBooking(demo, bookingIn(ward, "changed"));
    assert.equal(booking.status, "COMMITMENT_STATUS_FULFILLED");
  },
};
