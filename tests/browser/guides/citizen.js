// Follows the citizen's guide on a phone, and takes its pictures.

import { startQuietDemo } from "../demo.js";
import { linkOf, readMessage } from "../messages.js";
import { HOUR, LAST_DAY } from "../steps.js";
import { createVisitor, PHONE } from "../visitor.js";
import { photograph } from "./camera.js";

/** @typedef {import("../steps.js").Visitor} Visitor @typedef {import("../demo.js").Demo} Demo */

/** @param {Visitor} citizen */
async function findEmergencyRoom(citizen) {
  await citizen.open("/web/");
  await citizen.activate("Urgencias cerca de mí");
  await citizen.page.fill("#near", "Iztapalapa");
  await citizen.activate("Buscar urgencias");
  await citizen.expectText("en línea recta");
}

/** @param {Visitor} citizen */
async function book(citizen) {
  const { page } = citizen;
  await citizen.open("/web/citizen/");
  await citizen.activate("Agendar una cita");
  await citizen.activate(/./, "#specialties");
  await citizen.activate(/lugar/, LAST_DAY);
  await photograph(page.locator(".days"), "citizen-times");
  await citizen.activate(HOUR, ".hours");
  await citizen.activate("Agendar esta cita");
  if (await page.getByText("Sí, autorizo").count()) await citizen.activate("Sí, autorizo");
  await citizen.expectText("Cita confirmada");
  await photograph(page.locator("#slip"), "citizen-slip");
}

/** @param {Visitor} citizen */
async function reschedule(citizen) {
  await citizen.activate("Inicio", ".tabbar");
  const visit = citizen.page.locator("#next");
  await photograph(visit, "citizen-change", visit.getByText("Cambiar"));
  await citizen.activate("Cambiar");
  await citizen.activate(/lugar/, LAST_DAY);
  await citizen.activate(HOUR, ".hours li:nth-child(2)");
  await citizen.activate("Agendar esta cita");
  await citizen.expectText("sustituye al folio");
}

/** @param {Visitor} citizen @param {Demo} demo */
async function answerMessage(citizen, demo) {
  const message = await readMessage(demo, new RegExp(`folio ${citizen.id()}\\b.*http`));
  await citizen.open(linkOf(message));
  await citizen.activate("Sí, voy a asistir");
  await citizen.activate("Cancelar la cita");
  await citizen.activate("Sí, cancelar");
  await citizen.expectText("Cita cancelada");
}

/** @param {import("playwright-core").Browser} browser */
export async function takePictures(browser) {
  const demo = await startQuietDemo(100);
  try {
    // On a tall screen, the bottom bars cover nothing.
    const options = { token: demo.token("citizen"), viewport: { ...PHONE, height: 1000 } };
    const citizen = await createVisitor(browser, demo.address, options);
    await findEmergencyRoom(citizen);
    await book(citizen);
    await reschedule(citizen);
    await answerMessage(citizen, demo);
    await citizen.close();
  } finally {
    await demo.stop();
  }
}
