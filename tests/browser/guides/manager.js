// Follows the manager's guide and takes its pictures.

import { photograph } from "./camera.js";
import {
  activateAccount,
  button,
  card,
  chooseFile,
  fillByLabel,
  withHospital,
} from "./hospital.js";

/** @typedef {import("../steps.js").Visitor} Visitor @typedef {import("../demo.js").Demo} Demo */

/** @param {import("playwright-core").Browser} browser */
export async function takePictures(browser) {
  await withHospital(browser, async (user, demo) => {
    await user.page.setViewportSize({ width: 1100, height: 800 });
    await activateAccount(user, demo, { job: "JOB_ADMINISTRATOR", manager: true }, "hospital");
    await reviewHospital(user);
    await invite(user);
    await revokeAndReinvite(user);
    await addService(user);
    await addShift(user);
    await closeDay(user, demo);
    await reschedule(user);
    await importHours(user);
    await suspend(user);
    await readReport(user);
  });
}

/** @param {Visitor} user */
async function reviewHospital(user) {
  await user.activate("Editar datos");
  await fillByLabel(user.page.locator(".drawer"), { Teléfono: "555 000 0104" });
  await user.activate("Guardar", ".drawer");
  await user.expectText("555 000 0104");
}

/** @param {Visitor} user */
async function invite(user) {
  await user.activate("Invitar");
  const form = user.page.locator("#one");
  await fillByLabel(form, { "Nombre completo": "Eva Muestra", Usuario: "eva.muestra" });
  await form.getByLabel("Puesto").selectOption({ label: "Farmacia" });
  await photograph(form, "manager-invite", button(user, "Crear la invitación"));
  await user.activate("Crear la invitación");
  await user.activate("Volver a las cuentas");
}

/** @param {Visitor} user */
async function revokeAndReinvite(user) {
  await user.activate("eva.muestra");
  await user.activate("Revocar la cuenta");
  await user.activate("eva.muestra");
  await user.activate("Emitir una invitación nueva");
  await user.expectText("Enlace para Eva Muestra");
}

/** @param {Visitor} user */
async function addService(user) {
  await user.activate("Mi hospital", "header");
  await user.activate("Agregar consulta");
  const form = user.page.locator("form", { hasText: "Agregar el servicio" });
  await form.getByLabel("Clave").fill("dermatologia");
  await form.getByLabel("Especialidad").selectOption({ label: "Dermatología" });
  await user.activate("Agregar el servicio");
}

/** @param {Visitor} user */
async function addShift(user) {
  const form = card(user, "Nuevo turno");
  await fillByLabel(form, { Días: "lun-vie", Desde: "8:00", Hasta: "14:00" });
  await fillByLabel(form, { "Minutos por cita": "30", Matrícula: "205" });
  await photograph(form, "manager-shift", button(user, "Guardar"));
  await user.activate("Guardar");
  await user.expectText("Turnos 1");
}

/** Closes a day of a sample doctor who has patients. @param {Visitor} user @param {Demo} demo */
async function closeDay(user, demo) {
  const { facility } = await demo.call("ward", "caller");
  /** @type {{commitments: any[]}} */
  const { commitments } = await demo.call("ward", `${facility}/bookings?page_size=1000`);
  // A new demo has filled less than 24 hours, so at night the doctor has no patient tomorrow.
  const visit = commitments.find(
    (it) => it.practitioner === 101 && Date.parse(it.slotStartTime) > Date.now() + 3_600_000,
  );
  const date = new Date(visit.slotStartTime).toLocaleDateString("sv", { timeZone: visit.timeZone });

  await user.activate("Mi hospital", "header");
  await user.activate("Medicina familiar");
  await user.activate("Cerrar días");
  const form = card(user, "Cerrar días");
  await fillByLabel(form, { "Primer día": date, "esta matrícula": "101" });
  await user.activate("Guardar");
  await user.activate("Sí, hacer el cambio");
}

/** @param {Visitor} user */
async function reschedule(user) {
  const row = user.page.locator(".list > li", { hasText: "Reprogramar para el" }).first();
  await photograph(row, "manager-reschedule", button(user, "Reprogramar para el"));
  await user.activate("Reprogramar para el");
  await user.expectText("ahora es el");
  await user.activate("Volver al horario");
  await user.activate("Quitar", "form:has([name=exception])");
  await user.expectText("Cierres y sesiones extra 0");
}

/** @param {Visitor} user */
async function importHours(user) {
  await user.activate("Importar", "header");
  await user.activate("Horarios", "main");
  await user.download("Descargar la plantilla");
  const headings = "Servicio,Días,Desde,Hasta,Minutos,Matrícula";
  await chooseFile(user, "horarios.csv", headings, "dermatologia,L-V,8:00,15:00,20,205");
  await user.activate("Revisar los cambios");
  await user.page.locator("main").evaluate((main) => main.style.setProperty("flex", "none"));
  await photograph(user.page.locator("main"), "manager-import", button(user, "Confirmar"));
  await user.activate("Confirmar e importar");
  await user.expectText("Cambió 1 servicio");
}

/** @param {Visitor} user */
async function suspend(user) {
  await user.activate("Estado", "header");
  await user.activate("Suspender Recepción");
  await user.page.getByLabel("Saturación").check();
  await user.page.getByLabel(/^2 h/).check();
  await user.activate("Suspender ahora");
  await user.activate("Reanudar Recepción");
}

/** @param {Visitor} user */
async function readReport(user) {
  await user.activate("Informe", "header");
  await user.expand("Lugar y fechas");
  await user.page.getByLabel("Lugar", { exact: true }).selectOption("MX");
  await user.page.getByLabel("Institución", { exact: true }).selectOption("");
  await user.activate("Ver informe");
  await user.reloadUntil("Días hasta la cita, por especialidad");
  await user.download("Exportar a CSV");

  await user.activate("Hospitales", "main");
  await user.activate("Aplicar");
  await user.activate("Inasistencia");
  await user.activate("Estado de cuenta");
  await user.reloadUntil("Exportar folios");
  await user.expand("Exportar folios");
  await user.download("Descargar CSV");
}
