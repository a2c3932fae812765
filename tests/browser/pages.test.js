// Runs tasks in a real browser, and audits the pages that they show. By default it runs one journey
// per job. TASKS is a pattern that selects others: it is matched against "GROUP: TASK", so that "."
// selects them all. With JAVASCRIPT=off, the tasks run without JavaScript.

import assert from "node:assert/strict";
import { after, describe, test } from "node:test";
import { absenceTasks } from "./absences.js";
import { accountTasks } from "./accounts.js";
import { viewShortSlots } from "./agenda.js";
import { auditorTasks } from "./auditor.js";
import { bedBoardTasks } from "./bed-board.js";
import { bookingRuleTasks } from "./booking-rules.js";
import { busyNightTasks } from "./busy-night.js";
import { careTasks, exchangeSealed } from "./care.js";
import { citizenTasks } from "./citizen.js";
import { runClinicDay } from "./clinic-day.js";
import { clinicTasks } from "./clinics.js";
import { consentTasks } from "./consents.js";
import { consultingTasks } from "./consulting.js";
import { DEFAULT_FACILITIES, decisionTasks } from "./decision.js";
import { startBrowser, startDemo, startQuietDemo, startStaffedDemo } from "./demo.js";
import { deskTasks } from "./desk.js";
import { diversionTasks } from "./diversion.js";
import { downtimeTasks } from "./downtime.js";
import { createRunner } from "./fixture.js";
import { guards } from "./guards.js";
import { incidentTasks } from "./incidents.js";
import { jobTasks } from "./jobs.js";
import { messageTasks } from "./messages.js";
import { offlineTasks } from "./offline.js";
import { operatorTasks } from "./operator.js";
import { pathwayTasks } from "./pathways.js";
import { patientTasks } from "./patient-pages.js";
import { presenceTasks } from "./presence.js";
import { followReferrals } from "./referrals.js";
import { regulationTasks, visitNight } from "./regulation.js";
import { compareHospitals, exportStatement, readReport } from "./report.js";
import { visitSamples } from "./samples.js";
import { serviceTasks } from "./services.js";
import { auditResults } from "./visitor.js";
import { wardTasks } from "./ward.js";
import { liveWholeDay } from "./whole-day.js";

/** @typedef {import("./demo.js").Demo} Demo @typedef {import("./steps.js").Fixture} Fixture */

/** The journey of each job. `crates/web/tests/pages` checks most forms without a browser. */
const MAIN_JOURNEYS = {
  citizen: "roles: a citizen books, downloads a receipt, reschedules and cancels",
  desk: "roles: a desk books an emergency with Enter and justifies it",
  nurse: "roles: a referred patient arrives and the bed is not offered twice",
  nightNurse: "a busy night: a ward's cards stay readable",
  wardDoctor: "roles: a ward requests a transfer, and records a death",
  clinicDoctor: "roles: a doctor finishes a walk-in's visit, and reception closes the day",
  videoDoctor: "roles: a patient and a doctor reach the same video room",
  receptionist: "roles: two receptionists book, move and cancel in the agenda",
  administrator: "roles: a manager follows the checklist, and keeps the beds true",
  operator: "roles: the wall fits one screen and is legible",
  regulator: "regulation: a silent ward's red patient is redirected while the leader is killed",
  auditor: "roles: an auditor navigates by person, booking, facility and staff",
  visitor: "sample cases: a new demo shows a country at work",
  director: "sample cases: a director compares hospitals",
  pharmacist: "sample cases: a medicine is reserved and collected",
  laboratory: "sample cases: a study has an order and a preparation, and is on its patient's page",
};

const only = process.env.TASKS;
/** The names of the tasks and journeys that have been selected. @type {string[]} */
const selectedNames = [];
const script = process.env.JAVASCRIPT !== "off";
const browser = await startBrowser();
after(() => browser.close());

