// Follows the laboratory guide and takes its pictures.

import { avoidEndOfHour, writeOrder } from "../steps.js";
import { photograph } from "./camera.js";
import {
  activateAccount,
  button,
  card,
  chooseFile,
  openPatient,
  withHospital,
} from "./hospital.js";

/** @typedef {import("../steps.js").Visitor} Visitor @typedef {import("../demo.js").Demo} Demo */

/** @param {import("playwright-core").Browser} browser */
export async function takePictures(browser) {
  await withHospital(browser, async (user, demo) => {
    await activateAccount(user, demo, { job: "JOB_LABORATORY" }, "studies");
    await openAllDay(demo);
    await bookStudy(user);
    await cancelAndRebook(user);
    const title = `estudio n.º ${user.id()}`;
    await checkIn(user);
    await sendResult(user, title);
    await correctResult(user, title);
    await publishDocument(user);
    demo.resume();
    await requestDocument(user);
  });
}

/** Opens the laboratory around the clock, so that a patient can arrive now. @param {Demo} demo */
async function openAllDay(demo) {
  const { facility } = await demo.call("ward", "caller");
  const shifts = [{ weekdays: [1, 2, 3, 4, 5, 6, 7], slotMinutes: 60, onHolidays: true }];
  const schedule = { shifts, horizonDays: 30, strand: true };
  await demo.call("ward", `${facility}/services/laboratory/schedule:publish`, schedule);
  await avoidEndOfHour();
}

/** @param {Visitor} user */
async function bookStudy(user) {
  await openPatient(user, "Estudios");
  await user.page.selectOption("[name=kind]", "49");
  await user.page.selectOption("[name=visit]", { label: "Medicina familiar" });
  await user.activate("Buscar horarios");
  await writeOrder(user);
  const option = user.page.locator(".list > li").first();
  await photograph(option, "laboratory-book", button(user, "Agendar estos horarios"));
  await user.activate("Agendar estos horarios");
}

/** @param {Visitor} user */
async function cancelAndRebook(user) {
  const title = `estudio n.º ${user.id()}`;
  await user.activate("Cancelar el estudio");
  await user.activate("Sí, cancelarlo");
  await openStudy(user, title);
  await user.activate("Volver a agendar");
  await user.activate("Agendar estos horarios");
}

/** @param {Visitor} user @param {string} title */
async function openStudy(user, title) {
  await user.activate("Estudios", "nav");
  await user.activate(title);
}

/** @param {Visitor} user */
async function checkIn(user) {
  await user.activate("Abrir la cita del estudio");
  const number = user.id();
  await user.activate("Agenda", "nav");
  await user.page.fill("[name=card]", number);
  await user.activate("Registrar llegada");
  // In a day's last hour, the appointment is tomorrow, so the arrival is not recorded by itself.
  if (await button(user, /^Llegó ?:/).isVisible()) await user.activate(/^Llegó ?:/);
  await user.activate("Atendido");
}

/** @param {Visitor} user @param {string} title */
async function sendResult(user, title) {
  await openStudy(user, title);
  await chooseFile(user, "resultado.pdf", "%PDF-1.7", "Resultado de muestra");
  await photograph(card(user, "Lo solicita"), "laboratory-result", button(user, /^Enviar$/));
  await user.activate(/^Enviar$/);
  await user.expectText(/Solicitados a esta unidad.*Enviado/);
  await user.activate("Mostrar al paciente");
}

/** @param {Visitor} user @param {string} title */
async function correctResult(user, title) {
  await openStudy(user, title);
  await user.page.getByText("Enviar una corrección").click();
  await chooseFile(user, "corregido.pdf", "%PDF-1.7", "Corrección de muestra");
  await user.activate(/^Enviar$/);
  await user.activate("Retirar lo enviado");
  await user.activate("Sí, retirarlo");

  await openStudy(user, title);
  await user.expectText("El estudio no tiene un resultado válido");
  await user.activate("Agendar estos horarios");
  await user.expectText("agendado");
}

/** @param {Visitor} user */
async function publishDocument(user) {
  await openPatient(user, "Documentos");
  await user.page.getByText("Agregar un documento al índice").click();
  await chooseFile(user, "resumen.pdf", "%PDF-1.7", "Resumen de muestra");
  await user.activate(/^Agregar$/);
  await user.expectText("Índice de documentos 3");
}

/** @param {Visitor} user */
async function requestDocument(user) {
  const index = card(user, "Índice de documentos");
  await photograph(index, "laboratory-request", button(user, "Solicitar"));
  await user.activate("Solicitar");
  await user.reloadUntil(/Solicitados a otras unidades.*Abrir (texto|PDF)/);
}
