// Runs every role's tasks in a real browser, with and without JavaScript, and the security checks.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { clinicTasks } from "./clinics.js";
import { consentTasks } from "./consents.js";
import { startBrowser, startDemo } from "./demo.js";
import { guards } from "./guards.js";
import { serviceTasks } from "./services.js";
import { tasks } from "./tasks.js";
import { DESK, TELEPHONE, verdict, visitor } from "./visitor.js";

const browser = await startBrowser();
const demo = await startDemo();
demo.pause();
after(() => Promise.all([browser.close(), demo.stop()]));

for (const script of [true, false]) {
  test(script ? "with script" : "without script", async (all) => {
    /** @param {string} workplace */
    async function at(workplace, viewport = DESK) {
      const who = await visitor(browser, demo.address, { script, viewport });
      all.after(who.leaves);
      await who.opens("/");
      await who.sees("Encuentra una cama o una cita", "front");
      await who.chooses(workplace);
      await who.opens("/");
      return who;
    }
    const stage = {
      citizen: await at("Mis citas", TELEPHONE),
      desk: await at("Mesa de referencia"),
      ward: await at("Camas del hospital"),
      operator: await at("Sala de situación"),
      auditor: await at("Auditoría"),
    };
    const every = { ...tasks, ...clinicTasks, ...consentTasks, ...serviceTasks };
    for (const [name, task] of Object.entries(every)) {
      await all.test(name, () => task({ ...stage, demo, script }));
    }
  });
}

for (const [name, guard] of Object.entries(guards)) test(name, () => guard(demo, browser));

test("every page is valid, accessible, light, and fits a telephone", () => {
  const { pages, faults } = verdict();
  assert.deepEqual(faults, []);
  assert.ok(pages >= 40, `only ${pages} pages were judged`);
});
