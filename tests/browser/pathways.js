// A desk sends patients on an emergency pathway.

import assert from "node:assert/strict";
import { closeReferral, getReferral, justifyAll } from "./desk.js";
import { sendPatient } from "./steps.js";

/** @typedef {import("./steps.js").Fixture} Fixture */

/**
 * Activates Código Infarto for a patient next to another hospital that has a catheterisation
 * laboratory, and returns that hospital's ward.
 * @param {Fixture} fixture
 */
async function activateHeartAttack({ desk, demo }) {
  const { facility } = await demo.call("desk", "caller");
  const need = { bed: { area: "BED_AREA_EMERGENCY" }, capabilities: ["catheterisation"] };
  const { candidates } = await demo.call("desk", "places:search", { need });
  const hospital = candidates.find((/** @type {any} */ it) => it.facility !== facility);
  await desk.open("/web/desk/");
  await desk.activate("Paciente sin identificar");
  await desk.submit("hombre 61 años infarto");
  await desk.expand("Partir de otra ubicación");
  await desk.page.fill("#near", `${hospital.position.latitude},${hospital.position.longitude}`);
  await desk.activate("Usar esta ubicación");
  await desk.expectText("El motivo sugiere Código Infarto");
  assert.equal(await desk.page.locator("[name=pathway][aria-pressed=true]").count(), 0);
  await desk.activate("Sí, activar Código Infarto");
  await desk.expectText(/Necesita hemodinamia en 2 h.*Falta que un médico apruebe/);
  assert.doesNotMatch(desk.page.url(), /infarto/i);
  return hospital;
}

