// An operator's tasks.

/** @type {Record<string, (fixture: import("./steps.js").Fixture) => Promise<void>>} */
export const operatorTasks = {
  async "an operator sees overdue referrals and their facilities"({ desk, operator }) {
    await operator.open("/web/operator/");
    await operator.expectText("El sistema acepta reservas");
    await desk.open("/web/desk/");
    await desk.activate("Paciente sin identificar");
    await desk.submit("UCI adulto con aislamiento y ventilador, rojo");
    await desk.expectText(/Ninguna unidad médica.*Sin aislamiento/, "desk-nothing");
    await desk.activate("Referir");
    await operator.expectUpdate(/con plazo vencido 1.*Hospital/, "operations-country");
    await operator.activate("Ags");
    await operator.activate("Cuidados intensivos", "nav");
    await operator.expectText("Aguascalientes · Cuidados intensivos", "operations-state");
    await desk.expand("Cerrar la referencia");
    await desk.activate("Fue a otra parte");
    await operator.expectUpdate("con plazo vencido 0");
    await operator.open("/");
  },
};
