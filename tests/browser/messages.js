// A patient gets messages, and answers them through their links.

import assert from "node:assert/strict";
import { setTimeout } from "node:timers/promises";
import { newCurp } from "./patients.js";
import { getBooking } from "./steps.js";

/** @typedef {import("./steps.js").Fixture} Fixture */

/**
 * Waits for a message to a patient, and returns the newest that matches.
 * @param {Fixture["demo"]} demo @param {RegExp} pattern @param {string[]} ignored
 */
export async function readMessage(demo, pattern, ignored = []) {
  for (const until = Date.now() + 120_000; Date.now() < until; await setTimeout(200)) {
    const texts = await demo.messages();
    const found = texts.find((text) => pattern.test(text) && !ignored.includes(text));
    if (found) return found;
  }
  return assert.fail(`no message matches ${pattern}`);
}

/**
 * Runs `send`, and returns the one-time code that it sends.
 * @param {Fixture["demo"]} demo @param {() => Promise<unknown>} send
 */
export async function receiveCode(demo, send, pattern = /^\d{6} /) {
  const earlier = await demo.messages();
  await send();
  return (await readMessage(demo, pattern, earlier)).replace(/\D.*/s, "");
}

/** Returns the link of a message. @param {string} text */
export const linkOf = (text) => text.match(/http\S+/)?.[0] ?? assert.fail(text);

/**
 * Registers a patient with a phone and a consent, and opens a clinic for them.
 * @param {Fixture["demo"]} demo @param {number} serial
 */
async function openClinic(demo, serial) {
  const clues = `DFIMS99998${serial}`;
  const telephone = `55 5555 010${serial}`;
  const services = [{ code: "general", kind: { outpatient: 1 } }];
  const facility = {
    clues,
    institutionCode: "IMS",
    displayName: "Clínica de Ejemplo",
    address: "Calle de Muestra 12, Centro",
    telephone,
    municipality: 9015,
    position: { latitude: 25, longitude: -104 },
    timeZone: "America/Mexico_City",
    services,
  };
  await demo.call("operator", "facilities:import", { facilities: [facility] });
  const service = `facilities/${clues}/services/general`;
  const shifts = [{ weekdays: [1, 2, 3, 4, 5, 6, 7], slotMinutes: 60, onHolidays: true }];
  await demo.call("operator", `${service}/schedule:publish`, { shifts, horizonDays: 30 });
  const temporary = { kind: "STANDING_FOREIGNER", clues, label: "SAMPLE" };
  const registered = await demo.call("operator", "people", { person: { temporary } });
  const person = { number: registered.number };
  const details = { fullName: "Ana Ejemplo", phone: `550000019${serial}` };
  await demo.call("operator", "people:putDetails", { person, details });
  const untilTime = new Date(Date.now() + 60 * 864e5).toISOString();
  await demo.call("operator", "consents", {
    person,
    scope: { purposes: ["PURPOSE_BOOKING"], untilTime },
    given: { channel: "CHANNEL_COUNTER", witness: 4 },
  });
  return { service, person, telephone };
}

/**
 * Books the first slot that is at least `aheadMs` away, and returns the booking's number.
 * @param {Fixture["demo"]} demo @param {string} service @param {string} person
 * @param {number} aheadMs
 */
async function bookFrom(demo, service, person, aheadMs) {
  const from = new Date(Date.now() + aheadMs).toISOString();
  const query = `${service}/slots?earliest_time=${from}&consistency.linearizable=true`;
  const legs = [{ candidates: [{ name: (await demo.call("operator", query)).slots[0].name }] }];
  return (await demo.call("operator", "bookings", { legs, person })).grants[0].id;
}

/** @param {Fixture["demo"]} demo @param {string} id */
const confirmationLink = async (demo, id) =>
  linkOf(await readMessage(demo, new RegExp(`cita nueva.*folio ${id}\\)`)));

