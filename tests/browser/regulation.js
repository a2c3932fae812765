// A regulator's night: a silent ward, its on-call phone, a redirect and the crew.

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { getReferral } from "./desk.js";
import { sendPatient } from "./steps.js";
import { PHONE } from "./visitor.js";

/** @typedef {import("./steps.js").Fixture} Fixture @typedef {Fixture["demo"]} Demo */

/** The browsers call node 1, and a demo has no load balancer, so another node must be killed. */
const FIRST_LEADER = 3;

/** Longer than the minute that a ward has for a red patient, and an election. */
const TEXT_TIMEOUT_MS = 120_000;

/** @param {Demo} demo @param {RegExp} pattern */
async function waitForText(demo, pattern) {
  for (const until = Date.now() + TEXT_TIMEOUT_MS; Date.now() < until; await sleep(200)) {
    const text = (await demo.messages()).find((it) => pattern.test(it));
    if (text) return text;
  }
  assert.fail(`no text matches ${pattern}: ${await demo.messages()}`);
}

/**
 * Waits for a text, and returns the path of its link.
 * @param {Demo} demo @param {RegExp} pattern
 */
async function waitForLink(demo, pattern) {
  const text = await waitForText(demo, pattern);
  return text.match(/\/web\/\S+$/)?.[0] ?? assert.fail(text);
}

/**
 * Adds a regulation centre to the state of the desk's hospital, and signs in its regulator.
 * @param {Fixture} fixture
 */
async function openCentre({ demo, visit }) {
  const { facility } = await demo.call("desk", "caller");
  const { position, municipality, timeZone } = (await demo.call("desk", facility)).facility;
  const clues = `${facility.split("/")[1].slice(0, 5)}999801`;
  const record = {
    ...{ clues, position, municipality, timeZone, institutionCode: clues.slice(2, 5) },
    ...{ displayName: "CRUM de Muestra", level: "CARE_LEVEL_FIRST", telephone: "000 000 0199" },
  };
  await demo.call("operator", "facilities:import", { facilities: [record] });
  await demo.call("operator", `facilities/${clues}:setRegulationCentre`, { enabled: true });

  const regulator = await visit({ token: await demo.issueToken("desk:71", clues) });
  await regulator.open("/web/desk/");
  await regulator.activate("Teléfonos de guardia", "header");
  await listPhone(regulator, "Regulador de guardia", "5500000191");
  return regulator;
}

/** @param {Fixture["desk"]} user @param {string} label @param {string} number */
async function listPhone(user, label, number) {
  await user.page.fill("#label-0", label);
  await user.page.fill("#number-0", number);
  await user.activate("Guardar");
  await user.expectText("Quitar", "on-call");
}

/**
 * Lists an on-call phone at the hospital that has a referral's bed.
 * @param {Fixture} fixture @param {string} id
 */
async function listPhoneAtDestination({ demo, visit }, id) {
  const { acknowledgement } = await getReferral(demo, id);
  const clues = acknowledgement.ward.split("/")[1];
  const ward = await visit({ token: await demo.issueToken("facility:72", clues) });
  await ward.open("/web/ward/on-call");
  await ward.page.fill("#entrance", "Rampa de urgencias, calle 14 Sur");
  await listPhone(ward, "Urgenciólogo de guardia", "5500000192");
  await ward.close();
}

/** @type {Record<string, (fixture: Fixture) => Promise<void>>} */
export const regulationTasks = {
  async "a silent ward's red patient is redirected while the leader is killed"(fixture) {
    const { demo, desk, visit } = fixture;
    await demo.call("operator", "cluster:transferLeadership", { id: FIRST_LEADER });
    const regulator = await openCentre(fixture);

    await desk.open("/web/desk/");
    await desk.activate("Paciente sin identificar");
    await desk.submit("hombre 61 años UCI adulto rojo");
    await sendPatient(desk);
    const id = desk.id();
    await listPhoneAtDestination(fixture, id);
    await desk.activate("Enlace para la ambulancia");
    await desk.page.fill("#unit", "Ambulancia 07");
    await desk.page.fill("#number", "5500000193");
    await desk.activate("Crear el enlace");
    await desk.expectText("escanee este código", "crew-link");
    await desk.activate("Volver");

    const crew = await visit({ viewport: PHONE });
    await crew.open(await waitForLink(demo, new RegExp(`referencia ${id}\\. Traslado`)));
    await crew.expectText("Rampa de urgencias", "crew");
    await crew.activate("Salimos");

    // The on-call doctor sees the text, and does not answer either.
    const firstAlert = await waitForLink(demo, new RegExp(`referencia ${id}\\. Llega`));
    const doctor = await visit({ viewport: PHONE });
    await doctor.open(firstAlert);
    await doctor.expectText("Viene un paciente", "on-call-alert");
    await desk.expectUpdate(/Urgenciólogo de guardia\): enviado/, "desk-transfer-texts");
    process.kill(demo.servers[FIRST_LEADER - 1], "SIGKILL");

    await regulator.open(await waitForLink(demo, /SIN RESPUESTA/));
    await regulator.expectText(/tarde.*El destino no responde/, "regulator-case");
    await regulator.activate("Tomar el caso");
    await desk.expectUpdate("regula este caso");
    await regulator.activate("Anotar llamada");
    await regulator.expectText("¿Esperan al paciente?", "regulator-call");
    await regulator.activate("No contestó");
    await regulator.activate("Redirigir");
    await regulator.expectText("del origen", "regulator-redirect");
    await regulator.activate("Enviar aquí");
    await regulator.expectText("Cambio sin confirmar");

    await waitForLink(demo, /CAMBIO DE DESTINO/);
    await desk.expectUpdate("La ambulancia no ha confirmado", "desk-crew-unconfirmed");
    await crew.expectUpdate(/Cambio de destino.*Ya no vayan a/, "crew-redirect");
    await crew.activate("Vamos al nuevo destino");
    await crew.activate("30 min");
    await desk.expectUpdate("Confirmó el nuevo destino");
    await doctor.open(firstAlert);
    await doctor.expectText("ya no viene");

    await listPhoneAtDestination(fixture, id);
    await doctor.open(await waitForLink(demo, new RegExp(`/a/(?!${firstAlert.slice(7)})`)));
    await doctor.activate("Enterado");
    await regulator.expectUpdate("En camino");
    await waitForText(demo, /YA NO va a/);
  },
};

/** Opens the demo's busy night. @param {Fixture} fixture */
export async function visitNight({ visit }) {
  const user = await visit();
  await user.open("/");
  await user.activate("Regulador");
  await user.expectText("Casos abiertos");
  await user.reloadUntil(
    /Casos abiertos (1[6-9]|[2-9]\d).*Ambulancia 12/,
    "regulator-list",
    90_000,
  );
  await user.activate(/años/, "#cases tbody");
  await user.expectText("Necesita", "regulator");
  await user.activate("Hospitales");
  await user.expectText(/Hemodinamia.*Suspendido/, "regulator-board");
  await user.open("/web/desk/regulation-notes");
  await user.expectText("Hay niebla", "regulator-notes");
}
