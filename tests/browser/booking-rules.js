// Choosing a doctor, doctor's orders, duplicate appointments and old folios.

import assert from "node:assert/strict";
import { registerMember } from "./patients.js";
import { addService, getBooking, HOUR, LAST_DAY } from "./steps.js";

/** @typedef {import("./steps.js").Fixture} Fixture */

/**
 * Adds a service whose doctors work the same hours, and returns its name.
 * @param {Fixture["demo"]} demo @param {string} code @param {number[]} doctors
 */
async function openService(demo, code, doctors) {
  const service = await addService(demo, code, "SPECIALTY_RHEUMATOLOGY");
  const hours = { weekdays: ["WEEKDAY_MONDAY"], fromMinute: 480, untilMinute: 600 };
  const shifts = doctors.map((practitioner) => ({ ...hours, slotMinutes: 30, practitioner }));
  await demo.call("ward", `${service}/schedule:publish`, { shifts, horizonDays: 30 });
  return service;
}

/** @type {Record<string, (fixture: Fixture) => Promise<void>>} */
export const bookingRuleTasks = {
  async "a citizen chooses the doctor, until an order is required"({ citizen, ward, demo }) {
    const service = await openService(demo, "two-doctors", [8101, 8102]);
    const { facility } = await demo.call("ward", "caller");
    for (const [number, text] of Object.entries({ 8101: "Dra. Alba", 8102: "Dr. Bravo" })) {
      const name = `${facility}/practitioners/${number}`;
      await demo.call("ward", "displayNames:put", { name, displayName: { text } });
    }
    const hours = `/web/citizen/hours?service=${service}`;
    await citizen.open(hours);
    await citizen.expand("Elegir médico");
    await citizen.activate("Dra. Alba");
    await citizen.expectText("Cualquier médico", "citizen-doctors");
    await citizen.activate(/lugar/, `.days ${LAST_DAY}`);
    await citizen.activate(HOUR, ".hours li:first-child");
    await citizen.activate("Agendar esta cita");
    assert.equal((await getBooking(demo, citizen.id())).practitioner, 8101);

    await ward.open("/web/ward/services");
    await ward.activate(/./, `#clinics th:has([href$="${encodeURIComponent(service)}"])`);
    await ward.activate("Exigir orden");
    await ward.expectText("Solo con orden", "ward-orders");
    await citizen.open(hours);
    await citizen.expectText("Necesitas una orden médica", "citizen-order");
  },

  async "a desk finds a moved appointment, and is warned of it"({ desk, demo }) {
    const service = await openService(demo, "moved-visits", [8103]);
    const { curp, number: person } = await registerMember(demo);
    const { slots } = await demo.call("desk", `${service}/slots?consistency.linearizable=true`);
    const legs = [{ candidates: [{ name: slots.at(-1).name }] }];
    const [first] = (await demo.call("desk", "bookings", { legs, person })).grants;
    const candidates = [{ name: slots.at(-2).name }];
    const [moved] = (await demo.call("desk", `${first.name}:transfer`, { candidates })).grants;
    await desk.open("/web/desk/");
    await desk.submit(`folio ${first.id ?? 0}`);
    assert.equal(desk.id(), moved.id);

    await desk.open("/web/desk/");
    await desk.submit(curp);
    await desk.submit("reumatología");
    await desk.expectText("Ya tiene una cita de esta especialidad", "desk-duplicate");
    await desk.activate("Abrir esa cita");
    assert.equal(desk.id(), moved.id);
  },

  async "a citizen's home shows a waiting list as pending"({ citizen, curp, demo }) {
    const service = await addService(demo, "no-slots", "SPECIALTY_RHEUMATOLOGY");
    await registerMember(demo, undefined, curp);
    await citizen.open("/web/citizen/");
    assert.doesNotMatch(await citizen.page.innerText("main"), /Pendientes/);
    await citizen.open(`/web/citizen/hours?service=${service}`);
    await citizen.activate("lista de espera");
    await citizen.activate("Anotarme aquí");
    await citizen.open("/web/citizen/");
    await citizen.expectText(/Pendientes.*En espera de una cita/, "citizen-pending");
  },
};
