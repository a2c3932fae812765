// Tasks of the staff who manage clinic schedules.

import assert from "node:assert/strict";
import { agendaTasks } from "./agenda.js";
import { receptionTasks } from "./reception.js";
import { cancelBooking, getBooking, openNewSchedule } from "./steps.js";

/** @typedef {import("./steps.js").Visitor} Visitor @typedef {import("./steps.js").Fixture} Fixture */

const SUNDAYS = { days: "domingo", from: "03:00", to: "04:00", minutes: "20" };

/** Fills in and submits the open form. @param {Visitor} ward @param {Record<string, string>} fields */
async function submitForm(ward, fields) {
  for (const [name, value] of Object.entries(fields))
    await ward.page.fill(`.drawer [name=${name}]`, value);
  await ward.submit();
}

/** The last day that has free slots. @param {Fixture["demo"]} demo @param {string} service */
async function lastFreeDay(demo, service) {
  const query = `${service}/slots?by_day=true&consistency.linearizable=true`;
  return (await demo.call("desk", query)).days.at(-1).date;
}

/** @type {Record<string, (stage: Fixture) => Promise<void>>} */
export const clinicTasks = {
  async "a clinic closes a day and reschedules its bookings"({ ward, demo }) {
    const service = await openNewSchedule(ward, demo, "VASCULAR_SURGERY");
    const grants = [];
    const query = `${service}/slots?by_day=true&consistency.linearizable=true`;
    const { date } = (await demo.call("desk", query)).days[2];
    while (grants.length < 4) {
      const { days } = await demo.call("desk", query);
      const day = days.find((/** @type {any} */ item) => item.date === date);
      const legs = [{ candidates: [{ name: day.place }] }];
      grants.push(...(await demo.call("desk", "bookings", { legs })).grants);
    }
    await ward.activate("Nuevo turno");
    await submitForm(ward, { ...SUNDAYS, practitioner: "4711" });
    await ward.expectText(/Domingo, 03:00–04:00 Matrícula 4711/, "ward-schedule");
    await ward.activate("Quitar", 'li:has-text("03:00")');
    await ward.activate("Cerrar días");
    await submitForm(ward, { first_date: date });
    await ward.expectText(
      new RegExp(`perderían su horario.*Folio ${grants[3].id} `),
      "ward-strand",
    );
    await ward.activate("Sí, hacer el cambio");
    await ward.expectText("Citas por reprogramar", "ward-stranded");
    await ward.activate("Reprogramar para el", `li:has(a:text-is("Folio ${grants[0].id}"))`);
    await ward.activate("Volver al horario");
    assert.equal((await getBooking(demo, grants[0].id)).status, "COMMITMENT_STATUS_TRANSFERRED");
    await ward.activate("Recalcular los horarios");
    await ward.expectText(new RegExp(`se retiran 0.*Folio ${grants[1].id} `), "ward-recompute");
    await demo.call("desk", `bookings/${grants[3].id}:cancel`, {});
    await ward.activate("Sí, hacer el cambio");
    await ward.expectText("La lista cambió");
    await ward.activate("Sí, hacer el cambio");
    const exception = { firstDate: date };
    await demo.call("ward", `${service}/schedule:except`, { exception, remove: true });
    await ward.activate("que tienen lugar en esta unidad");
    await ward.expectText(`Folio ${grants[1].id} conserva su horario`);
    await demo.call("ward", `${service}/schedule:except`, { exception, strand: true });
    await ward.activate("Volver al horario");
    await ward.activate("que tienen lugar en esta unidad");
    await ward.expectText(new RegExp(`El folio ${grants[2].id} ahora es el .*:`), "ward-moved");
    assert.equal((await getBooking(demo, grants[1].id)).status, "COMMITMENT_STATUS_TRANSFERRED");
    await ward.activate("Volver al horario");
    await ward.activate("Quitar", 'li:has-text("cerrado")');
  },

  async "a clinic lists a practitioner's day, and cancels and restores a series"({ ward, demo }) {
    const service = await openNewSchedule(ward, demo, "PLASTIC_SURGERY");
    await ward.activate("Nuevo turno");
    await submitForm(ward, { ...SUNDAYS, practitioner: "4712" });
    const earlyQuery = `${service}/slots?hours.until_minute=200&consistency.linearizable=true`;
    const [slot] = (await demo.call("desk", earlyQuery)).slots;
    const series = { place: slot.name, count: 4, bestEffort: true };
    const { visits } = await demo.call("desk", "bookings:series", series);
    const booked = visits.filter((/** @type {any} */ item) => item.booking);
    const [first, last] = [booked[0], booked.at(-1)].map((item) => item.booking.split("/")[1]);
    const date = new Date(slot.startTime).toLocaleDateString("sv", { timeZone: slot.timeZone });

    await ward.open("/web/ward/day?view=list");
    await ward.activate("Ir a otra fecha");
    await ward.page.fill("#date", date);
    await ward.page.selectOption("select[name=practitioner]", "4712");
    await ward.activate("Filtrar", ".drawer");
    await ward.expectText(`03:00Folio ${first} Matrícula 4712`, "ward-practitioner");
    await ward.open(`/web/ward/practitioner?practitioner=4712&date=${date}`);
    await ward.activate(`Folio ${first}`);
    await ward.expand("Cancelar la cita");
    await ward.activate("Cancelar esta y las siguientes");
    await ward.expectText(`Folio ${first}: se canceló la serie`, "ward-cancelled");
    assert.equal((await getBooking(demo, last)).status, "COMMITMENT_STATUS_CANCELLED");
    await ward.activate("Deshacer");
    assert.equal((await getBooking(demo, last)).status, "COMMITMENT_STATUS_BOOKED");
    await demo.call("desk", `bookings/${first}:cancelSeries`, {});

    const window = { service, startTime: slot.startTime, endTime: slot.endTime, blocked: true };
    await demo.call("ward", "slots:block", { window });
    await ward.open(`/web/ward/schedule?service=${service}`);
    await ward.activate("Reabrir", 'li:has-text("03:20")');
    assert.equal((await demo.call("desk", earlyQuery)).slots[0].name, slot.name);
    await ward.activate("Quitar", 'li:has-text("03:00")');
  },

  async "a clinic sets a walk-in quota and swaps two appointments"({ ward, demo }) {
    const service = await openNewSchedule(ward, demo, "CARDIOTHORACIC_SURGERY");
    await ward.activate("Nuevo turno");
    await ward.expand("Cuotas");
    await submitForm(ward, { ...SUNDAYS, walk_in: "2" });
    await ward.activate("Sobrecupo");
    await ward.page.fill("#overbooking", "15");
    await ward.submit();
    await ward.activate("Sobrecupo");
    await ward.expectText("Fichas: 2", "ward-quotas");
    assert.equal(await ward.page.inputValue("#overbooking"), "15");
    await ward.activate("Quitar", 'li:has-text("03:00")');

    const { slots } = await demo.call("desk", `${service}/slots?consistency.linearizable=true`);
    const grants = [];
    for (const { name } of slots.slice(-2))
      grants.push(
        ...(await demo.call("desk", "bookings", { legs: [{ candidates: [{ name }] }] })).grants,
      );
    await ward.open("/web/ward/day");
    await ward.page.fill("#card", grants[0].id);
    await ward.activate("Buscar cita");
    await ward.activate("Ver el comprobante");
    await ward.expectText("Intercambiar con", "ward-booking");
    await ward.page.fill("#other", grants[1].id);
    await ward.submit();
    await ward.expectText("¿Intercambiar", "ward-exchange");
    await ward.activate("Sí, intercambiarlas");
    await ward.expectText("avisa a los dos", "ward-exchanged");
    await ward.activate(`El folio ${grants[0].id} `);
    assert.equal((await getBooking(demo, ward.id())).place, grants[1].place);
  },

  async "a clinic resolves the bookings that its system rejected"({ ward, demo }) {
    const service = await openNewSchedule(ward, demo, "COLOPROCTOLOGY");
    const query = `${service}/slots?by_day=true&consistency.linearizable=true`;
    const ids = [];
    for (const { place } of (await demo.call("desk", query)).days.slice(1, 4)) {
      const legs = [{ candidates: [{ name: place }] }];
      const [{ id }] = (await demo.call("desk", "bookings", { legs })).grants;
      await demo.call("ward", `bookings/${id}:dispute`, { reason: `rechazo ${ids.length}` });
      await getBooking(demo, id);
      ids.push(id);
    }
    await ward.open("/web/ward/");
    await ward.activate("3 reservas por aclarar");
    await ward.expectText("rechazo 0", "ward-disputes");
    await ward.activate("Ya está en el sistema", 'li:has-text("rechazo 0")');
    await ward.activate("Deshacer");
    await ward.activate("Ya está en el sistema", 'li:has-text("por error")');
    assert.ok(!(await getBooking(demo, ids[0])).disputeReason);

    await ward.activate("Reprogramar", 'li:has-text("rechazo 1")');
    await ward.expectText(/ahora es el \d+/);
    await ward.open("/web/ward/disputes");
    await ward.activate("Cancelar", 'li:has-text("rechazo 2")');
    await ward.activate("Sí");
    await ward.open("/web/ward/disputes");
    await ward.expectText("No hay reservas por aclarar");
    const moved = (await getBooking(demo, ids[1])).transferredTo;
    for (const name of [`bookings/${ids[0]}`, moved]) await demo.call("ward", `${name}:cancel`, {});
  },

  async "a clinic adds a biweekly shift, a closure and a session"({ ward, demo }) {
    const service = await openNewSchedule(ward, demo, "SURGICAL_ONCOLOGY");
    const getSchedule = async () => {
      const parent = `${service.split("/services/")[0]}/schedules?consistency.linearizable=true`;
      const { schedules } = await demo.call("ward", parent);
      return schedules.find((/** @type {any} */ item) => item.service === service);
    };
    const date = await lastFreeDay(demo, service);
    await ward.activate("Nuevo turno");
    await ward.expand("Cupo, pausas");
    await ward.page.check("[name=on_holidays]");
    const advanced = { first_date: date, buffer: "10", every_weeks: "2" };
    await submitForm(ward, { ...SUNDAYS, ...advanced, capacity: "dos" });
    await ward.expectText("Pacientes por horario (1 si se omite)Debe ser un número", "ward-shift");
    await submitForm(ward, { capacity: "2", first_date: "" });
    await ward.expectText("«Primer día» es obligatorio");
    await submitForm(ward, { first_date: date });
    const added = (await getSchedule()).shifts.at(-1);
    const { firstDate, bufferMinutes, everyWeeks, capacity, onHolidays } = added;
    assert.deepEqual(
      [firstDate, bufferMinutes, everyWeeks, capacity, onHolidays],
      [date, 10, 2, 2, true],
    );
    await ward.activate("Cambiar este turno", 'li:has-text("03:00")');
    await submitForm(ward, { to: "tarde" });
    await ward.expectText("Hasta (14:00)", "ward-change-shift");
    assert.equal(await ward.page.inputValue("#to[aria-invalid]"), "tarde");
    await submitForm(ward, { to: "05:00" });
    assert.deepEqual((await getSchedule()).shifts.at(-1), { ...added, untilMinute: 300 });
    await ward.activate("Quitar", 'li:has-text("03:00")');

    await ward.activate("Cerrar días");
    await ward.expand("Cerrar solo unas horas");
    await submitForm(ward, { first_date: date, from: "23:00" });
    await ward.activate("Abrir una sesión extra");
    await submitForm(ward, { first_date: date, from: "06:00", to: "07:00", minutes: " " });
    await ward.expectText("Minutos por cita: este dato es obligatorio", "ward-extra");
    await submitForm(ward, { minutes: "30" });
    const exceptions = (await getSchedule()).exceptions.map((/** @type {any} */ item) =>
      [item.firstDate, item.fromMinute, item.slotMinutes ?? 0].join(" "),
    );
    assert.deepEqual(exceptions.sort(), [`${date} 1380 0`, `${date} 360 30`]);
    await ward.activate("Quitar", 'li:has-text("23:00")');
    await ward.activate("Quitar", 'li:has-text("06:00")');

    await ward.activate("Cuándo se puede reservar");
    await submitForm(ward, { horizon: "70" });
    await ward.activate("Hora de abrir la agenda");
    await submitForm(ward, { release: "8:30" });
    const { horizonDays, releaseMinute } = await getSchedule();
    assert.deepEqual([horizonDays, releaseMinute], [70, 510]);
  },

  async "a teleconsultation shows once, in the patient's time zone"({ citizen, demo }) {
    const { person } = await demo.call("citizen", "caller");
    const need = { outpatient: { specialty: 4 }, near: { latitude: 19.36, longitude: -99.09 } };
    const [nearest] = (await demo.call("citizen", "places:search", { need })).candidates;
    const institutionCode = nearest.institution.slice(-3);
    const legs = [];
    const services = [];
    for (const [state, municipality, zone] of [
      ["QR", 23005, "Cancun"],
      ["BC", 2004, "Tijuana"],
    ]) {
      const clues = `${state}${institutionCode}999991`;
      const kind = { teleconsultation: state === "QR" ? 9 : 1 };
      const position = { latitude: 25, longitude: -100 };
      const record = { clues, institutionCode, municipality, position };
      const details = { displayName: `Unidad ${zone}`, timeZone: `America/${zone}` };
      const facilities = [{ ...record, ...details, services: [{ code: "remote", kind }] }];
      await demo.call("operator", "facilities:import", { facilities });
      const service = `facilities/${clues}/services/remote`;
      services.push(service);
      const shifts = [{ weekdays: [1, 2, 3, 4, 5, 6, 7], slotMinutes: 60, onHolidays: true }];
      await demo.call("operator", `${service}/schedule:publish`, { shifts, horizonDays: 30 });
      const from = new Date((Math.floor(Date.now() / 864e5) + 25.75) * 864e5).toISOString();
      const query = `${service}/slots?earliest_time=${from}&consistency.linearizable=true`;
      legs.push({ candidates: [{ name: (await demo.call("operator", query)).slots[0].name }] });
    }
    const { grants } = await demo.call("operator", "bookings", { legs, person });
    const start = new Date((await getBooking(demo, grants[0].id)).slotStartTime);
    const timeZone = "America/Tijuana";
    const hour = start.toLocaleTimeString("en-GB", { timeZone, timeStyle: "short" });
    await citizen.open("/web/citizen/");
    await citizen.expectText(new RegExp(`${hour}Dermatología, a distanciaUnidad Tijuana`));
    await citizen.activate("Citas", ".tabbar");
    assert.equal(await citizen.page.locator('#visits li:has-text("a distancia")').count(), 1);
    await citizen.activate(hour, ".card");
    await citizen.expectText(
      new RegExp(`${hour}hora de Tijuana.*Folio.*Unidad Tijuana`),
      "citizen-station",
    );
    assert.match(await citizen.download("Agregar a mi calendario"), /LOCATION:Unidad Tijuana/);

    await citizen.open(`/web/citizen/hours?service=${services[0]}&move=${grants[0].id}`);
    await citizen.activate(/lugar/, "li:last-child");
    await citizen.expectText("hora de Tijuana");
    await citizen.activate(hour, ".hours");
    await citizen.expectText(/Unidad Tijuana.*Sustituye.*hora de Tijuana/, "citizen-moves-station");
    const day = await citizen.page.inputValue("[name=day]");
    const closure = { exception: { firstDate: day } };
    await demo.call("operator", `${services[0]}/schedule:except`, closure);
    await citizen.activate("Agendar esta cita");
    await citizen.expectText(/ya no está disponible.*anterior sigue igual/);
    await demo.call("operator", `${services[0]}/schedule:except`, { ...closure, remove: true });

    await demo.call("operator", `${grants[0].name}:setModality`, { modality: 2 });
    await citizen.open("/web/citizen/");
    await citizen.expectText(new RegExp(`${hour}Hora de TijuanaDermatología`), "citizen-zones");
    await citizen.activate(/./, '.card:has-text("a distancia")');
    await citizen.expectText(/hora de Tijuana.*Folio.*Unidad Cancun/, "citizen-from-home");
    await cancelBooking(citizen);
  },

  async "an institution's holiday closes its clinic"({ operator, ward, demo }) {
    const service = await openNewSchedule(ward, demo, "MEDICAL_GENETICS");
    const date = await lastFreeDay(demo, service);
    const { institutionCode } = await demo.call("ward", "caller");
    const recompute = async () => {
      await ward.activate("Recalcular los horarios");
      await ward.activate("Sí, hacer el cambio");
    };
    await operator.open("/web/operator/");
    await operator.activate("Días festivos");
    await operator.expectText("Seguro Social", "operations-institutions");
    await operator.activate(/./, `li:has([href$="=${institutionCode}"])`);
    for (const [name, value] of Object.entries({ date, name: "<b>Feria</b>", source: " " }))
      await operator.page.fill(`[name=${name}]`, value);
    await operator.submit();
    await operator.expectText("contrato o circular: es obligatorio");
    await operator.page.fill("[name=source]", "Circular 1");
    await operator.submit();
    await operator.expectText(`<b>Feria</b> ${date} Circular 1`, "operations-holidays");
    await recompute();
    assert.ok((await lastFreeDay(demo, service)) < date);
    await operator.activate("Quitar");
    await operator.expectText("Días festivos de la institución 0");
    await recompute();
    assert.ok((await lastFreeDay(demo, service)) >= date);
  },

  ...agendaTasks,
  ...receptionTasks,
};
