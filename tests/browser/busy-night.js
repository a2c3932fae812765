// Fills a ward's and a desk's pages with many patients and long names, so that the checks of every
// page meet crowded ones.

import assert from "node:assert/strict";
import { registerMember } from "./patients.js";
import { sendPatient } from "./steps.js";
import { bedRequest, reportBeds } from "./ward.js";

/** @typedef {import("./steps.js").Fixture} Fixture */

const NAME = "María de los Ángeles Guadalupe Villaseñor de la Barrera y Santibáñez";
const REASON = "Neumonía adquirida en la comunidad con insuficiencia renal crónica agudizada";
const HOSPITAL = "Hospital General Regional de Especialidades Doctor Maximiliano Ruiz Castañeda";

/** Adds a hospital with a long name beside the ward's. @param {Fixture["demo"]} demo */
async function addSender(demo) {
  const { facility } = await demo.call("ward", (await demo.call("ward", "caller")).facility);
  const { institutionCode } = await demo.call("ward", "caller");
  const { position, municipality, timeZone, level } = facility;
  const clues = `${facility.name.split("/")[1].slice(0, 5)}999881`;
  const profile = { position, municipality, timeZone, level, telephone: "555 000 0002" };
  await demo.call("operator", "facilities:import", {
    facilities: [{ clues, institutionCode, displayName: HOSPITAL, ...profile }],
  });
  return `facilities/${clues}`;
}

/**
 * Refers a patient for a general bed near the ward, and returns the referral's ID.
 * @param {Fixture["demo"]} demo @param {string} origin @param {string} level
 */
async function refer(demo, origin, level) {
  const { number: person } = await registerMember(demo, { fullName: NAME });
  const role = origin === (await demo.call("desk", "caller")).facility ? "desk" : "operator";
  const { id = "0" } = await demo.call(role, "referrals", {
    ...(await bedRequest(demo)),
    triage: `TRIAGE_${level}`,
    summary: { ageYears: 66, sex: "SEX_FEMALE", reason: REASON },
    origin,
    person,
  });
  return id;
}

/** @type {Record<string, (fixture: Fixture) => Promise<void>>} */
export const busyNightTasks = {
  async "a ward's cards stay readable"({ ward, demo }) {
    await reportBeds(demo, 40);
    const origin = await addSender(demo);
    for (let count = 0; count < 5; count++) await refer(demo, origin, "YELLOW");
    await ward.open("/web/ward/");
    await ward.expectUpdate(/Solicitudes de lugar [3-5]/, "busy-ward-offers");

    const id = await refer(demo, origin, "RED");
    for (const level of ["RED", "ORANGE"]) await refer(demo, origin, level);
    await ward.open("/web/ward/");
    await ward.expectText(`Referencia ${id}`, "busy-ward-emergencies");
    await ward.activate(`Referencia ${id}`);
    await ward.expectText(HOSPITAL, "busy-ward-referral");
    await ward.open("/web/ward/status");
    await ward.expectText(HOSPITAL, "busy-ward-status");
  },

  async "a desk sees and hears its other alerts"({ desk, demo, script }) {
    const { facility } = await demo.call("desk", "caller");
    const levels = ["GREEN", "YELLOW", "GREEN", "ORANGE", "YELLOW"];
    for (const level of levels) await refer(demo, facility, level);
    const id = await refer(demo, facility, "RED");
    await desk.open("/web/desk/");
    assert.match(await desk.page.innerText("#list-pending li"), new RegExp(`Referencia ${id}\\b`));

    await desk.activate("Paciente sin identificar");
    await desk.submit(`cama mujer 66 años rojo motivo: ${REASON}`);
    await desk.expectText("Recomendado");
    if (script) {
      await desk.page.click("h1");
      await desk.page.evaluate(() => {
        OscillatorNode.prototype.start = () => document.body.classList.add("heard");
        OscillatorNode.prototype.stop = () => {};
      });
    }
    const { offers } = (await demo.call("desk", `referrals/${id}`)).referral;
    const destination = offers.at(-1).service.split("/services/")[0];
    const terms = { reason: "SUSPENSION_REASON_STAFF", duration: "3600s" };
    await demo.call("operator", `${destination}:suspend`, terms);
    await desk.expectUpdate(/Revisar el destino \(\d\)/);
    if (script) await desk.page.locator(".heard").waitFor();

    await desk.page.reload();
    await desk.expectText("Recomendado", "busy-desk-decision");
    await sendPatient(desk);
    await desk.expectText("Cama reservada", "busy-desk-referral");
    await desk.activate("Cerrar la referencia");
    await desk.activate("Mejoró");
    await desk.expectText("Se cerró la referencia", "busy-desk-closed");
    await desk.activate("Deshacer");
    await desk.expectText("Cama reservada");
    await desk.open(`/web/desk/referral?id=${id}`);
    await desk.expectText(NAME, "busy-desk-alert");
    await desk.open("/web/desk/");
    await desk.expectText(NAME, "busy-desk-home");
  },

  async "a hospital takes part of an incident, and the rest leave together"(fixture) {
    const { desk, ward, demo } = fixture;
    const { facility } = await demo.call("ward", (await demo.call("ward", "caller")).facility);
    const counts = [{ name: `${facility.name}/services/bed-emergency`, beds: { free: 40 } }];
    await demo.call("ward", "capacities:report", { counts });
    const groups = Object.entries({ RED: 4, ORANGE: 4, YELLOW: 30, GREEN: 46 });
    const { incident } = await demo.call("desk", "incidents", {
      title: "Volcadura de dos autobuses de peregrinos en el kilómetro 114 de la autopista",
      site: facility.position,
      justification: "JUSTIFICATION_REASON_LIFE_IN_DANGER",
      groups: groups.map(([level, count]) => ({ triage: `TRIAGE_${level}`, count })),
      deceasedCount: 3,
    });

    await ward.open("/web/ward/");
    await ward.expectText("Volcadura de dos autobuses", "busy-ward-incident");
    await ward.activate("No podemos recibir a todos");
    await ward.expectText("Les asignaron", "busy-ward-overflow");
    await ward.page.locator("[name^=keep-]").last().fill("0");
    await ward.activate("Buscar otra cama a los demás");
    await ward.expectText(/otra cama a.*sin cupo/, "busy-ward-overflow-done");

    await desk.open(`/web/desk/incident?id=${incident.name.split("/")[1]}`);
    await desk.expectText("Negro", "busy-incident-board");
    await desk.activate("Registrar varias salidas");
    await desk.expectText("¿A qué hospital van?", "busy-incident-destinations");
    await desk.activate(facility.displayName);
    await desk.expectText("¿Quiénes salen?", "busy-incident-departures");
    await desk.activate("Salen todos");
    await desk.expectText(/Se registr\S+ \d+ salida/, "busy-incident-departed");
  },
};
