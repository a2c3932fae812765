// Runs every role's tasks in a real browser, with and without JavaScript, and the security checks.
// To run only some tasks, with JavaScript, set TASKS to a pattern that their names match.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { absenceTasks } from "./absences.js";
import { accountTasks } from "./accounts.js";
import { auditorTasks } from "./auditor.js";
import { bedBoardTasks } from "./bed-board.js";
import { followPatient } from "./care.js";
import { citizenTasks } from "./citizen.js";
import { clinicTasks } from "./clinics.js";
import { consentTasks } from "./consents.js";
import { startBrowser, startDemo } from "./demo.js";
import { deskTasks } from "./desk.js";
import { guards } from "./guards.js";
import { messageTasks } from "./messages.js";
import { operatorTasks } from "./operator.js";
import { visitSamples } from "./samples.js";
import { serviceTasks } from "./services.js";
import { auditResults, createVisitor, DESKTOP, PHONE } from "./visitor.js";
import { wardTasks } from "./ward.js";
import { liveWholeDay } from "./whole-day.js";

const only = process.env.TASKS;
const browser = await startBrowser();
const demo = await startDemo();
demo.pause();
after(() => Promise.all([browser.close(), demo.stop()]));

for (const script of only ? [true] : [true, false]) {
  test(script ? "with JavaScript" : "without JavaScript", async (context) => {
    /** @param {string} portal */
    async function signIn(portal, viewport = DESKTOP) {
      const user = await createVisitor(browser, demo.address, {
        script,
        viewport,
      });
      context.after(user.close);
      await user.open("/");
      await user.expectText("Encuentra una cama o una cita", "front");
      await user.activate(portal);
      await user.open("/");
      return user;
    }
    const fixture = {
      citizen: await signIn("Mis citas", PHONE),
      desk: await signIn("Mesa de referencia"),
      ward: await signIn("Camas del hospital"),
      operator: await signIn("Sala de situación"),
      auditor: await signIn("Auditoría"),
    };
    const allTasks = {
      ...citizenTasks,
      ...deskTasks,
      ...wardTasks,
      ...bedBoardTasks,
      ...operatorTasks,
      ...auditorTasks,
      ...absenceTasks,
      ...clinicTasks,
      ...consentTasks,
      ...messageTasks,
      ...serviceTasks,
      ...accountTasks,
    };
    for (const [name, task] of Object.entries(allTasks)) {
      if (only && !name.match(only)) continue;
      await context.test(name, () => task({ ...fixture, demo, script }));
    }
  });
}

for (const [name, guard] of Object.entries(guards)) {
  if (!only || name.match(only)) test(name, () => guard(demo, browser));
}

// Each of these starts its own demo.
/** @type {Record<string, (context: import("node:test").TestContext) => Promise<void>>} */
const stories = {
  "a patient's whole day, with JavaScript": (context) => liveWholeDay(context, browser, true),
  "a patient's whole day, without JavaScript": (context) => liveWholeDay(context, browser, false),
  "a new demo shows a country at work": (context) => visitSamples(context, browser),
  "studies, medicines and documents follow a patient": (context) => followPatient(context, browser),
};
for (const [name, story] of Object.entries(stories)) {
  if (!only || name.match(only)) test(name, story);
}

test("every page is valid, accessible, small, and fits a phone", () => {
  const { pages, problems } = auditResults();
  assert.deepEqual(problems, []);
  assert.ok(only || pages >= 40, `only ${pages} pages were audited`);
});
