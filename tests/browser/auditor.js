// An auditor's tasks.

import assert from "node:assert/strict";
import { CURP } from "./steps.js";

/** @type {Record<string, (fixture: import("./steps.js").Fixture) => Promise<void>>} */
export const auditorTasks = {
  async "an auditor navigates by person, booking, facility and staff"({ auditor }) {
    await auditor.open("/web/auditor/");
    await auditor.expectText("Buscar en la bitácora", "auditor-home");
    await auditor.submit(CURP);
    await auditor.expectText("Consentimiento revocado", "auditor-person");
    await auditor.activate("Folio");
    await auditor.expectText(/Otorgado/, "auditor-booking");
    assert.match(await auditor.download("↓"), /cupo-receipt-1:/);
    await auditor.activate("Hospital");
    await auditor.expectText("Lo más reciente primero", "auditor-facility");
    await auditor.open("/web/auditor/");
    await auditor.submit("facility:2");
    await auditor.expectText("Oferta aceptada");
    await auditor.page.fill("#until", "2024-01-01T08:00");
    await auditor.activate("Buscar");
    await auditor.expectText("No se encontraron resultados");
    await auditor.open("/web/auditor/");
    await auditor.activate("Consentimientos revocados");
    await auditor.activate("Ver a la persona");
    await auditor.expectText(/Persona · /);
  },
};
