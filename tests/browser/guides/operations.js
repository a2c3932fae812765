// Follows the operations guide and takes its pictures.

import { DESKTOP } from "../visitor.js";
import { photograph } from "./camera.js";
import { chooseFile, withHospital } from "./hospital.js";

/** @typedef {import("../steps.js").Visitor} Visitor @typedef {import("../demo.js").Demo} Demo */

/** @param {import("playwright-core").Browser} browser */
export async function takePictures(browser) {
  await withHospital(browser, async (user, demo) => {
    const clues = (await demo.call("ward", "caller")).facility.split("/")[1];
    await user.page.setViewportSize(DESKTOP);
    await user.open("/web/operator/");
    await user.expand("Iniciar sesión con clave de acceso");
    await user.page.getByLabel("Clave de acceso").fill(demo.token("operator"));
    await user.submit();
    await suspend(user, clues);
    await confirmBeds(user, demo, clues);
    await watch(user);
  });
}

/** @param {Visitor} user @param {string} clues */
async function suspend(user, clues) {
  await user.open(`/web/operator/?hospital=${clues}`);
  await user.activate("Suspender o reanudar");
  await user.activate("Suspender Recepción");
  await user.page.getByLabel("Saturación").check();
  await user.page.getByLabel(/^2 h/).check();
  await user.activate("Suspender ahora");
  await user.activate("Reanudar Recepción");
}

/** @param {Visitor} user @param {Demo} demo @param {string} clues */
async function confirmBeds(user, demo, clues) {
  const service = { code: "piso-2", kind: { bed: { area: "BED_AREA_GENERAL" } }, beds: 12 };
  await demo.call("ward", `facilities/${clues}/services`, { service });
  await user.activate("Sala de situación", "header");
  await user.activate("Servicios");
  await user.activate("Importar una hoja de cálculo");
  const headings = "CLUES,Nombre de la unidad,Servicio,Tipo de cama,Camas";
  await chooseFile(user, "salas.csv", headings, `${clues},,Piso 2,general,12`);
  await user.activate("Revisar los cambios");
  await user.activate("Confirmar e importar");
  await user.expectText("Cambió 1 servicio");
}

/** @param {Visitor} user */
async function watch(user) {
  await user.activate("Sala de situación", "header");
  await photograph(user.page.locator(".panels"), "operations-wall", user.page.locator("#alerts"));
  await user.activate("del sistema");
  await user.expectText("Estado del sistema");
  await user.activate("Sala de situación", "header");
  await user.activate("Desabasto");
  await user.expectText("Insulina de muestra");
}