/** @type {Record<string, (stage: Fixture) => Promise<void>>} */
export const messageTasks = {
  async "a desk records the consent for a series, and books a second visit at one time"({
    desk,
    demo,
  }) {
    const { service } = await openClinic(demo, 2);
    const other = await openClinic(demo, 3);
    const curp = newCurp();
    await demo.call("operator", "people", { person: { curp } });
    await desk.open("/web/desk/");
    await desk.submit(curp);
    await desk.page.fill("#need", "medicina general");
    await desk.submit();
    const params = new URL(desk.page.url()).searchParams;
    const start = (Math.ceil(Date.now() / 36e5) + 48) * 36e8;
    await desk.open(`/web/desk/several?${params}&service=${service}&start=${start}`);
    await desk.page.fill("[name=count]", "3");
    await desk.submit();
    await desk.expectText("El consentimiento vale hasta", "desk-series-consent");
    await desk.activate("El paciente acepta");
    await desk.expectText("Se registró el consentimiento");
    const id = new URL(desk.page.url()).searchParams.get("permit");
    await demo.call("operator", `consents/${id}:countersign`, {});
    await desk.activate("Reservar todas o ninguna");
    await desk.expectText("3 citas reservadas de 3");

    const timeZone = "America/Mexico_City";
    const day = new Date(start / 1000).toLocaleDateString("sv", { timeZone });
    await desk.open(`/web/desk/hours?${params}&service=${other.service}&day=${day}`);
    await desk.page.focus(`form:has([name=start][value="${start}"]) button`);
    await desk.submit();
    await desk.expectText("Ya hay una reserva que se empalma", "desk-conflict");
    await desk.activate("Necesita las dos");
    await desk.expectText(/también tiene el folio.*Lugar apartado/);
  },

  async "a patient reschedules from a message"({ citizen, demo }) {
    const { service, person } = await openClinic(demo, 7);
    const id = await bookFrom(demo, service, person.number, 7 * 864e5);
    await citizen.open(await confirmationLink(demo, id));
    await citizen.activate("Cambiar el día o la hora");
    await citizen.activate("Ver más días");
    await citizen.activate("Ver más días");
    await citizen.expectText("Dejar la cita como está", "message-times");
    await citizen.activate("10:00");
    await citizen.expectText(/Nuevo horario.*10:00/, "message-move");
    assert.equal((await getBooking(demo, id)).status, "COMMITMENT_STATUS_BOOKED");
    await citizen.activate("Sí, cambiar");
    await citizen.expectText(/la cita cambió.*10:00/, "message-moved");
    assert.equal((await getBooking(demo, id)).status, "COMMITMENT_STATUS_TRANSFERRED");
  },

  async "a patient and a doctor reach the same video room"({ citizen, ward, demo }) {
    const { facility } = await demo.call("ward", "caller");
    const kind = { teleconsultation: "SPECIALTY_CLINICAL_NUTRITION" };
    await demo.call("ward", `${facility}/services`, { service: { code: "video", kind } });
    const service = `${facility}/services/video`;
    const shifts = [{ weekdays: [1, 2, 3, 4, 5, 6, 7], slotMinutes: 5, onHolidays: true }];
    const videoLink = "https://video.example/{room}";
    await demo.call("ward", `${service}/schedule:publish`, { shifts, horizonDays: 3, videoLink });
    const { person } = await demo.call("citizen", "caller");
    const purposes = ["PURPOSE_BOOKING", "PURPOSE_TELECONSULTATION"];
    await demo.call("citizen", "consents", {
      person: { number: person },
      scope: { purposes, untilTime: new Date(Date.now() + 3 * 864e5) },
      given: { channel: "CHANNEL_APP" },
    });
    const id = await bookFrom(demo, service, person, 3e5);

    // The browser answers for the video server, so no request leaves it.
    const rooms = /^https:\/\/video\.example\//;
    await citizen.page.route(rooms, (route) => route.fulfill({ body: "room" }));
    for (const page of [`/web/citizen/booking?id=${id}`, await confirmationLink(demo, id)]) {
      await citizen.open(page);
      await citizen.expectText("Entrar a la videollamada", "message-video");
      await citizen.tabTo("Entrar a la videollamada");
      await Promise.all([citizen.page.waitForURL(rooms), citizen.page.keyboard.press("Enter")]);
    }
    const home = await citizen.page.request.get(`${demo.address}/web/citizen/`);
    assert.match(await home.text(), new RegExp(`id=${id}"[^>]*>Ver la cita`));

    const { slotStartTime, timeZone } = await getBooking(demo, id);
    const date = new Date(slotStartTime).toLocaleDateString("sv", { timeZone });
    await ward.open(`/web/ward/day?view=list&service=video&date=${date}`);
    await ward.expectUpdate(/Paciente en espera.*Conectar/, "ward-video");
    const href = await ward.page.getAttribute(`#visit-${id} a[href^=connect]`, "href");
    const url = new URL(href ?? "", ward.page.url()).href;
    const response = await ward.page.request.get(url, { maxRedirects: 0 });
    assert.equal(response.headers().location, citizen.page.url());
    await ward.activate(/^Atendid/, `#visit-${id}`);

    const later = await bookFrom(demo, service, person, 864e5);
    await citizen.open(await confirmationLink(demo, later));
    await citizen.activate("Actualizar la página");
    await citizen.expectText("Esta página no se actualiza sola");
  },

  async "a patient confirms and cancels from a message"({ citizen, demo }) {
    const { service, person, telephone } = await openClinic(demo, 1);
    const id = await bookFrom(demo, service, person.number, 7 * 864e5);
    const link = await confirmationLink(demo, id);

    await citizen.open(link);
    await citizen.expectText(/Clínica de Ejemplo.*Folio/, "message-link");
    await citizen.open(`${link}?answer=2`);
    assert.equal((await getBooking(demo, id)).status, "COMMITMENT_STATUS_BOOKED");
    await citizen.activate("Sí, voy a asistir");
    await citizen.expectText("Confirmaste tu asistencia", "message-confirmed");
    assert.ok((await getBooking(demo, id)).attendingTime);
    await citizen.activate("Cancelar la cita");
    await citizen.expectText("¿Cancelar esta cita?", "message-cancel");
    await citizen.activate("Sí, cancelar");
    await citizen.expectText("Cita cancelada", "message-cancelled");
    await readMessage(demo, new RegExp(`folio ${id}\\) fue cancelada`));

    await citizen.open(link.slice(0, -1));
    await citizen.expectText("Este enlace ya no funciona", "message-expired");

    await demo.call("operator", `${service}/waitingList:join`, { person: person.number });
    const offer = new RegExp(`Hay un lugar.*${telephone}`);
    await citizen.open(linkOf(await readMessage(demo, offer)));
    await citizen.expectText("Te apartamos el lugar hasta", "message-offer");
    await citizen.activate("Aceptar este lugar");
    await citizen.expectText("Sí, voy a asistir");
  },
};
