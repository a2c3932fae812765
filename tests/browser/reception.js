// Tasks of a clinic's receptionist.

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { registerMember } from "./patients.js";
import { addService, getBooking } from "./steps.js";

/**
 * @typedef {import("./steps.js").Visitor} Visitor @typedef {import("./steps.js").Fixture} Fixture
 * @typedef {Fixture["demo"]} Demo
 */

/** @param {Demo} demo @param {string} service @returns {Promise<any[]>} */
const listSlots = async (demo, service) =>
  (await demo.call("ward", `${service}/slots?consistency.linearizable=true`)).slots;

/** @param {Demo} demo @param {any} slot @param {string} [person] @returns {Promise<string>} */
export async function book(demo, slot, person) {
  const legs = [{ candidates: [{ name: slot.name }] }];
  return (await demo.call("ward", "bookings", { legs, person, another: true })).grants[0].id;
}

/** @param {any} slot */
const dateOf = (slot) =>
  new Date(slot.startTime).toLocaleDateString("sv", { timeZone: slot.timeZone });

/**
 * Opens two slots that start now, and two more in three days.
 * @param {Demo} demo @param {string} service
 */
export async function openSlotsNow(demo, service, seconds = 60) {
  const { timeZone } = (await demo.call("ward", service.split("/services/")[0])).facility;
  // Wait out the last minutes before midnight, so that the first slots stay on today's date.
  while (new Date().toLocaleTimeString("en-GB", { timeZone }) >= "23:56") await sleep(1000);
  const row = { stepSeconds: seconds, lengthSeconds: seconds, columns: 2, capacity: 4 };
  const start = Date.now() + 3000;
  const shape = { ...row, startTime: new Date(start), rowSeconds: 3 * 86400, rows: 2 };
  await demo.call("ward", `${service}/agendas`, { shape });
  return { start, slots: await listSlots(demo, service) };
}

/** @param {Visitor} ward @param {string} text */
async function scan(ward, text) {
  await ward.page.fill("#card", text);
  await ward.submit();
}

