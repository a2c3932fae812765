// A ward's screen loses its link, and cupo warns the desk that sends it a patient.

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { startLink } from "./offline.js";
import { registerMember } from "./patients.js";
import { createVisitor } from "./visitor.js";
import { bedRequest, reportBeds } from "./ward.js";

/** @typedef {import("./steps.js").Fixture} Fixture */

const MINUTE_MS = 60_000;
/** Longer than a report takes to be sent and committed. */
const REPORT_MS = 15_000;

/** @type {Record<string, (fixture: Fixture) => Promise<void>>} */
export const presenceTasks = {
  async "a desk is warned of a cut link, but not of a closed page"({ desk, demo }) {
    const { facility } = await demo.call("ward", "caller");
    const isOffline = async () =>
      "offlineSinceTime" in (await demo.call("desk", facility)).facility;
    const link = await startLink(demo);
    const browser = desk.page.context().browser() ?? assert.fail();
    const nurse = await createVisitor(browser, link.address, {
      token: demo.token("ward"),
    });
    await reportBeds(demo, 12);
    await nurse.open("/web/ward/");
    await sleep(REPORT_MS);
    assert.equal(await isOffline(), false);

    link.set("hangs");
    await sleep(MINUTE_MS);
    assert.equal(await isOffline(), true);
    const request = await bedRequest(demo);
    const { number: person } = await registerMember(demo, {
      fullName: "Eva Muestra Ríos",
    });
    const { id = "0" } = await demo.call("desk", "referrals", {
      ...request,
      person,
      origin: facility,
      triage: "TRIAGE_ORANGE",
      preferredWard: `${facility}/services/bed-general-adult`,
    });
    await desk.open(`/web/desk/referral?id=${id}`);
    await desk.expectText(
      /está sin conexión desde.*llama al hospital/s,
      "desk-offline-destination",
    );

    link.set("works");
    await sleep(REPORT_MS * 2);
    await desk.expectUpdate("El hospital aún no confirma");
    assert.doesNotMatch(await desk.page.innerText("main"), /sin conexión desde/);

    await nurse.page.goto("about:blank");
    await sleep(MINUTE_MS);
    assert.equal(await isOffline(), false);
    await nurse.close();
  },
};
