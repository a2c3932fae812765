// Jobs, their start pages and tabs, and a manager's imports.

import assert from "node:assert/strict";
import { fill, register, shownLinks } from "./accounts.js";

/** @typedef {import("./steps.js").Visitor} Visitor @typedef {import("./steps.js").Fixture} Fixture */

const SERVICES = "CLUES,Nombre de la unidad,Servicio,Tipo de cama,Camas,Especialidad";
const HOURS = "Servicio,Días,Desde,Hasta,Minutos";

/** @param {Visitor} user */
const tabs = (user) => user.page.locator("header .sections a").allInnerTexts();

/**
 * Creates an empty facility, far from the other tasks' searches, and signs a staff member in.
 * @param {Fixture["demo"]} demo @param {Visitor} manager @param {string} clues
 * @param {{job?: string, manager?: boolean}} duties
 * @param {{startPage?: string, timeZone?: string}} options
 */
export async function openClinic(
  demo,
  manager,
  clues,
  duties = { manager: true },
  { startPage = duties.manager ? "hospital" : "day", timeZone = "America/Chihuahua" } = {},
) {
  const position = { latitude: 28.63, longitude: -106.08 };
  const location = { position, municipality: 8019, timeZone };
  const record = { clues, institutionCode: "IMB", displayName: "Clínica de Ejemplo" };
  await demo.call("operator", "facilities:import", { facilities: [{ ...record, ...location }] });
  const account = { username: clues, displayName: "Olga Muestra", role: "ROLE_FACILITY" };
  const { accounts } = await demo.call("operator", "accounts:invite", {
    accounts: [{ ...account, facility: `facilities/${clues}`, ...duties }],
  });
  await register(manager, accounts[0].invitationLink, startPage);
}

/** @param {Visitor} user @param {string[]} lines */
export async function preview(user, ...lines) {
  const file = { name: "a.csv", mimeType: "text/csv", buffer: Buffer.from(lines.join("\n")) };
  await user.page.setInputFiles("[name=file]", file);
  await user.activate("Revisar los cambios");
}

