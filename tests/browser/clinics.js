// Tasks of the staff who manage clinic schedules. They run after the other tasks, on the same
// cluster.

import assert from "node:assert/strict";
import { booking, cancels } from "./tasks.js";

/** @typedef {import("./tasks.js").Visitor} Visitor @typedef {import("./tasks.js").Stage} Stage */

const SUNDAYS = { days: "domingo", from: "03:00", to: "04:00", minutes: "20" };

/** Opens the hours of the ward's first service, and gives its name. @param {Visitor} ward */
async function opensHours(ward) {
  await ward.opens("/web/ward/services");
  await ward.chooses(/./, ".choices");
  return new URL(ward.page.url()).searchParams.get("service");
}

/** @param {Visitor} ward @param {string} form @param {Record<string, string>} fields */
async function sends(ward, form, fields) {
  for (const [name, value] of Object.entries(fields))
    await ward.page.locator(`form:has([value=${form}]) [name=${name}]:visible`).first().fill(value);
  await ward.enters();
}

/** The last day that has free slots. @param {Stage["demo"]} demo @param {string | null} service */
async function lastDay(demo, service) {
  const free = `${service}/slots?by_day=true&consistency.linearizable=true`;
  return (await demo.call("desk", free)).days.at(-1).date;
}

/** @type {Record<string, (stage: Stage) => Promise<void>>} */
export const clinicTasks = {
  async "a clinic closes a day, and moves who was booked on it"({ ward, demo }) {
    const service = await opensHours(ward);
    const shifts = [
      { weekdays: ["WEEKDAY_TUESDAY"], fromMinute: 480, untilMinute: 840, slotMinutes: 30 },
    ];
    await demo.call("ward", `${service}/schedule:publish`, {
      shifts,
      horizonDays: 60,
      strand: true,
    });
    const grants = [];
    let date = "";
    while (grants.length < 4) {
      const free = `${service}/slots?by_day=true&consistency.linearizable=true`;
      const day = (await demo.call("desk", free)).days[2];
      const legs = [{ candidates: [{ name: day.place }] }];
      grants.push(...(await demo.call("desk", "bookings", { legs })).grants);
      date = day.date;
    }
    await sends(ward, "shift", { ...SUNDAYS, practitioner: "4711" });
    await ward.sees(/domingo.*03:00.*04:00.*4711/, "ward-schedule");
    await ward.chooses("Quitar", 'li:has-text("03:00")');
    await sends(ward, "closure", { first_date: date });
    await ward.sees(new RegExp(`perderían su horario.*Folio ${grants[3].id} `), "ward-strand");
    await ward.chooses("Sí, hacer el cambio");
    await ward.chooses("Reprogramar para el", `li:has(strong:text-is("Folio ${grants[0].id}"))`);
    assert.equal((await booking(demo, grants[0].id)).status, "COMMITMENT_STATUS_TRANSFERRED");
    await ward.chooses("Recalcular los horarios");
    await ward.sees(new RegExp(`Horarios retirados: 0.*Folio ${grants[1].id} `), "ward-recompute");
    await demo.call("desk", `bookings/${grants[3].id}:cancel`, {});
    await ward.chooses("Sí, hacer el cambio");
    await ward.sees("La lista cambió");
    await ward.chooses("Sí, hacer el cambio");
    const exception = { firstDate: date };
    await demo.call("ward", `${service}/schedule:except`, { exception, remove: true });
    await ward.chooses("que tienen lugar en esta unidad");
    await ward.sees(`Folio ${grants[1].id} · conserva su horario`);
    await demo.call("ward", `${service}/schedule:except`, { exception, strand: true });
    await ward.chooses("Volver al horario");
    await ward.chooses("que tienen lugar en esta unidad");
    await ward.sees(new RegExp(`Folio ${grants[2].id} · ahora es el folio .*:`), "ward-moved");
    assert.equal((await booking(demo, grants[1].id)).status, "COMMITMENT_STATUS_TRANSFERRED");
    await ward.chooses("Volver al horario");
    await ward.chooses("Quitar", 'li:has-text("cerrado")');
  },

  async "a clinic lists a practitioner's day, and cancels and restores a series"({ ward, demo }) {
    const service = await opensHours(ward);
    await sends(ward, "shift", { ...SUNDAYS, practitioner: "4712" });
    const early = `${service}/slots?hours.until_minute=200&consistency.linearizable=true`;
    const [slot] = (await demo.call("desk", early)).slots;
    const series = { place: slot.name, count: 4, bestEffort: true };
    const { visits } = await demo.call("desk", "bookings:series", series);
    const booked = visits.filter((/** @type {any} */ one) => one.booking);
    const [first, last] = [booked[0], booked.at(-1)].map((one) => one.booking.split("/")[1]);
    const date = new Date(slot.startTime).toLocaleDateString("sv", { timeZone: slot.timeZone });

    await ward.opens("/web/ward/day");
    await ward.chooses("Citas por profesional");
    await ward.page.fill("[name=date]", date);
    await ward.page.fill("[name=practitioner]", "4712");
    await ward.enters();
    await ward.sees(`03:00 · Folio ${first} `, "ward-practitioner");
    await ward.chooses(`Folio ${first} `);
    await ward.chooses("Cancelar la reserva");
    await ward.chooses("Cancelar esta y las siguientes");
    await ward.sees("Se canceló por error", "ward-cancelled");
    assert.equal((await booking(demo, last)).status, "COMMITMENT_STATUS_CANCELLED");
    await ward.chooses("restablecerla");
    assert.equal((await booking(demo, last)).status, "COMMITMENT_STATUS_BOOKED");
    await demo.call("desk", `bookings/${first}:cancelSeries`, {});

    const window = { service, startTime: slot.startTime, endTime: slot.endTime, blocked: true };
    await demo.call("ward", "slots:block", { window });
    await opensHours(ward);
    await ward.chooses("Reabrir", 'li:has-text("03:20")');
    assert.equal((await demo.call("desk", early)).slots[0].name, slot.name);
    await ward.chooses("Quitar", 'li:has-text("03:00")');
  },

  async "a clinic keeps tickets, and exchanges two appointments"({ ward, demo }) {
    const service = await opensHours(ward);
    await ward.unfolds("Cuotas");
    await sends(ward, "shift", { ...SUNDAYS, walk_in: "2" });
    await ward.page.fill("#overbooking", "15");
    await ward.enters();
    await ward.sees("fichas 2", "ward-quotas");
    assert.equal(await ward.page.inputValue("#overbooking"), "15");
    await ward.chooses("Quitar", 'li:has-text("03:00")');

    const { slots } = await demo.call("desk", `${service}/slots?consistency.linearizable=true`);
    const both = [];
    for (const { name } of slots.slice(-2))
      both.push(
        ...(await demo.call("desk", "bookings", { legs: [{ candidates: [{ name }] }] })).grants,
      );
    await ward.opens("/web/ward/day");
    await ward.page.fill("#id", both[0].id);
    await ward.enters();
    await ward.sees("Intercambiar con", "ward-booking");
    await ward.page.fill("#other", both[1].id);
    await ward.enters();
    await ward.sees("¿Intercambiar", "ward-exchange");
    await ward.chooses("Sí, intercambiarlas");
    await ward.sees("avisa a los dos", "ward-exchanged");
    await ward.chooses(`El folio ${both[0].id} `);
    assert.equal((await booking(demo, ward.id())).place, both[1].place);
  },

  async "a clinic has a shift every other week, closes early, and opens once more"({ ward, demo }) {
    const service = await opensHours(ward);
    const hours = async () => {
      const parent = `${service?.split("/services/")[0]}/schedules?consistency.linearizable=true`;
      const { schedules } = await demo.call("ward", parent);
      return schedules.find((/** @type {any} */ one) => one.service === service);
    };
    const date = await lastDay(demo, service);
    await ward.unfolds("Cupo, pausas");
    await ward.page.selectOption("[name=on_holidays]:visible", "yes");
    const rare = { first_date: date, buffer: "10", every_weeks: "2" };
    await sends(ward, "shift", { ...SUNDAYS, ...rare, capacity: "dos" });
    await ward.sees("Pacientes por horario (1): debe ser un número", "ward-shift");
    await sends(ward, "shift", { capacity: "2", first_date: "" });
    await ward.sees("«Primer día» falta");
    await sends(ward, "shift", { first_date: date });
    const added = (await hours()).shifts.at(-1);
    const { firstDate, bufferMinutes, everyWeeks, capacity, onHolidays } = added;
    assert.deepEqual(
      [firstDate, bufferMinutes, everyWeeks, capacity, onHolidays],
      [date, 10, 2, 2, true],
    );
    await ward.unfolds("Cambiar este turno", 'li:has-text("03:00")');
    await sends(ward, "shift", { to: "tarde" });
    await ward.sees("Hasta (14:00):", "ward-change-shift");
    await sends(ward, "shift", { to: "05:00" });
    assert.deepEqual((await hours()).shifts.at(-1), { ...added, untilMinute: 300 });
    await ward.chooses("Quitar", 'li:has-text("03:00")');

    await ward.unfolds("Cerrar solo unas horas");
    await sends(ward, "closure", { first_date: date, from: "23:00" });
    await ward.unfolds("Abrir una sesión extra");
    await sends(ward, "extra", { first_date: date, from: "06:00", to: "07:00", minutes: " " });
    await ward.sees("Minutos por cita: este dato es obligatorio", "ward-extra");
    await sends(ward, "extra", { minutes: "30" });
    const said = (await hours()).exceptions.map((/** @type {any} */ one) =>
      [one.firstDate, one.fromMinute, one.slotMinutes ?? 0].join(" "),
    );
    assert.deepEqual(said.sort(), [`${date} 1380 0`, `${date} 360 30`]);
    await ward.chooses("Quitar", 'li:has-text("23:00")');
    await ward.chooses("Quitar", 'li:has-text("06:00")');

    await sends(ward, "horizon", { horizon: "70" });
    await sends(ward, "release", { release: "8:30" });
    const { horizonDays, releaseMinute } = await hours();
    assert.deepEqual([horizonDays, releaseMinute], [70, 510]);
  },

  async "a teleconsultation is one appointment, by its patient's clock"({ citizen, demo }) {
    const { person } = await demo.call("citizen", "caller");
    const need = { outpatient: { specialty: 4 }, near: { latitude: 19.36, longitude: -99.09 } };
    const [own] = (await demo.call("citizen", "places:search", { need })).candidates;
    const institutionCode = own.institution.slice(-3);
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
      const named = { displayName: `Unidad ${zone}`, timeZone: `America/${zone}` };
      const facilities = [{ ...record, ...named, services: [{ code: "remote", kind }] }];
      await demo.call("operator", "facilities:import", { facilities });
      const service = `facilities/${clues}/services/remote`;
      services.push(service);
      const shifts = [{ weekdays: [1, 2, 3, 4, 5, 6, 7], slotMinutes: 60, onHolidays: true }];
      await demo.call("operator", `${service}/schedule:publish`, { shifts, horizonDays: 30 });
      const from = new Date((Math.floor(Date.now() / 864e5) + 25.75) * 864e5).toISOString();
      const asked = `${service}/slots?earliest_time=${from}&consistency.linearizable=true`;
      legs.push({ candidates: [{ name: (await demo.call("operator", asked)).slots[0].name }] });
    }
    const { grants } = await demo.call("operator", "bookings", { legs, person });
    const start = new Date((await booking(demo, grants[0].id)).slotStartTime);
    const timeZone = "America/Tijuana";
    const hour = start.toLocaleTimeString("en-GB", { timeZone, timeStyle: "short" });
    await citizen.opens("/web/citizen/");
    await citizen.sees(new RegExp(`${hour}Dermatología, a distanciaUnidad Tijuana`));
    assert.equal(await citizen.page.locator('.card:has-text("a distancia")').count(), 1);
    await citizen.chooses(hour, ".card");
    await citizen.sees(new RegExp(`${hour}hora de TijuanaDóndeUnidad Tijuana`), "citizen-station");
    assert.match(await citizen.downloads("Agregar a mi calendario"), /LOCATION:Unidad Tijuana/);

    await citizen.opens(`/web/citizen/hours?service=${services[0]}&move=${grants[0].id}`);
    await citizen.chooses(/lugar/, "li:last-child");
    await citizen.sees("hora de Tijuana");
    await citizen.chooses(hour, ".hours");
    await citizen.sees(/Unidad Tijuana.*Sustituye.*hora de Tijuana/, "citizen-moves-station");
    const day = await citizen.page.inputValue("[name=day]");
    const closes = { exception: { firstDate: day } };
    await demo.call("operator", `${services[0]}/schedule:except`, closes);
    await citizen.chooses("Agendar esta cita");
    await citizen.sees(/ya no está disponible.*anterior sigue igual/);
    await demo.call("operator", `${services[0]}/schedule:except`, { ...closes, remove: true });

    await demo.call("operator", `${grants[0].name}:setModality`, { modality: 2 });
    await citizen.opens("/web/citizen/");
    await citizen.sees(new RegExp(`${hour}Hora de Tijuana.*hora de Cancún`), "citizen-zones");
    await citizen.chooses(/./, '.card:has-text("a distancia")');
    await citizen.sees(/hora de Cancún.*Quién atiendeUnidad Cancun/, "citizen-from-home");
    await cancels(citizen);
  },

  async "an institution gets a day of rest, and its clinic closes then"({ operator, ward, demo }) {
    const service = await opensHours(ward);
    const date = await lastDay(demo, service);
    const { institutionCode } = await demo.call("ward", "caller");
    const recomputes = async () => {
      await ward.chooses("Recalcular los horarios");
      await ward.chooses("Sí, hacer el cambio");
    };
    await operator.opens("/web/operator/");
    await operator.chooses("Días festivos");
    await operator.sees("Seguro Social", "operations-institutions");
    await operator.chooses(/./, `li:has([href$="=${institutionCode}"])`);
    for (const [name, value] of Object.entries({ date, name: "<b>Feria</b>", source: " " }))
      await operator.page.fill(`[name=${name}]`, value);
    await operator.enters();
    await operator.sees("contrato o circular: este dato es obligatorio");
    await operator.page.fill("[name=source]", "Circular 1");
    await operator.enters();
    await operator.sees(`${date} · <b>Feria</b> · Circular 1`, "operations-holidays");
    await recomputes();
    assert.ok((await lastDay(demo, service)) < date);
    await operator.chooses("Quitar");
    await operator.sees("Días festivos de la institución 0");
    await recomputes();
    assert.ok((await lastDay(demo, service)) >= date);
    await operator.opens("/");
  },
};
