// A ward's tasks.

import assert from "node:assert/strict";

/** @type {Record<string, (fixture: import("./steps.js").Fixture) => Promise<void>>} */
export const wardTasks = {
  async "a referred patient arrives and the bed is not offered twice"({
    desk,
    ward,
    demo,
    script,
  }) {
    const { facility } = await demo.call("ward", "caller");
    const beds = "#bed-general-adult";
    const getCapacity = async () =>
      (
        await demo.call(
          "ward",
          `${facility}/services/bed-general-adult/capacity?consistency.linearizable=true`,
        )
      ).capacity;
    await ward.open("/web/ward/");
    await ward.activate("Contar de nuevo", beds);
    await ward.page.fill("[name=free]", "muchas");
    await ward.submit();
    await ward.expectText("Libres: escribe un número", "ward-count");
    for (const [name, count] of Object.entries({
      free: 12,
      occupied: 2,
      dirty: 1,
      cleaning: 0,
      blocked: 0,
      broken: 0,
    })) {
      await ward.page.fill(`[name=${name}]`, `${count}`);
    }
    await ward.submit();

    await desk.open("/web/desk/");
    await desk.activate("Paciente sin identificar");
    await desk.submit("cama adulto verde");
    await desk.activate("Referir");
    await desk.expectUpdate("En espera de respuesta", "desk-referral");
    const referral = desk.page.url();
    await desk.activate("Pedir el consentimiento");
    await desk.activate("El paciente acepta");
    const row = `li:has(strong:text-is("Folio ${desk.id()}"))`;
    await desk.open("/web/desk/");
    await desk.expectText(/En búsqueda de lugar 1.*Paciente sin identificar · /, "desk-home");
    if (script) {
      await desk.page.keyboard.press("ArrowRight");
      assert.equal(await desk.page.locator("#lists a:focus").count(), 1, "→ leads to the lists");
      await desk.open("/web/desk/");
    }
    await desk.submit(new URL(referral).searchParams.get("id") ?? "");
    await desk.expectText(/Unidades consultadas/);
    await desk.open("/web/desk/");
    await ward.expectUpdate(/Solicitudes de lugar 1.*Referencia/, "ward-home");
    await ward.activate("Aceptar");
    await desk.expectUpdate("Por trasladar o en camino 1");
    await desk.open(referral);
    await desk.expand("El paciente ya salió");
    await desk.activate("Llega en 30 min");
    await desk.expectText("En camino");

    await ward.activate("Llegó", row);
    await ward.activate("Iniciar limpieza", beds);
    assert.equal((await getCapacity()).reportedAvailable, 11, "the patient's bed is occupied");
    await ward.activate("Ya está lista", beds);
    await ward.activate("Sin personal", beds);
    await ward.activate("Todo sigue igual");
    await ward.activate("Pacientes con reserva");
    await ward.expand("Egreso", row);
    await ward.expectText("su cama queda por limpiar", "ward-patients");
    await ward.activate("Egresó", row);
    const {
      reportedAvailable,
      beds: { occupied, dirty, blocked },
    } = await getCapacity();
    assert.deepEqual([reportedAvailable, occupied, dirty, blocked], [11, 2, 1, 1]);
    await ward.open("/web/ward/day");
    await ward.expectText("Citas de hoy", "ward-day");
  },
};
