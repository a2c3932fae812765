// A desk types emergencies as it would on a busy night, in the country of `cupo demo`.

import assert from "node:assert/strict";
import { closeReferral, getReferral } from "./desk.js";
import { sendPatient } from "./steps.js";

/** @typedef {import("./steps.js").Fixture} Fixture */

/** The size of the default demo, which has these hospitals. */
export const DEFAULT_FACILITIES = 3000;
/** The nearest hospital to the desk. It has a labour ward, caesarean and neonatal intensive care. */
const GENERAL = "facilities/ASSSA027581";
/** The only hospital within hours that has catheterisation or neurosurgery. */
const REGIONAL = "facilities/ASSSA015500";

/**
 * Reports a ward's free beds.
 * @param {Fixture["demo"]} demo @param {string} facility @param {string} ward @param {number} free
 */
async function setFreeBeds(demo, facility, ward, free) {
  const name = `${facility}/services/bed-${ward}`;
  const { capacity } = await demo.call("operator", `${name}/capacity`);
  const beds = { free, occupied: capacity.registered - free };
  await demo.call("operator", "capacities:report", { counts: [{ name, beds }] });
  // Pages may read stale data, so wait until their server has applied the report.
  await demo.call("desk", `${name}/capacity?consistency.linearizable=true`);
}

/** @param {Fixture["desk"]} desk @param {string} text */
async function typeNeed(desk, text) {
  await desk.open("/web/desk/");
  await desk.activate("Paciente sin identificar");
  await desk.submit(text);
}

/** Sends the patient as recommended, and returns the booked ward. @param {Fixture} fixture */
async function sendAsRecommended({ desk, demo }) {
  const shown = await desk.page.locator("[name=place]").first().inputValue();
  assert.equal(await desk.page.locator("main .btn.main:visible").count(), 1);
  assert.equal(await desk.page.getByText("Referir al paciente").count(), 0);
  await sendPatient(desk);

  const { offers, stage } = await getReferral(demo, desk.id());
  assert.equal(stage, "REFERRAL_STAGE_ACCEPTED");
  assert.equal(offers.at(-1).service, shown);
  return shown;
}

/** @type {Record<string, (fixture: Fixture) => Promise<void>>} */
export const decisionTasks = {
  async "a heart attack goes to the near laboratory although it is full"(fixture) {
    const { desk, demo } = fixture;
    await setFreeBeds(demo, REGIONAL, "emergency", 0);
    await typeNeed(desk, "masc 61a iamcest rojo diaforético, ya con asa y clopi");
    await desk.activate("Sí, activar Código Infarto");
    await desk.expectText(/Entendimos.*Rojo.*Código Infarto.*Hombre.*61 años.*diaforético/);
    await desk.expectText(/Recomendado.*La Ceiba.*descartados.*Sin hemodinamia/, "desk-decision");
    assert.ok((await sendAsRecommended(fixture)).startsWith(REGIONAL));
    await closeReferral(desk);

    for (const ward of ["intensive-adult", "intermediate"])
      await setFreeBeds(demo, REGIONAL, ward, 0);
    await typeNeed(desk, "masc 58a código infarto rojo");
    await desk.activate("Sí, activar Código Infarto");
    await desk.expectText(/La Ceiba.*Servicio lleno.*\d{3} \d{4}.*reportó hace/, "desk-full-ward");
    assert.equal(await sendAsRecommended(fixture), `${REGIONAL}/services/bed-emergency`);
    await closeReferral(desk);
  },

  async "an intubated head injury goes to neurosurgery"(fixture) {
    const { desk, demo } = fixture;
    for (const ward of ["emergency", "intensive-adult", "intensive-paediatric"])
      await setFreeBeds(demo, REGIONAL, ward, 2);
    await typeNeed(desk, "TCE severo intubado rojo");
    await desk.activate("Sí, activar Código Trauma");
    await desk.expectText("¿Qué edad tiene el paciente?", "desk-age-question");
    assert.equal(await desk.page.locator("[name=place], main [autofocus]").count(), 0);

    await desk.activate("Adulto", "#age-question");
    await desk.expectText(/Recomendado.*Neurocirugía/, "desk-head-injury");
    assert.ok((await sendAsRecommended(fixture)).startsWith(REGIONAL));
    await closeReferral(desk);
  },

  async "a preterm baby goes to neonatal intensive care"(fixture) {
    const { desk, demo } = fixture;
    await setFreeBeds(demo, GENERAL, "neonatal-intensive", 2);
    await typeNeed(desk, "UCI prematuro 30 SDG intubado rojo");
    await desk.expectText(/Entendimos.*Recién nacido/);
    assert.equal(await sendAsRecommended(fixture), `${GENERAL}/services/bed-neonatal-intensive`);
    await desk.expectText(/Recién nacido|neonatales/);
    await closeReferral(desk);
  },

  async "an obstetric emergency at 16 goes to the nearest caesarean"(fixture) {
    const { desk, demo } = fixture;
    await setFreeBeds(demo, GENERAL, "labour", 2);
    await setFreeBeds(demo, GENERAL, "emergency", 0);
    await typeNeed(desk, "fem 16a 36 sdg eclampsia rojo");
    await desk.activate("Sí, activar Código Mater");
    await desk.expectText(/16 años.*Recomendado.*Cesárea/, "desk-obstetric");
    assert.equal(await sendAsRecommended(fixture), `${GENERAL}/services/bed-labour`);
    await closeReferral(desk);
  },

  async "an open recommendation changes when its hospital suspends"(fixture) {
    const { desk, demo } = fixture;
    await typeNeed(desk, "urgencias adulto rojo");
    const first = await desk.page.locator("[name=place]").first().inputValue();
    const [hospital] = first.split("/services/");

    const suspension = { reason: "SUSPENSION_REASON_EQUIPMENT", duration: "600s" };
    await demo.call("operator", `${hospital}:suspend`, suspension);
    if (fixture.script) await desk.page.getByText("el destino actual cambió").waitFor();
    else await desk.page.reload();
    assert.ok(!(await sendAsRecommended(fixture)).startsWith(hospital));
    await closeReferral(desk);
    await demo.call("operator", `${hospital}:resume`, {});
  },

  async "a desk corrects what was understood"({ desk }) {
    await typeNeed(desk, "UCI hombre 40 años bentilador rojo (TA 80/40) zumbido");
    await desk.expectText(/con ventilador.*zumbido.*se leyó como «ventilador»/);
    await desk.activate("Mujer", "#understood");
    await desk.activate("Naranja", "#understood");
    await desk.activate("Quitar ventilador", "#understood");
    await desk.activate("Niño", "#understood");

    const chips = await desk.page.innerText("#understood");
    assert.match(chips, /Naranja.*Mujer.*Niño.*zumbido/s);
    assert.doesNotMatch(chips, /ventilador|40 años/);
    await desk.expectText("Recomendado");
  },

  async "an edited text hides the hospitals until it is searched"({ desk }) {
    const buttons = desk.page.locator("main :is(.recommendation, .results) .btn:visible");
    await typeNeed(desk, "urgencias adulto rojo +TAC");
    assert.ok(await buttons.count());

    await desk.page.fill("#need", "urgencias 5 años rojo +TAC");
    assert.equal(await buttons.count(), 0);
    assert.ok(await desk.page.getByText("Cambiaste el texto").isVisible());

    await desk.submit();
    await desk.expectText(/Entendimos.*5 años/);
    assert.ok(await buttons.count());
  },
};
