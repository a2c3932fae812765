// Staff suspend and resume intake, and a desk requires a capability.

import assert from "node:assert/strict";

/** @type {Record<string, (stage: import("./steps.js").Fixture) => Promise<void>>} */
export const diversionTasks = {
  async "a ward suspends a capability, and an operator resumes it"({ ward, operator, demo }) {
    await ward.open("/web/ward/status");
    await ward.expectText("Hospitales vecinos", "ward-status");
    await ward.activate("Suspender Banco de sangre");
    await ward.expectText("¿Por qué?", "ward-suspend");
    await ward.page.getByLabel("Saturación").check();
    await ward.page.getByLabel(/^72 h/).check();
    await ward.activate("Suspender ahora");
    await ward.expectText("debe estar entre un segundo y 12 horas");
    await ward.page.getByLabel("Sin insumos").check();
    await ward.page.getByLabel(/^2 h/).check();
    await ward.activate("Suspender ahora");
    const suspended = /Banco de sangre\W+En suspensión hasta .*sin insumos/;
    await ward.expectText(suspended);

    const clues = new URL(ward.page.url()).searchParams.get("hospital");
    const get = () => demo.call("operator", `facilities/${clues}?consistency.linearizable=true`);
    const { latitude, longitude } = (await get()).facility.position;
    await ward.open(`/web/emergency?near=${latitude},${longitude}`);
    await ward.expectText(suspended);

    await operator.open("/web/operator/");
    await operator.activate(/[1-9]\d* suspensi/);
    await operator.expectText(suspended);
    await operator.open(`/web/operator/?hospital=${clues}`);
    await operator.activate("Suspender o reanudar");
    await operator.activate("Reanudar Banco de sangre");
    await operator.expectText("Suspender Banco de sangre", "operations-status");
    assert.deepEqual((await get()).facility.suspensions ?? [], []);
  },

  async "a desk requires a capability"({ desk }) {
    await desk.open("/web/desk/");
    await desk.activate("Paciente sin identificar");
    await desk.submit("UCI adulto rojo +TAC");
    await desk.activate("Cambiar");
    await desk.activate("Banco de sangre");
    await desk.expectText("+ tomografía + banco de sangre", "desk-capabilities");
  },
};