/** @type {Record<string, (stage: Fixture) => Promise<void>>} */
export const jobTasks = {
  async "a job sets the start page and the tabs"({ demo, visit }) {
    const manager = await visit();
    const staff = await visit();
    await openClinic(demo, manager, "CHIMB999971");
    assert.ok(!(await tabs(manager)).includes("Camas"));
    await manager.activate("Solicitudes", "header");
    await manager.expectText("Clínica de Ejemplo", "clinic-requests");
    assert.match(manager.page.url(), /\/ward\/\?board=1$/);

    await manager.activate(/^Personal$/);
    await manager.expand("Invitar a una persona");
    await manager.page.selectOption("[name=job]:visible", { label: "Farmacia" });
    await fill(manager, { name: "Eva Muestra", new: "eva.muestra" });
    await register(staff, (await shownLinks(manager))[0], "medicines");
    assert.deepEqual(await tabs(staff), ["Medicamentos", "Existencias", "Menú"]);
    assert.equal(await staff.page.locator("main a[href^=studies]").count(), 0);

    await staff.open("/web/ward/day");
    await staff.expectText("no tiene el permiso de citas");
    await staff.activate("Activar un permiso temporal");
    await staff.expectText("Dura 8 horas", "take-permission");
    await staff.activate("Cubrir a un colega");
    await staff.expectText("Llegó sin cita");

    await manager.open("/web/ward/day");
    await manager.activate("Permisos temporales");
    await manager.expectText("Citas Cubrir a un colega", "taken-permissions");
    await manager.activate("Retirar el permiso");
    await manager.activate("eva.muestra");
    await manager.page.getByRole("checkbox", { name: "Camas" }).check();
    await manager.activate("Guardar los permisos");
    await manager.activate("eva.muestra");
    assert.ok(await manager.page.getByRole("checkbox", { name: "Camas" }).isChecked());
    await manager.page.selectOption("[name=job]:visible", { label: "Dirección" });
    await manager.activate("Guardar el puesto");
    await manager.expectText("Se guardó el puesto");
    await staff.open("/web/ward/");
    assert.match(staff.page.url(), /\/ward\/report$/);
    await staff.activate("Menú");
    await staff.expectText(/Llamadas.*Tu puesto: dirección/);
  },

  async "a login without a job chooses one for its session"({ ward }) {
    await ward.open("/web/ward/menu");
    await ward.expectText("Elige tu puesto", "ward-menu");
    await ward.page.selectOption("[name=job]", { label: "Laboratorio" });
    await ward.activate("Guardar el puesto");
    assert.match(ward.page.url(), /\/ward\/studies$/);
    assert.deepEqual(await tabs(ward), ["Estudios", "Agenda", "Documentos", "Pacientes", "Menú"]);
  },

  async "a manager imports wards, and an operator confirms them"({ demo, visit, operator }) {
    const clues = "CHIMB999972";
    const manager = await visit();
    const get = (path = "") =>
      demo.call("operator", `facilities/${clues}${path}?consistency.linearizable=true`);
    const capacity = async () => JSON.stringify(await get("/services/piso-2/capacity"));
    await openClinic(demo, manager, clues);
    await manager.activate("Importar", "header");
    assert.match(await manager.download("Descargar la plantilla"), /CHIMB999972.*Clínica de Ej/);

    const rows = [`${clues},,Piso 2,general,12,`, `${clues},,Piel,,,dermatología`];
    const other = (await demo.call("ward", "caller")).facility.split("/")[1];
    await preview(manager, SERVICES, ...rows, `${other},,Ajena,general,3,`);
    await manager.expectText(`no puede modificar la unidad ${other}`, "import-error");
    await preview(manager, SERVICES, ...rows);
    await manager.expectText(/2 cambios.*camas de 1 sala.*piso-2.*12 camas/, "import-preview");
    assert.deepEqual((await get()).facility.services ?? [], []);
    await manager.activate("Confirmar e importar");
    await manager.expectText("Cambiaron 2 servicios");
    assert.match(await capacity(), /REGISTRATION_STATUS_PROPOSED/);

    await operator.open("/web/operator/services");
    await operator.activate("Importar una hoja de cálculo");
    await operator.expectText("Llena la plantilla", "operations-import");
    await operator.page.selectOption("[name=state]", "CH");
    await operator.page.selectOption("[name=institution]", "IMB");
    assert.match(await operator.download("Descargar la plantilla"), /CHIMB999972.*piso-2/);
    await preview(operator, SERVICES, ...rows);
    await operator.expectText(/1 cambio; 1 queda igual.*Camas sin confirmar/);
    await operator.activate("Confirmar e importar");
    assert.match(await capacity(), /REGISTRATION_STATUS_CONFIRMED/);
    assert.match(await capacity(), /"registered":12\b/);
  },

  async "reception imports appointments, and undoes it"({ demo, visit }) {
    const facility = "facilities/CHIMB999978";
    const clerk = await visit();
    await openClinic(demo, clerk, "CHIMB999978", { job: "JOB_RECEPTIONIST" });
    const service = { code: "piel", kind: { outpatient: "SPECIALTY_DERMATOLOGY" } };
    await demo.call("operator", `${facility}/services`, { service });
    const day = new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10);
    const grid = { stepSeconds: 1800, lengthSeconds: 1800, columns: 4, rowSeconds: 86_400 };
    const shape = { ...grid, startTime: `${day}T08:00:00-06:00`, rows: 1, capacity: 1 };
    await demo.call("operator", `${facility}/services/piel/agendas`, { shape });
    const visits = ["8:00,,Ana", "8:10,,Eva", "20:00,,Luis", "9:00,NC,Olga", "9:30,canceló,Raúl"];
    const rows = visits.map((row) => `${day},${row} Muestra`);

    await clerk.open("/web/ward/import");
    assert.match(await clerk.download("Descargar la plantilla"), /CURP.*dermatología/is);
    await preview(clerk, "Fecha,Hora,Estatus,Paciente", ...rows);
    await clerk.expectText(/«NC».*Olga.*Luis.*no tiene horario.*sobrecupo/, "import-visits");
    await clerk.page.getByLabel("No agendarlas").check();
    await clerk.page.keyboard.press("Enter");
    await clerk.expectText(/2\s+canceladas.*No falta ninguna respuesta/);
    await clerk.activate("Agendar 2 citas");
    await clerk.expectText("Se importaron 2 citas", "import-visits-result");
    await clerk.expand("Más", "main");
    assert.match(await clerk.download("Descargar el resultado"), /Ana Muestra.*cita nueva,\d/);

    await clerk.activate("Terminar");
    await clerk.expectText("2 citas pendientes", "import-visits-earlier");
    await clerk.activate("Deshacer la importación");
    await clerk.expectText("Se cancelan 2 citas", "import-visits-undo");
    await clerk.activate("Deshacer la importación");
    await clerk.expectText("Se deshizo la importación");
    assert.equal(await clerk.page.locator("a[href^=import-undo]").count(), 0);
  },

  async "a manager imports hours, and sees who loses a slot"({ demo, visit }) {
    const facility = "facilities/CHIMB999973";
    const manager = await visit();
    await openClinic(demo, manager, "CHIMB999973");
    const service = { code: "piel", kind: { outpatient: "SPECIALTY_DERMATOLOGY" } };
    await demo.call("operator", `${facility}/services`, { service });

    await manager.open("/web/ward/import?sheet=hours");
    await preview(manager, HOURS, "Piel,martes,8:00,10:00,30", "Ojos,lunes,8:00,10:00,30");
    await manager.expectText("ojos: la unidad no tiene esa consulta");
    await preview(manager, HOURS, "Piel,martes,8:00,10:00,30");
    await manager.expectText(/1 cambio;.*Sin horario.*8:00–10:00/, "import-hours");
    await manager.activate("Confirmar e importar");
    assert.match(await manager.download("Descargar la plantilla"), /piel.*08:00.*10:00/);
    await preview(manager, HOURS, "Piel,martes,8:00,10:00,30");
    await manager.expectText("0 cambios; 1 queda igual");
    await manager.activate("No cambiar nada");

    await preview(manager, HOURS, "Piel,jueves,8:00,10:00,30");
    const query = `${facility}/services/piel/slots?by_day=true&consistency.linearizable=true`;
    const { place } = (await demo.call("desk", query)).days[2];
    await demo.call("desk", "bookings", { legs: [{ candidates: [{ name: place }] }] });
    await manager.activate("Confirmar e importar");
    await manager.expectText(/no se aplicó nada.*1 cita pierde su horario/);
    await manager.activate("Confirmar e importar");
    await manager.expectText("Cambió 1 servicio");
    assert.equal(await manager.page.locator("main a[href^=schedule]").count(), 1);

    const eyes = { code: "ojos", kind: { outpatient: "SPECIALTY_OPHTHALMOLOGY" } };
    await demo.call("operator", `${facility}/services`, { service: eyes });
    await preview(manager, HOURS, "Ojos,jueves,8:00,10:00,30");
    await manager.activate("Confirmar e importar");
    for (const code of ["piel", "ojos"]) {
      const { days } = await demo.call("desk", query.replace("piel", code));
      await demo.call("desk", "bookings", { legs: [{ candidates: [{ name: days[2].place }] }] });
    }
    await preview(manager, HOURS, "Piel,lunes,8:00,10:00,30", "Ojos,lunes,8:00,10:00,30");
    await manager.activate("Confirmar e importar");
    await manager.expectText(/Citas por reprogramar.*Dermatología/);
    await manager.expectText(/Citas por reprogramar.*Oftalmología/);
  },
};
