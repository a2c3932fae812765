// A ward's tasks.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { registerMember } from "./patients.js";

/** @typedef {import("./steps.js").Fixture} Fixture */

const DAY = 86_400_000;
const NAME = "Luis Muestra Vega";
const NOTE = {
  text: "Dolor de pecho",
  diagnosis: "Infarto anterior con elevación del ST",
  allergies: "Penicilina",
  substances: "Negados",
  physician: "Dra. Elena Muestra",
  licence: "1234567",
  findings: { systolic: 138, diastolic: 86, heartRate: 96, oxygenSaturation: 95 },
};
const BEDS = "#bed-general-adult";

/** Returns the general ward's available, occupied, dirty and blocked beds. @param {Fixture["demo"]} demo */
async function reportedBeds(demo) {
  const { facility } = await demo.call("ward", "caller");
  const path = `${facility}/services/bed-general-adult/capacity?consistency.linearizable=true`;
  const { reportedAvailable, beds } = (await demo.call("ward", path)).capacity;
  return [reportedAvailable, beds.occupied, beds.dirty, beds.blocked].map((count) => count ?? 0);
}

/** Reports the general ward's beds. @param {Fixture["demo"]} demo @param {number} free */
export async function reportBeds(demo, free, occupied = 2) {
  const { facility } = await demo.call("ward", "caller");
  const counts = [{ name: `${facility}/services/bed-general-adult`, beds: { free, occupied } }];
  await demo.call("ward", "capacities:report", { counts });
}

/**
 * Ends the general ward's reservations, which a desk's task may have left.
 * @param {Fixture["demo"]} demo
 */
export async function clearReservations(demo) {
  const { facility } = await demo.call("ward", "caller");
  const query = "page_size=1000&consistency.linearizable=true";
  const { commitments = [] } = await demo.call("ward", `${facility}/bookings?${query}`);
  for (const { id, service, status, fencing } of commitments) {
    if (!service.endsWith("/bed-general-adult")) continue;
    if (status.endsWith("HELD")) await demo.call("operator", `holds/${id}:release`, { fencing });
    if (status.endsWith("BOOKED")) await demo.call("operator", `bookings/${id}:cancel`, {});
  }
}

/**
 * Submits the saved HTML of a form again, as a user would after pressing the Back button.
 * @param {Fixture["ward"]} ward @param {string} form
 */
async function resubmit(ward, form) {
  await ward.page.locator("main").evaluate((main, html) => {
    main.insertAdjacentHTML("beforeend", `<div id="restored">${html}</div>`);
  }, form);
  await ward.activate(/./, "#restored");
}

/** Returns the HTML of the form in `row` whose button has this `label`. @param {Fixture["ward"]} ward @param {string} row @param {string} label */
const formOf = (ward, row, label) =>
  ward.page
    .locator(`${row} form`, { hasText: label })
    .first()
    .evaluate((form) => form.outerHTML);

/**
 * Returns a request for a bed near the ward. It names no origin, because the demo's desk works at
 * the ward's own hospital.
 * @param {Fixture["demo"]} demo
 */
export async function bedRequest(demo) {
  const { facility } = await demo.call("ward", (await demo.call("ward", "caller")).facility);
  const bed = { area: "BED_AREA_GENERAL", ageGroup: "AGE_GROUP_ADULT" };
  const need = { bed, near: facility.position };
  return { knownAt: facility.name, need, triage: "TRIAGE_YELLOW" };
}

/** Registers a patient who consents to bookings. @param {Fixture["demo"]} demo */
async function registerPatient(demo) {
  const { facility: origin } = await demo.call("desk", "caller");
  const [clues, label] = [origin.split("/")[1], randomUUID().replaceAll("-", "")];
  const temporary = { kind: "STANDING_UNIDENTIFIED", clues, label };
  const { number: person } = await demo.call("desk", "people", { person: { temporary } });
  const { id } = await demo.call("desk", "consents", {
    person: { number: person },
    scope: { purposes: ["PURPOSE_BOOKING"], untilTime: new Date(Date.now() + DAY).toISOString() },
    given: { channel: "CHANNEL_COUNTER", witness: "1" },
  });
  // One staff member's statement would end at the discharge, and hide the patient's name.
  await demo.call("ward", `consents/${id}:countersign`, {});
  return person;
}

