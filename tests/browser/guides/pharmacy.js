// Follows the pharmacy guide and takes its pictures.

import { CURP } from "../steps.js";
import { photograph } from "./camera.js";
import {
  activateAccount,
  button,
  card,
  chooseFile,
  fillByLabel,
  openPatient,
  withHospital,
} from "./hospital.js";

/** @typedef {import("../steps.js").Visitor} Visitor */

/** @param {import("playwright-core").Browser} browser */
export async function takePictures(browser) {
  await withHospital(browser, async (user, demo) => {
    await activateAccount(user, demo, { job: "JOB_PHARMACIST" }, "medicines");
    await enterLine(user);
    await reserveAndCancel(user);
    await handOver(user);
    await importStock(user);
    await countMedicine(user);
  });
}

/** @param {Visitor} user */
async function enterLine(user) {
  await openPatient(user, "Medicamentos");
  const form = card(user, "Registrar un medicamento no surtido");
  await fillByLabel(form, { Folio: "A-1042", Medicamento: "Ejemplol", "Envases que faltan": "2" });
  await user.activate("Registrar y buscar existencias");
}

/** @param {Visitor} user */
async function reserveAndCancel(user) {
  await photograph(card(user, "Farmacias con"), "pharmacy-reserve", button(user, "Apartar aquí"));
  await user.activate("Apartar aquí");
  await user.expectText(/2 envases por recoger.*Código de entrega/);
  await user.activate("Liberar el apartado");
  await user.activate("Cancelar este medicamento");
  await user.activate("Sí, cancelarlo");
  await user.expectText("Cancelado");
  await user.activate("Otro paciente");
}

/** Hands over by code, undoes it, and hands over by CURP. @param {Visitor} user */
async function handOver(user) {
  await user.activate(/José.*Muestrina/);
  const code = await user.page.innerText("#pickup-code");
  await user.activate("Medicamentos", "nav");
  await user.submit(code);
  await photograph(card(user, "Entregar"), "pharmacy-hand-over", button(user, "Entregar"));
  await user.activate("Entregar");
  await openPatient(user, "Medicamentos");
  await user.activate("Muestrina");
  await user.activate("Deshacer");
  await user.page.getByLabel("CURP del paciente").fill(CURP);
  await user.activate("Entregar");
  await user.expectText(/Surtido.*Entregas 1/);
}

/** @param {Visitor} user */
async function importStock(user) {
  await user.activate("Existencias", "nav");
  await user.activate("Usar una plantilla y revisar los cambios antes");
  await user.download("Descargar la plantilla");
  await chooseFile(user, "conteo.csv", "clave,envases", "999.000.0001.00,35", "999.000.0002.00,20");
  await user.activate("Revisar los cambios");
  await photograph(user.page.locator("main"), "pharmacy-import", button(user, "Confirmar"));
  await user.activate("Confirmar e importar");
  await user.expectText("Se reportaron las existencias");
}

/** @param {Visitor} user */
async function countMedicine(user) {
  await user.expand("Contar un medicamento");
  const form = card(user, "Contar un medicamento").locator("form");
  await fillByLabel(form, { Medicamento: "Ejemplol", "Envases en el anaquel": "18" });
  await user.activate("Guardar conteo");
  await user.expectText(/28 tabletas \(ejemplo\)999\.000\.0002\.0018/);
}
