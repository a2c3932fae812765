// A clerk imports a practitioner's absences from a calendar file.

import assert from "node:assert/strict";
import { getBooking, openNewSchedule } from "./steps.js";

/** @typedef {import("./steps.js").Visitor} Visitor @typedef {import("./steps.js").Fixture} Fixture */

const PRACTITIONER = 4713;

/** Uploads a calendar with one event. @param {Visitor} ward @param {string[]} lines */
async function upload(ward, ...lines) {
  const event = ["BEGIN:VEVENT", ...lines, "SUMMARY:Cirugía de rodilla", "END:VEVENT"];
  const buffer = Buffer.from(["BEGIN:VCALENDAR", ...event, "END:VCALENDAR"].join("\r\n"));
  await ward.page.selectOption("[name=practitioner]:visible", `${PRACTITIONER}`);
  await ward.page.setInputFiles("[name=file]", {
    name: "a.ics",
    mimeType: "text/calendar",
    buffer,
  });
  await ward.activate("Ver los cambios");
}

/** @type {Record<string, (fixture: Fixture) => Promise<void>>} */
export const absenceTasks = {
  async "a clerk imports absences from a calendar and undoes it"({ ward, demo }) {
    const shift = { weekdays: ["WEEKDAY_THURSDAY"], untilMinute: 600, practitioner: PRACTITIONER };
    const service = await openNewSchedule(ward, demo, "ALLERGY_IMMUNOLOGY", shift);
    const query = `${service}/slots?by_day=true&consistency.linearizable=true`;
    const { date } = (await demo.call("desk", query)).days[2];
    async function book() {
      const { days } = await demo.call("desk", query);
      const { place } = days.find((/** @type {any} */ day) => day.date === date);
      const legs = [{ candidates: [{ name: place }] }];
      return (await demo.call("desk", "bookings", { legs })).grants[0].id;
    }
    const first = await book();
    const start = `DTSTART;VALUE=DATE:${date.replaceAll("-", "")}`;

    await ward.activate("Ausencias desde un calendario");
    await upload(ward, start, "RRULE:FREQ=WEEKLY");
    await ward.expectText("Línea 4: el evento se repite sin fin", "ward-absences-error");
    await upload(ward, start);
    await ward.expectText(
      new RegExp(`Se cierran 4 horarios.*08:00, 08:30, 09:00, 09:30.*Folio ${first} `),
      "ward-absences-preview",
    );
    assert.ok(!(await ward.page.content()).includes("rodilla"));
    // A booking made after the preview must be shown before it is stranded.
    const second = await book();
    await ward.activate("Sí, hacer el cambio");
    await ward.expectText(new RegExp(`La lista cambió.*Folio ${second} `));
    await ward.activate("Sí, hacer el cambio");
    await ward.expectText(/Se actualizaron las ausencias.*Matrícula 4713 1/, "ward-absences");
    assert.ok((await getBooking(demo, first)).stranded);

    await ward.expand("Subir un calendario");
    await upload(ward, start);
    await ward.expectText("Las ausencias ya están al día");
    await ward.activate("No cambiar nada");
    await ward.activate("Deshacer la última importación");
    await ward.expectText(/Ausencias que se quitan 1.*se reabren 4/);
    await ward.activate("Sí, hacer el cambio");
    await ward.expectText("Se actualizaron las ausencias");
    assert.ok(!(await getBooking(demo, first)).stranded);
    for (const id of [first, second]) await demo.call("desk", `bookings/${id}:cancel`, {});
  },
};