/** Refers a patient for a bed, with a summary, and returns the referral's ID. @param {Fixture["demo"]} demo */
async function refer(demo, isMember = false) {
  const person = isMember ? (await registerMember(demo)).number : await registerPatient(demo);
  const { name, id = "0" } = await demo.call("desk", "referrals", {
    ...(await bedRequest(demo)),
    person,
  });
  const details = { fullName: NAME };
  await demo.call("desk", "people:putDetails", { person: { number: person }, details });
  const summary = { ageYears: 67, sex: "SEX_MALE", reason: "Neumonía <b>grave</b>" };
  await demo.call("desk", "patients:putSummary", { name, summary });
  return id;
}

/** Acknowledges the emergencies that other tasks have left. @param {Fixture["demo"]} demo */
async function acknowledgeAll(demo) {
  const { facility } = await demo.call("ward", "caller");
  const query = `asked=${facility}&unacknowledged=true&consistency.linearizable=true`;
  const { referrals = [] } = await demo.call("ward", `referrals?${query}`);
  for (const { name, acknowledgement } of referrals)
    await demo.call("ward", `${name}:acknowledge`, { ward: acknowledgement.ward });
}

/** Counts the wards' entries in an access log. @param {Fixture["demo"]} demo @param {string} person */
async function countAccesses(demo, person) {
  const id = Buffer.from(person, "base64").toString("base64url");
  const { events } = await demo.call("auditor", `people/${id}:whoSaw`);
  return JSON.stringify(events).split("ROLE_FACILITY").length - 1;
}

/** @param {string} id */
const caseRow = (id) => `li:has(strong:text-is("Referencia ${id}"))`;

/** Refers a patient, accepts them on the ward's page, and withdraws the referral. @param {Fixture} fixture */
export async function acceptReferral({ ward, demo }) {
  await reportBeds(demo, 12);
  const id = await refer(demo);
  await ward.open("/web/ward/");
  await ward.expectUpdate(`Referencia ${id}`);
  await ward.activate("Aceptar", caseRow(id));
  await demo.call("desk", `referrals/${id}:close`, { reason: "CLOSE_REASON_WITHDRAWN" });
}