/** @type {Record<string, (fixture: Fixture) => Promise<void>>} */
export const pathwayTasks = {
  async "a heart attack is sent in three taps"({ desk, demo }) {
    await desk.open("/web/desk/");
    await desk.activate("Paciente sin identificar");

    let taps = 1;
    await desk.activate("Código Infarto");
    if (await desk.page.locator("#age-question").count()) {
      await desk.activate("Adulto", "#age-question");
      taps++;
    }
    await desk.expectText("Necesita hemodinamia", "desk-heart-attack");
    for (; !desk.page.url().includes("/referral?"); taps++) {
      assert.ok(taps < 3, "three taps did not send the patient");
      await desk.page.locator("main .btn.main:visible").last().click();
      await desk.page.waitForLoadState();
    }

    const { need, stage } = await getReferral(demo, desk.id());
    assert.equal(need.pathway, "PATHWAY_HEART_ATTACK");
    assert.equal(stage, "REFERRAL_STAGE_ACCEPTED");
    await closeReferral(desk);
    await desk.open("/web/desk/");
    await justifyAll(desk);
  },

  async "a pasted note keeps its lines apart"({ desk }) {
    await desk.open("/web/desk/");
    await desk.activate("Paciente sin identificar");
    const note = "Masculino de 58 años\nAcompañante: hija\nEVC hace 1 hora\nTriage rojo";
    const expected = "Masculino de 58 años. Acompañante: hija. EVC hace 1 hora. Triage rojo";
    if (process.env.JAVASCRIPT === "off") {
      await desk.page.fill("#need", expected);
    } else {
      await desk.page.locator("#need").evaluate((input, text) => {
        const clipboardData = new DataTransfer();
        clipboardData.setData("text/plain", text);
        input.dispatchEvent(new ClipboardEvent("paste", { clipboardData, cancelable: true }));
      }, note);
    }

    assert.equal(await desk.page.inputValue("#need"), expected);
    await desk.submit();
    await desk.expectText("El motivo sugiere Código Cerebro");
  },

  async "a heart attack goes from the desk to its discharge"(fixture) {
    const { desk, demo, visit } = fixture;
    const hospital = await activateHeartAttack(fixture);
    await desk.expectText(/Recomendado.*Hemodinamia.*Tratamiento/, "desk-pathway");
    assert.equal(await desk.page.inputValue("#recommendation [name=place]"), hospital.place);
    assert.equal(await desk.page.inputValue("#recommendation [name=tier]"), "1");
    await sendPatient(desk);
    const id = desk.id();
    await desk.expectText("Límite para el tratamiento", "desk-pathway-booked");
    assert.equal(await desk.page.locator(".countdown").count(), 1);
    await desk.expectText("El hospital aún no confirma");

    const clues = hospital.facility.replace("facilities/", "");
    const ward = await visit({ token: await demo.issueToken("facility:78", clues) });
    const row = `li:has(strong:text-is("Referencia ${id}"))`;
    await ward.open("/web/ward/");
    await ward.expectUpdate(/Código Infarto.*elección: hemodinamia.*61 años/, "ward-pathway");
    await ward.activate("Enterado", row);
    await desk.expectUpdate("Hospital enterado");
    await desk.activate("Sale ahora");
    await ward.open("/web/ward/");
    await ward.activate("Llegó", row);
    await ward.activate("Ingresados");
    await ward.activate("Registrar egreso", row);
    await ward.activate("Egresó");
    await desk.expectUpdate("Contrarreferencia pendiente");

    const { need, treatment } = await getReferral(demo, id);
    assert.equal(need.pathway, "PATHWAY_HEART_ATTACK");
    assert.equal(treatment.tier, "TREATMENT_TIER_PRIMARY");
    await desk.open("/web/desk/");
    await justifyAll(desk);
  },

  async "a late heart attack gets thrombolysis before its transfer"({ desk, demo }) {
    const bed = { area: "BED_AREA_EMERGENCY" };
    /** @param {string} capability @param {object} [near] @returns {Promise<any[]>} */
    async function search(capability, near) {
      const need = { bed, capabilities: [capability], near };
      return (await demo.call("desk", "places:search", { need, limit: 64 })).candidates;
    }
    const laboratories = await search("catheterisation");
    const candidates = await search("thrombolysis", laboratories[0].position);
    const { position } = candidates.find((it) =>
      laboratories.every((other) => other.facility !== it.facility),
    );
    await desk.open("/web/desk/");
    await desk.activate("Paciente sin identificar");
    await desk.page.fill("#need", "urgencias 61 años rojo +código-infarto");
    await desk.expand("Partir de otra ubicación");
    await desk.page.fill("#near", `${position.latitude},${position.longitude}`);
    await desk.activate("Usar esta ubicación");
    await desk.activate("Hora del diagnóstico");
    await desk.expectText(/Hora del diagnóstico.*corre desde la solicitud/);

    const typed = "urgencias 62 años rojo +código-infarto";
    await desk.page.fill("#need", typed);
    await desk.page.fill("#onset", "25:99");
    await desk.submit();
    await desk.expectText("62 años", "desk-wrong-onset");
    assert.equal(await desk.page.inputValue("#onset[aria-invalid]"), "25:99");
    assert.equal(await desk.page.inputValue("#need"), typed);
    assert.equal(await desk.page.inputValue("#near"), `${position.latitude},${position.longitude}`);

    await desk.page.fill("#onset", new Date(Date.now() - 150 * 60_000).toISOString());
    await desk.activate("Contar desde esta hora");
    const steps = /Primero, trombólisis aquí.*Después, /;
    await desk.expectText(/Venció hace 3\d min.*Ninguno a tiempo.* tarde/);
    await desk.expectText(steps, "desk-two-steps");
    await sendPatient(desk);
    await desk.expectText(steps);
    const referral = await getReferral(demo, desk.id());
    assert.ok(referral.need.onsetTime);
    assert.equal(referral.treatment.tier, "TREATMENT_TIER_PRIMARY");

    await desk.activate("Abrir su registro");
    await desk.expectText(/Destino actual: \S.*ya tiene cama para el tratamiento de elección/);
    await desk.activate("Hora del diagnóstico");
    await desk.page.fill("#onset", new Date(Date.now() - 180 * 60_000).toISOString());
    await desk.activate("Contar desde esta hora");
    const corrected = await getReferral(demo, desk.id());
    assert.equal(corrected.commitment, referral.commitment);
    assert.ok(corrected.need.onsetTime < referral.need.onsetTime);

    await desk.expand("Corregir la edad");
    await desk.page.fill("[name=reason]", "infarto y EVC");
    await desk.activate("Enviar a la unidad que recibe");
    await desk.expectText("El nuevo motivo sugiere Código Cerebro");
    await desk.activate("Sí, activar Código Cerebro");
    assert.equal((await getReferral(demo, desk.id())).need.pathway, "PATHWAY_STROKE");
    await closeReferral(desk);
    await desk.open("/web/desk/");
    await justifyAll(desk);
  },

  async "a desk overrides a heart attack's destination"(fixture) {
    const { desk, demo } = fixture;
    await activateHeartAttack(fixture);
    await sendPatient(desk);
    const id = desk.id();
    await desk.expectUpdate("Tratamiento de elección: hemodinamia");
    await desk.activate("Abrir su registro");
    await desk.expand("Elegir otro hospital");
    await desk.expectText("Solo trombólisis, sin hemodinamia", "desk-overrides");
    await desk.expand("Elegir", '#overrides li:has-text("trombólisis")');
    assert.match(await desk.page.innerText(".popover:visible"), /sin hemodinamia/);
    await desk.activate("Sí, enviar");
    assert.equal(desk.id(), id);
    await desk.expectText(/Código Infarto.*Tratamiento alternativo: trombólisis/);
    assert.equal((await getReferral(demo, id)).treatment.tier, "TREATMENT_TIER_FALLBACK");
    await closeReferral(desk);
    await desk.open("/web/desk/");
    await justifyAll(desk);
  },
};