/** @type {Record<string, (fixture: Fixture) => Promise<void>>} */
export const receptionTasks = {
  async "a clinic checks patients in, and undoes mistakes"({ ward, demo }) {
    const code = "z-reception";
    const surname = "Muestra Peña";
    const [single, double, early, stranger] = [
      await registerMember(demo),
      await registerMember(demo, { fullName: "Noé Ejemplo", birthDate: "1961-01-02" }),
      await registerMember(demo),
      await registerMember(demo),
    ];
    const { start, slots } = await openSlotsNow(demo, await addService(demo, code, 47));
    const id = await book(demo, slots[0], single.number);
    const twice = [
      await book(demo, slots[0], double.number),
      await book(demo, slots[1], double.number),
    ];
    const later = await book(demo, slots[2], early.number);
    const status = async (/** @type {string} */ booking) =>
      (await getBooking(demo, booking)).status.replace("COMMITMENT_STATUS_", "");

    await ward.open(`/web/ward/day?service=${code}`);
    await scan(ward, stranger.curp);
    await ward.expectText("no tiene citas en esta unidad", "clinic-no-appointment");
    await scan(ward, "999999999");
    await ward.expectText("El folio 999999999 no es de una cita de esta unidad");
    await scan(ward, later);
    await ward.expectText("Su cita es otro día");
    await scan(ward, double.curp);
    await ward.expectText(/varias citas hoy.*Noé Ejemplo/, "clinic-several");
    await ward.activate(/^Llegó/, `.drawer li:has([name=id][value="${twice[1]}"])`);
    assert.deepEqual(await Promise.all([...twice, later].map(status)), [
      "BOOKED",
      "ARRIVED",
      "BOOKED",
    ]);
    await scan(ward, single.curp.toLowerCase());
    await ward.expectText(new RegExp(`Folio ${id}.*Llegada registrada`), "clinic-checked-in");
    await scan(ward, id);
    await ward.expectText("Su llegada ya estaba registrada");

    await ward.activate(`Folio ${id}`, ".drawer");
    await ward.activate("Capturar o corregir datos");
    await ward.page.fill("[name=full_name]", `Inés <b>${surname}`);
    await ward.page.fill("[name=phone]", "555");
    await ward.submit();
    await ward.expectText("«Celular (10 dígitos)»", "clinic-details");
    await ward.page.fill("[name=phone]", "5550000101");
    await ward.submit();
    await ward.expectText(/Se guardaron.*Inés <b>Muestra.*555 000 0101/);
    await ward.activate("Capturar o corregir datos");
    await ward.page.fill("[name=full_name]", `Inés ${surname}`);
    await ward.page.fill("[name=phone]", "");
    await ward.submit();
    await ward.expectText(`Inés ${surname} Sin teléfono`);

    await ward.open("/web/ward/check-in");
    await scan(ward, `ines ${surname}`);
    await ward.expectText(new RegExp(`elige su cita.*Inés ${surname}.*En sala`));
    await ward.open(`/web/ward/day?view=list&service=${code}`);
    await ward.expectText("3 citas, 0 atendidas, 2 en sala", "clinic-day");
    await ward.activate("Ir a otra fecha");
    await ward.page.fill("[name=name]", "muestra ines");
    await ward.submit();
    await ward.expectText(new RegExp(`1 cita, .*Inés ${surname}`));
    assert.equal(new URL(ward.page.url()).search, "");
    await ward.activate("Atendido", `#visit-${id}`);
    await ward.expectText("3 citas, 1 atendida, 1 en sala", "clinic-attended");
    await ward.activate("Deshacer", "#notice");
    await ward.activate("Deshacer", `#visit-${id}`);
    assert.equal(await status(id), "BOOKED");
    await sleep(Math.max(0, start - Date.now()));
    await ward.open(`/web/ward/day?service=${code}`);
    await ward.activate(surname, "#day");
    await ward.activate("No llegó");
    await scan(ward, single.curp);
    await ward.expectText("Se registró que no llegó");
    await ward.activate("Deshacer");
    await ward.activate(/^Llegó:/);
    assert.equal(await status(id), "ARRIVED");
  },

  async "a clinic checks a patient in by credential"({ ward, citizen, demo }) {
    const { person } = await demo.call("citizen", "caller");
    const given = { channel: "CHANNEL_APP" };
    const consent = await demo.call("citizen", "consents", {
      person: { number: person },
      scope: { purposes: ["PURPOSE_BOOKING"], untilTime: new Date(Date.now() + 2 * 864e5) },
      given,
    });
    const service = await addService(demo, "z-card", 47);
    const id = await book(demo, (await openSlotsNow(demo, service)).slots[1], person);
    await citizen.open("/web/citizen/credential");
    const credential = (await citizen.page.locator("pre").textContent()) ?? "";
    await ward.open("/web/ward/day");
    await scan(ward, credential.slice(0, -8));
    await ward.page.locator("main [role=alert]").waitFor();
    assert.equal((await getBooking(demo, id)).status, "COMMITMENT_STATUS_BOOKED");
    await scan(ward, credential);
    await ward.expectText("Llegada registrada");
    await ward.activate("Deshacer");
    await demo.call("ward", `bookings/${id}:cancel`, {});
    await demo.call("citizen", `consents/${consent.id ?? 0}:revoke`, { given });
  },

  async "check-in says that a name is withheld"({ ward, citizen, demo }) {
    await citizen.open("/web/citizen/");
    const person = { number: (await demo.call("citizen", "caller")).person };
    await demo.call("citizen", "people:putDetails", {
      person,
      details: { fullName: "Eva Oculta" },
    });
    // A consent that rests on one clerk's word does not open the details to that clerk.
    const untilTime = new Date(Date.now() + 2 * 864e5);
    const scope = { purposes: ["PURPOSE_BOOKING"], untilTime };
    const given = { channel: "CHANNEL_COUNTER", witness: "2" };
    await demo.call("ward", "consents", { person, scope, given });
    const { slots } = await openSlotsNow(demo, await addService(demo, "z-withheld", 47));
    const id = await book(demo, slots[1], person.number);

    await ward.open("/web/ward/check-in");
    await scan(ward, id);
    await ward.expectText(/Llegada registrada.*Nombre protegido/, "clinic-withheld");
    assert.doesNotMatch(await ward.page.innerText("main"), /Oculta|sin nombre|Sin teléfono/);
    await ward.activate("Atendido");
  },

  async "a clinic adds a service, names its doctor and closes a day"({ ward, demo }) {
    const code = "z-week";
    const practitioner = "4801";
    const doctor = "Dra. Ana Prueba";
    await ward.open("/web/ward/services");
    await ward.activate("Agregar consulta");
    const form = ward.page.locator("form:has([name=form][value=clinic])");
    await form.locator("[name=specialty]").selectOption("44");
    await form.locator("[name=code]").fill("no/vale");
    await ward.submit();
    await ward.expectText("«Clave»", "clinic-add-service");
    await form.locator("[name=code]").fill(code);
    await ward.submit();
    const service = new URL(ward.page.url()).searchParams.get("service") ?? "";
    const shift = { days: "lun-dom", from: "8:00", to: "10:00", minutes: "30", practitioner };
    for (const [name, value] of Object.entries(shift))
      await ward.page.fill(`form:has([name=set][value=shift]) [name=${name}]`, value);
    await ward.submit();
    await ward.activate("Profesionales y consultorios");
    const names = ward.page.locator(`form:has([name=practitioner][value="${practitioner}"])`);
    await names.locator("[name=text]").fill(doctor);
    await names.locator("[name=room]").fill("Consultorio 4");
    await ward.submit();
    await ward.expectText(`Se guardaron los datos de ${doctor}`, "clinic-practitioners");
    await ward.expectText(new RegExp(`${doctor}.*Consultorio 408:00–10:00`));

    // Close a weekday, because the week leaves out a weekend day on which no clinic opens.
    const later = (await listSlots(demo, service)).slice(40);
    const slot = later.find((item) => ![0, 6].includes(new Date(dateOf(item)).getUTCDay()));
    const details = { fullName: "Olga Ejemplo", phone: "5550000102" };
    await book(demo, slot, (await registerMember(demo, details)).number);
    const week = `/web/ward/week?date=${dateOf(slot)}`;
    const row = `tr:has-text("${doctor}")`;
    await ward.open(week);
    await ward.expectText(new RegExp(`${doctor}.*3 libres1 de 4 citas`), "clinic-week");
    await ward.activate("1 de 4 citas", row);
    await ward.expectText("Olga Ejemplo");
    await ward.activate("Falta un médico");
    await ward.activate("Cerrar sus horarios");
    await ward.expectText(/perderían su horario.*Olga Ejemplo .*555 000 0102/, "clinic-closing");
    await ward.activate("Sí, hacer el cambio");
    await ward.open(week);
    await ward.expectText("1 por reprogramar", "clinic-week-closed");
    await ward.open(`/web/ward/schedule?service=${service}`);
    await ward.activate("Reprogramar para el", 'li:has-text("Olga Ejemplo")');
    await ward.expectText(/Olga Ejemplo .*555 000 0102.*ahora es el \d+/);
    await ward.open(week);
    assert.match(await ward.page.locator(row).innerText(), /Ausente/);
    await ward.activate("Semana siguiente");
    assert.doesNotMatch(await ward.page.locator(row).innerText(), /Ausente/);
  },

  async "a clinic calls a patient whom no message reached"({ ward, demo }) {
    const fullName = "Tomás Prueba Luna";
    const patient = await registerMember(demo, { fullName });
    const service = await addService(demo, "z-calls", 43);
    const { slots } = await openSlotsNow(demo, service);
    const id = await book(demo, slots[2], patient.number);
    const row = `li:has-text("${fullName}")`;
    await ward.open("/web/ward/calls");
    await ward.expectUpdate(`${fullName} Sin teléfono`, "clinic-calls");
    await ward.activate("Ya le avisé", row);
    await ward.expectText(new RegExp(`Ya avisados por teléfono.*${fullName}`));
    await ward.activate("Deshacer", row);
    assert.match(await ward.page.locator(row).innerText(), /Ya le avisé/);

    await ward.activate("Ya le avisé", row);
    await demo.call("ward", `bookings/${id}:cancel`, {});
    await ward.expectUpdate("Avísale que su cita se canceló");
    await ward.activate("Ya le avisé", row);
    await ward.expectText(new RegExp(`Ya avisados por teléfono.*${fullName}`));
  },
};
