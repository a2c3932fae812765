// The pictures of the auditor's guide.

import { startQuietDemo, waitForIndex } from "../demo.js";
import { registerMember } from "../patients.js";
import { photograph } from "./camera.js";
import { keepRows, photographControl, signIn } from "./ward.js";

/** @typedef {import("../steps.js").Visitor} Visitor @typedef {import("../demo.js").Demo} Demo */

/** Makes the desk state enough consents for a finding, even across midnight. @param {Demo} demo */
async function stateConsents(demo) {
  const scope = { purposes: ["PURPOSE_BOOKING"], untilTime: new Date(Date.now() + 864e5) };
  const given = { channel: "CHANNEL_COUNTER", witness: "1" };
  for (let count = 0; count < 10; count++) {
    const { number } = await registerMember(demo);
    await demo.call("desk", "consents", { person: { number }, scope, given });
  }
}

/** @param {Visitor} auditor @param {string} curp */
async function searchAndVerify(auditor, curp) {
  await auditor.open("/web/auditor/");
  await auditor.submit(curp);
  await keepRows(auditor, 3);
  await photograph(auditor.page.locator("main"), "auditor-person");
  const receipt = await auditor.download(/^\d+$/);
  await auditor.activate("Buscar", "nav");
  await auditor.activate("Verificar un comprobante");
  await auditor.page.getByLabel("Texto del comprobante").fill(receipt);
  await auditor.activate(/^Verificar$/);
  await auditor.expectText("El comprobante es válido");
}

/** @param {Visitor} auditor */
async function reviewFinding(auditor) {
  await auditor.activate("Por revisar", "nav");
  await auditor.page.locator("[name=note]").first().fill("El lector de credenciales no servía");
  const card = ":is(li, .card):has([name=note])";
  await photographControl(auditor, card, "auditor-finding", "Marcar como revisado");
  await auditor.activate("Marcar como revisado");
  await auditor.activate("Revisados");
  await auditor.activate("Reabrir");
}

/** @param {import("playwright-core").Browser} browser */
export async function takePictures(browser) {
  const demo = await startQuietDemo(100);
  try {
    await stateConsents(demo);
    const { curp } = await registerMember(demo);
    await demo.call("desk", "people:get", { person: { curp } });
    await waitForIndex(demo);
    const auditor = await signIn(browser, demo, "auditor");
    await searchAndVerify(auditor, curp);
    await reviewFinding(auditor);
    await auditor.activate("Resumen", "nav");
    await auditor.download("Descargar CSV");
    await auditor.close();
  } finally {
    await demo.stop();
  }
}