const roleTasks = Object.entries({
  ...citizenTasks,
  ...deskTasks,
  ...wardTasks,
  ...bedBoardTasks,
  ...bookingRuleTasks,
  ...operatorTasks,
  ...auditorTasks,
  ...absenceTasks,
  ...clinicTasks,
  ...consentTasks,
  ...consultingTasks,
  ...messageTasks,
  ...serviceTasks,
  ...jobTasks,
  ...diversionTasks,
  ...downtimeTasks,
  ...pathwayTasks,
  ...patientTasks,
  ...incidentTasks,
  ...accountTasks,
});
const sampleTasks = Object.entries({
  "a new demo shows a country at work": visitSamples,
  "a regulator has a busy night": visitNight,
  "a director reads and exports a report": readReport,
  "a director compares hospitals": compareHospitals,
  "a director exports a statement": exportStatement,
  ...careTasks,
});

/** Tells whether a task runs, and records it if so. @param {string} name */
function select(name) {
  const isSelected = only ? name.match(only) : Object.values(MAIN_JOURNEYS).includes(name);
  if (isSelected) selectedNames.push(name);
  return isSelected;
}

/**
 * Runs tasks in order, on a demo of their own.
 * @param {string} title @param {[string, (fixture: Fixture) => Promise<void>][]} tasks
 * @param {() => Promise<Demo>} start @param {Parameters<typeof createRunner>[2]} options
 */
function group(title, tasks, start, options) {
  const selected = tasks.filter(([name]) => select(`${title}: ${name}`));
  if (!selected.length) return;
  test(title, async (context) => {
    const demo = await start();
    const run = createRunner(browser, demo, options);
    try {
      for (const [name, task] of selected) await context.test(name, () => run(task));
    } finally {
      await demo.stop();
    }
  });
}

// Two groups run at a time, so that one uses the CPU while the other waits.
describe("tasks", { concurrency: 2 }, () => {
  // The reverse order makes a task fail if it needs another one to have run, or not to have run.
  group("roles", script ? roleTasks : [...roleTasks].reverse(), startStaffedDemo, { script });

  // It kills a node.
  group("regulation", Object.entries(regulationTasks), startQuietDemo, { script });

  const startDefaultDemo = () => startQuietDemo(DEFAULT_FACILITIES);
  group("decisions", Object.entries(decisionTasks), startDefaultDemo, { script });
  group("a busy night", Object.entries(busyNightTasks), startStaffedDemo, { script });

  const day = "a patient's whole day";
  if (select(day)) test(day, (context) => liveWholeDay(context, browser, script));
  const referrals = "referrals on a new cluster";
  if (select(referrals)) test(referrals, (context) => followReferrals(context, browser, script));
  const firstDay = "a clinic's first day";
  if (select(firstDay)) test(firstDay, (context) => runClinicDay(context, browser, script));
  if (!script) return;

  group("without internet", Object.entries(offlineTasks), startQuietDemo, { script });
  // Other tasks' services would add columns and notices.
  const shortSlots = Object.entries({ "three hours fit, and paper has phones": viewShortSlots });
  group("a crowded agenda", shortSlots, startQuietDemo, { script });
  // A screen that another task has left silent would keep the hospital offline.
  group("a ward without internet", Object.entries(presenceTasks), startQuietDemo, { script });

  const options = { script, keepCitizen: true };
  group("sample cases", sampleTasks, () => startDemo({ sampleCases: true }), options);
  const sealedTasks = Object.entries({ "results and documents arrive sealed": exchangeSealed });
  group("own key", sealedTasks, () => startDemo({ sampleCases: true }), options);
  group("guards", Object.entries(guards), () => startQuietDemo(128), options);
});

test("every job's journey exists", { skip: Boolean(only) || !script }, () => {
  assert.deepEqual(new Set(selectedNames), new Set(Object.values(MAIN_JOURNEYS)));
});

test("every page is valid, accessible, small, and fits a phone", () => {
  const { pages, problems } = auditResults();
  assert.deepEqual(problems, []);
  // Auditing a page needs JavaScript.
  assert.ok(only || !script || pages >= 40, `only ${pages} pages were audited`);
});