/** @type {Record<string, (fixture: Fixture) => Promise<void>>} */
export const wardTasks = {
  async "a ward states how many emergencies it can start per hour"({ ward }) {
    /** @param {string} rate */
    const save = async (rate) => {
      await ward.page.fill("[name=rate]", rate);
      await ward.submit();
    };
    await ward.open("/web/ward/");
    await ward.activate("Fila de urgencias");
    for (const invalid of ["muchas", "0", "256"]) {
      await save(invalid);
      await ward.expectText("escribe un número entero de 1 a 255");
    }
    await save("7");
    await ward.expectText("a razón de 7 por hora", "ward-queue");
    await save("");
    await ward.expectText("a razón de 12 por hora");
  },

  async "a referred patient arrives and the bed is not offered twice"({ ward, demo }) {
    await clearReservations(demo);
    await ward.open("/web/ward/");
    await ward.expand("Reportar", BEDS);
    await ward.activate("Contar de nuevo", BEDS);
    await ward.page.fill("[name=free]", "muchas");
    await ward.submit();
    await ward.expectText("reservadas: escribe un número", "ward-count");
    for (const [name, count] of Object.entries({
      free: 12,
      occupied: 2,
      dirty: 1,
      cleaning: 0,
      blocked: 0,
      broken: 0,
    })) {
      await ward.page.fill(`[name=${name}]`, `${count}`);
    }
    await ward.submit();

    const id = await refer(demo);
    const row = caseRow(id);
    await ward.expectUpdate(new RegExp(`Solicitudes de lugar 1.*Referencia ${id}`));
    await ward.expectUpdate(/Hombre, 67 años.*Neumonía <b>grave/, "ward-home");
    assert.equal(await ward.page.locator(row).count(), 1, "one card for the patient");
    assert.ok(!(await ward.page.innerText("main")).includes(NAME), "no name before accepting");
    // Pick the general ward by name. It may not be listed first, because a ward that declined an
    // earlier offer ranks below the isolation ward.
    await ward.activate(/Aceptar.*adultos(?!,)/, row);
    await ward.expectText(new RegExp(`Referencia ${id}: aceptada.*${NAME}`));
    const figure = (/** @type {string} */ name) => ward.page.textContent(`${BEDS} span.${name}`);
    assert.deepEqual([await figure("held"), await figure("free")], ["Reservadas 1", "Libres 11"]);
    await demo.call("desk", `referrals/${id}:advance`, {
      stage: "REFERRAL_STAGE_DEPARTED",
      expectedTime: new Date(Date.now() + 30 * 60_000).toISOString(),
    });
    await ward.expectUpdate(/Llega en [23]\d min/, "ward-incoming");

    await ward.activate("Llegó", row);
    await ward.expand("Reportar", BEDS);
    await ward.activate("Iniciar limpieza", BEDS);
    assert.deepEqual(await reportedBeds(demo), [11, 3, 0, 0], "the patient's bed is occupied");
    await ward.activate("Ya está lista", BEDS);
    await ward.activate("Sin personal", BEDS);
    await ward.activate("Todo sigue igual");
    await ward.activate("Ingresados");
    await ward.expectText(NAME, "ward-patients");
    await ward.activate("Registrar egreso", row);
    await ward.expectText(
      new RegExp(`${NAME}.*por limpiar.*Traslado.*Defunción`),
      "ward-discharge",
    );
    await ward.activate("Egresó");
    assert.deepEqual(await reportedBeds(demo), [11, 2, 1, 1]);
    await ward.activate("Deshacer");
    await ward.expectText("se deshizo el egreso");
    assert.deepEqual(await reportedBeds(demo), [11, 3, 0, 1], "the bed is occupied again");
    await ward.activate("Registrar egreso", row);
    await ward.activate("Egresó");
    await ward.activate("Cerrar el aviso");
    await ward.expectText("Egresos, inasistencias y cancelaciones recientes", "ward-endings");
    assert.ok((await ward.page.innerText("#endings")).includes(NAME), "the patient is named");
    const patientsPage = ward.page.url();
    await ward.activate("Deshacer", "#endings");
    await ward.expectText("se deshizo el egreso");
    await ward.page.goto(patientsPage);
    await ward.activate("Registrar egreso", row);
    await ward.activate("Egresó");
  },

  async "a ward acknowledges an emergency, and is told when it worsens"(fixture) {
    const { ward, desk, demo, script } = fixture;
    await acknowledgeAll(demo);
    await reportBeds(demo, 12);
    await ward.open("/web/ward/");
    const request = await bedRequest(demo);
    const { number: person } = await registerMember(demo, { fullName: NAME });
    const { name, id = "0" } = await demo.call("desk", "referrals", {
      ...request,
      person,
      origin: request.knownAt,
      summary: { ageYears: 61, sex: "SEX_MALE", reason: "Dolor de pecho" },
      triage: "TRIAGE_ORANGE",
      preferredWard: `${request.knownAt}/services/bed-general-adult`,
    });
    await desk.open(`/web/desk/referral?id=${id}`);
    await desk.expectText("El hospital aún no confirma", "desk-unacknowledged");
    assert.doesNotMatch(await desk.page.innerText("main"), /Aceptada/);
    await demo.call("desk", `${name}:advance`, {
      stage: "REFERRAL_STAGE_DEPARTED",
      expectedTime: new Date(Date.now() + 45 * 60_000),
    });
    await ward.expectUpdate(/Hombre, 61 años.*Llega en 4\d min.*Dolor de pecho/);
    await demo.call("desk", `${name}:addNote`, { kind: "NOTE_KIND_TRANSFER", content: NOTE });
    await ward.expectUpdate(/Infarto anterior.*Penicilina.*138\/86.*Enterado/, "ward-emergency");

    assert.equal(await ward.page.locator("#calling.away").count(), 0, "the alert is in view");
    const accesses = await countAccesses(demo, person);
    await ward.page.reload();
    await ward.activate("Estado", "header");
    await ward.expectText(/Penicilina.*Qué podemos atender/, "ward-status-alert");
    assert.ok(accesses > 0);
    assert.equal(await countAccesses(demo, person), accesses, "refreshes are logged once");
    await ward.activate("Enterado", caseRow(id));
    await desk.expectUpdate("Hospital enterado");

    await demo.call("desk", `${name}:triage`, { triage: "TRIAGE_RED" });
    await ward.expectUpdate("Rojo · Urgencias por confirmar");
    if (script) assert.match(await ward.page.title(), /^\(1\) Rojo · Urgencias por confirmar/);
    await desk.expectUpdate("El hospital aún no confirma");
    await desk.activate("Ya les avisé por teléfono");
    await ward.expectUpdate("Hospital enterado por teléfono");
    assert.equal(await ward.page.locator("[data-alarm]").count(), 0);
    await demo.call("desk", `${name}:close`, { reason: "CLOSE_REASON_WITHDRAWN" });
    await ward.expectUpdate(/Ya no vienen.*Se canceló la reserva/, "ward-called-off");
  },

  async "a board says when it cannot sound, and still sounds after a press"(fixture) {
    const { ward, demo, script } = fixture;
    if (!script) return;
    await reportBeds(demo, 12);
    const id = await refer(demo);
    await ward.open("/web/ward/");
    const banner = ward.page.locator("#silent");

    await ward.page.evaluate(() => localStorage.setItem("muted", "yes"));
    await ward.page.reload();
    await banner.waitFor({ state: "visible" });
    await ward.page.click("#sound");
    await banner.waitFor({ state: "hidden" });

    await ward.page.locator(caseRow(id)).getByRole("button", { name: "Aceptar" }).click();
    await ward.expectUpdate("Llegó");
    await ward.page.waitForTimeout(1500);
    assert.ok(await banner.isHidden());
    await demo.call("desk", `referrals/${id}:close`, { reason: "CLOSE_REASON_WITHDRAWN" });
  },

  async "a ward acknowledges only the casualties that it saw"({ ward, demo }) {
    await acknowledgeAll(demo);
    const { knownAt, need } = await bedRequest(demo);
    const own = `${knownAt}/services/bed-emergency`;
    await demo.call("ward", "capacities:report", { counts: [{ name: own, beds: { free: 6 } }] });
    const { incident, patients } = await demo.call("desk", "incidents", {
      title: "Choque de autobús",
      site: need.near,
      justification: 1,
      groups: [
        { count: 4, triage: "TRIAGE_ORANGE" },
        { count: 1, triage: "TRIAGE_YELLOW" },
      ],
    });
    for (const { referral, facility } of patients)
      if (facility !== knownAt) await demo.call("desk", `${referral}:redirect`, { ward: own });
    await ward.open("/web/ward/");
    await ward.expectUpdate("Vienen 5 pacientes Choque de autobús", "ward-incident");
    assert.equal(await ward.page.getByRole("button", { name: "Enterado" }).count(), 1);

    const seen = await formOf(ward, "#emergencies", "Enterado de los 5");
    const [withdrawn, worsened, , , yellow] = patients;
    await demo.call("desk", `${withdrawn.referral}:close`, { reason: "CLOSE_REASON_WITHDRAWN" });
    for (const { referral } of [worsened, yellow])
      await demo.call("desk", `${referral}:triage`, { triage: "TRIAGE_RED" });
    await resubmit(ward, seen);
    await ward.expectText("(2) Rojo · Urgencias por confirmar");
    await ward.activate("Enterado de los 4");
    await ward.expectText("Choque de autobús Vienen 4 pacientes");
    assert.equal(await ward.page.locator("[data-alarm]").count(), 0);
    await demo.call("desk", `${incident.name}:cancel`, {});
  },

  async "a ward requests a transfer, and records a death"({ ward, desk, demo }) {
    await reportBeds(demo, 12);
    // A consent to bookings alone does not let the ward read whether a person has died.
    const id = await refer(demo, true);
    await ward.open("/web/ward/");
    await ward.expectUpdate(`Referencia ${id}`);
    await ward.activate("Aceptar", caseRow(id));
    await ward.activate("Llegó", caseRow(id));
    await ward.activate("Ingresados", "header");
    await ward.activate("Registrar egreso", caseRow(id));
    const choices = ward.page.url();

    await ward.activate("Traslado a otro hospital");
    await ward.expectText(NAME, "ward-transfer");
    for (const label of ["Cuidados intensivos", "Rojo"])
      await ward.page.getByLabel(label, { exact: true }).check();
    await ward.page.fill("[name=reason]", "Choque séptico");
    await ward.activate("Pedir cama en otro hospital");
    const path = `referrals/${ward.id()}?consistency.linearizable=true`;
    const onward = async () => (await demo.call("operator", path)).referral;
    assert.equal((await onward()).stage, "REFERRAL_STAGE_ACCEPTED");
    await desk.open("/web/desk/");
    await desk.expectUpdate(`Referencia ${ward.id()}`);

    const pending = new RegExp(`Traslados ya pedidos.*Referencia ${ward.id()}`);
    await ward.activate("Ingresados", "header");
    await ward.expectText(pending);
    await ward.open(choices.replace("discharge", "transfer"));
    await ward.expectText("ya tiene un traslado");
    await ward.open(choices);
    await ward.expectText(pending);
    await ward.expectText("El egreso no cierra su traslado");
    await ward.activate("Defunción");
    await ward.expectText(NAME, "ward-death");
    const form = await formOf(ward, "main", "Registrar la defunción");
    await resubmit(ward, form.replace("<form", "<form novalidate"));
    assert.equal((await onward()).closeReason, undefined, "an unconfirmed death is rejected");

    const recordDeath = async () => {
      await ward.open(choices.replace("discharge", "death"));
      await ward.page.check("[name=checked]");
      await ward.activate("Registrar la defunción");
      await ward.expectText("Se registró la defunción");
    };
    await recordDeath();
    assert.equal((await onward()).closeReason, "CLOSE_REASON_DIED");
    await ward.open(choices);
    await ward.expectText("Se registró la defunción");
    await ward.expand("El paciente está vivo");
    await ward.page.fill("[name=mistake]", "Era otro paciente");
    await ward.submit();
    await ward.expectText("Se anuló la defunción");
    await recordDeath();
    await ward.activate("Egresó");
    await ward.expectText("se registró el egreso");
  },

  async "a ward undoes bed reports, and is told of outdated ones"({ ward, demo }) {
    await reportBeds(demo, 12);
    await ward.open("/web/ward/");
    await ward.expand("Reportar", BEDS);
    const tap = await formOf(ward, BEDS, "Ingreso sin reserva");
    await ward.activate("Ingreso sin reserva", BEDS);
    await ward.expectText("Se registró «Ingreso sin reserva»", "ward-moved-bed");
    assert.deepEqual(await reportedBeds(demo), [11, 3, 0, 0]);
    await ward.activate("Deshacer");
    assert.deepEqual(await reportedBeds(demo), [12, 2, 0, 0]);
    await resubmit(ward, tap);
    await resubmit(ward, tap);
    await ward.expectText("El conteo de camas acaba de cambiar", "ward-outdated");
    assert.deepEqual(await reportedBeds(demo), [11, 3, 0, 0], "only the first one took effect");
    await ward.activate("Contar de nuevo");
    await ward.submit("4");
    await ward.expectText("Se reportó el conteo");
    await ward.activate("Deshacer");
    assert.deepEqual(await reportedBeds(demo), [11, 3, 0, 0]);
  },

  async "a ward takes back its answers, and no repeated form is ignored"({ ward, demo }) {
    await reportBeds(demo, 12);
    await ward.open("/web/ward/");
    const id = await refer(demo);
    const row = caseRow(id);
    await ward.expectUpdate(`Referencia ${id}`);
    const accept = await formOf(ward, row, "Aceptar");
    await ward.activate("Aceptar", row);
    await resubmit(ward, accept);
    await ward.expectText(/aceptada.*Esa acción ya estaba registrada/);

    const arrive = await formOf(ward, row, "Llegó");
    await resubmit(ward, arrive);
    await resubmit(ward, arrive);
    await ward.expectText(/se registró la llegada. Esa acción ya estaba registrada/);
    await ward.activate("Deshacer");
    await ward.expectText(/se deshizo la llegada.*En camino [1-9]/);
    await resubmit(ward, arrive);
    await ward.expectText("Este formulario ya se había enviado", "ward-repeated");
    await ward.activate("Registrar la llegada otra vez");
    assert.equal(await ward.page.locator(row).count(), 0, "the patient has arrived");
    await ward.activate("Deshacer");

    await ward.activate("Cancelar su lugar", row);
    await ward.expectText("¿Cancelar el lugar", "ward-withdraw");
    await ward.activate("Sí, cancelar");
    await ward.expectText("se registró la cancelación");
    await demo.call("desk", `referrals/${id}:close`, { reason: "CLOSE_REASON_WITHDRAWN" });
    await resubmit(ward, accept);
    await ward.expectText("No se cambió nada");
  },

  async "a ward hears a request in a hidden tab, and declines it"({ ward, demo, script }) {
    await acknowledgeAll(demo);
    await reportBeds(demo, 12);
    await ward.open("/web/ward/");
    if (script) {
      const button = ward.page.locator("#sound");
      await ward.page.click("h1");
      await button.filter({ hasText: "Silenciar" }).click();
      await button.filter({ hasText: "Activar el sonido" }).click();
      await button.filter({ hasText: "Silenciar" }).waitFor();
      await ward.page.evaluate(() => {
        OscillatorNode.prototype.start = () => document.body.classList.add("heard");
        OscillatorNode.prototype.stop = () => {};
        Object.defineProperty(document, "hidden", { value: true });
        document.dispatchEvent(new Event("visibilitychange"));
      });
    }
    const request = await bedRequest(demo);
    const { candidates } = await demo.call("operator", "places:search", { need: request.need });
    const origin = candidates.at(-1).facility;
    const { id = "0" } = await demo.call("operator", "referrals", {
      ...request,
      origin,
      person: await registerPatient(demo),
    });
    await ward.expectUpdate(`Referencia ${id}`);
    if (script) {
      await ward.page.locator(".heard").waitFor();
      assert.match(await ward.page.title(), /^\(1\) Solicitudes de lugar · Hospital/);
    }
    await ward.activate("Rechazar", caseRow(id));
    await ward.expectText("no se puede deshacer", "ward-decline");
    await ward.activate(/./, "main form");
    await ward.expectText(/rechazada. Si fue un error, llama.*Hospital/);
    await demo.call("operator", `referrals/${id}:close`, { reason: "CLOSE_REASON_WITHDRAWN" });
  },
};
