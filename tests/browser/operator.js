// Browser tests of an operator's tasks and of the web UI's front page.

import assert from "node:assert/strict";
import { PORTALS } from "./fixture.js";
import { DESKTOP } from "./visitor.js";

const WALL = { width: 1920, height: 1080 };

/**
 * Checks that a page needs no scrolling on a wall or a laptop, even under the outage banner.
 * @param {import("playwright-core").Page} page
 * @param {string} parts The parts that must not scroll either, while there is no outage
 */
export async function expectOneScreen(page, parts) {
  for (const size of [WALL, DESKTOP]) {
    await page.setViewportSize(size);
    assert.deepEqual(await page.evaluate(findOverflow, parts), [], `at ${size.width} px`);
  }
}

/** @param {string} parts */
function findOverflow(parts) {
  /** @param {string} selector */
  const overflowing = (selector) =>
    Array.from(document.querySelectorAll(selector))
      .filter((it) => it.scrollHeight > it.clientHeight + 1 || it.scrollWidth > it.clientWidth + 1)
      .map((it) => it.outerHTML.slice(0, 80));
  const found = overflowing(`html, ${parts}`);

  const banner = document.getElementById("stale");
  banner?.removeAttribute("hidden");
  found.push(...(banner?.offsetHeight ? overflowing("html") : ["no outage banner"]));
  banner?.setAttribute("hidden", "");
  return found;
}

/** @type {Record<string, (fixture: import("./steps.js").Fixture) => Promise<void>>} */
export const operatorTasks = {
  async "an operator sees overdue referrals and their facilities"({ desk, operator }) {
    await operator.open("/web/operator/");
    await operator.expectText("El sistema acepta reservas");
    const before = Number(await operator.page.innerText('#alerts [href$="#late"] .badge'));
    await desk.open("/web/desk/");
    await desk.activate("Paciente sin identificar");
    await desk.submit("UCI adulto con aislamiento y ventilador, rojo");
    await desk.expectText(/Estabiliza al paciente en tu unidad.*Sin aislamiento/, "desk-nothing");
    await desk.activate("Referir");
    const overdue = `con plazo vencido ${before + 1}`;
    await operator.expectUpdate(new RegExp(`${overdue}.*Hospital`), "operations-wall-overdue");
    await operator.activate("con plazo vencido");
    await operator.activate("Aguascalientes", "#beds");
    await operator.expectText(`Referencia ${desk.id()}`);
    await operator.activate("Hospitales y cifras");
    const row = new RegExp(`Referencia ${desk.id()} .*Responsable del siguiente paso.*Hospital`);
    await operator.expectText(row, "operations-overdue");
    await operator.open("/web/operator/");
    await desk.activate("Cerrar la referencia");
    await desk.activate("Fue a otra parte");
    await operator.expectUpdate(`con plazo vencido ${before}`);
  },

  async "the wall fits one screen and is legible"({ operator: { page, ...operator } }) {
    const viewport = page.viewportSize() ?? assert.fail("the page has a viewport");
    for (const language of ["en", "es"]) {
      await operator.open(`/web/operator/?lang=${language}`);
      await expectOneScreen(page, ".panels .card, .panels .scroll");
      await page.setViewportSize(WALL);
      assert.deepEqual(await page.evaluate(measureWall), { size: [1920, 1080], small: [] });
    }
    await page.setViewportSize(viewport);
    await operator.expectText(/Ocupación nacional \d+\s%.*\d+–\d+\s%/, "operations-wall");
    assert.equal(await page.locator(".map path").count(), 32);
    assert.equal(await page.locator("#fullest tbody tr").count(), 5);
    await operator.activate("del sistema");
    await operator.expectText("Estado del sistema", "operations-health");
  },

  async "an operator drills down from the wall and exports the history"({ operator, demo }) {
    await operator.open("/web/operator/");
    await operator.activate("Hospitalización", "nav");
    await operator.activate("Ver todos");
    await operator.expectText("Todo el país · Hospitalización", "operations-country");
    assert.match(await operator.download("Descargar cifras"), /^SR,Sonora,hospitalización,\d+,/m);
    await operator.activate("Sonora", "#beds");
    await operator.expectText("Sonora, ahora", "operations-state-cases");
    const { hospitals } = await demo.call("operator", "occupancy?region=SR&allAreas=true");
    await operator.activate("Hospitales", "#views");
    await operator.expectText("UCI adultos", "operations-state-board");
    assert.equal(
      await operator.page.locator("#board tbody a[href*=hospital]").count(),
      hospitals.length,
    );
    await operator.activate("Hospitales y cifras");
    await operator.expectText(
      /Sonora · Hospitalización.*80\s% de probabilidad/,
      "operations-state",
    );
    await operator.activate("Hospital", "#beds");
    await operator.expectText(/Últimas ocho semanas.*Por área/, "operations-hospital");
    const [header, ...days] = (await operator.download("Descargar historial")).trim().split("\n");
    assert.equal(header, "Hora,Ocupación %,Libres,Camas,Sin reporte,Hora (hora local)");
    assert.equal(days.length, 57);
  },

  async "each role signs in from the first page"({ visit }) {
    for (const [role, portal] of Object.entries(PORTALS)) {
      // A live page that loses its cookie redirects itself, so each role gets a new visitor.
      const user = await visit();
      await user.open("/");
      await user.expectText("Hay cupo.", "front");
      await user.activate(portal);
      assert.equal(new URL(user.page.url()).pathname, `/web/${role}/`);
      await user.close();
    }
  },

  async "a visitor finds emergency rooms from the first page"({ citizen, script }) {
    const { page } = citizen;
    await citizen.open("/");
    await citizen.expectText(/\d camas libres.*Ocupación de cuidados intensivos: \d+/);
    await citizen.activate("Urgencias cerca de mí");
    await citizen.expectText("Llamar al 911", "emergency-where");
    if (script) {
      await page.context().grantPermissions(["geolocation"]);
      await page.context().setGeolocation({ latitude: 29.0892, longitude: -110.9613 });
      await citizen.activate("Usar mi ubicación");
      assert.match(page.url(), /emergency\?&near=29\.09,-110\.96$/);
    }
    await page.fill("#near", "benito juarez");
    await citizen.activate("Buscar urgencias");
    await citizen.expectText("Elige una opción", "emergency-namesakes");
    await citizen.activate("Benito Juárez, Quintana Roo");
    await citizen.expectText(/Cancún.*en línea recta/);
    await page.fill("#near", "Tijuana");
    await citizen.activate("Buscar urgencias");
    await citizen.expectText(
      /Llamar al 911.*desde Tijuana.*Tijuana.*en línea recta/,
      "emergency-rooms",
    );
    assert.equal(await page.locator('#rooms a[href^="tel:"]').count(), 8);
    await citizen.open("/web/emergency?near=here");
    assert.equal(await page.locator("main [role=alert]").count(), 1);
  },
};

/** Returns the page's size, and its texts that are drawn smaller than 22 px. */
function measureWall() {
  const { scrollWidth, scrollHeight } = document.documentElement;
  const small = Array.from(document.querySelectorAll("body *")).filter((item) => {
    const hasText = Array.from(item.childNodes).some((node) => node instanceof Text);
    const scale = item instanceof SVGTextElement ? (item.getScreenCTM()?.a ?? 1) : 1;
    const size = Number.parseFloat(getComputedStyle(item).fontSize) * scale;
    return hasText && item.checkVisibility() && size < 22;
  });
  return { size: [scrollWidth, scrollHeight], small: small.map((item) => item.outerHTML) };
}
