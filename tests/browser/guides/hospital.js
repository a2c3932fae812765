// The sample hospital of the pharmacy, laboratory, manager and operations guides.

import { register } from "../accounts.js";
import { startDemo } from "../demo.js";
import { CURP, waitForLastSample } from "../steps.js";
import { createVisitor } from "../visitor.js";

/** @typedef {import("../steps.js").Visitor} Visitor @typedef {import("../demo.js").Demo} Demo */

/**
 * Runs `tasks` with a signed-out user, on a paused demo that has all its sample cases.
 * @param {import("playwright-core").Browser} browser
 * @param {(user: Visitor, demo: Demo) => Promise<void>} tasks
 */
export async function withHospital(browser, tasks) {
  const demo = await startDemo({ facilities: 100, sampleCases: true });
  try {
    const citizen = await createVisitor(browser, demo.address, { token: demo.token("citizen") });
    await waitForLastSample(citizen);
    await citizen.close();
    demo.pause();
    const viewport = { width: 940, height: 720 };
    const user = await createVisitor(browser, demo.address, { viewport });
    await tasks(user, demo);
    await user.close();
  } finally {
    await demo.stop();
  }
}

/**
 * Invites a staff member of the hospital, and activates their account.
 * @param {Visitor} user @param {Demo} demo
 * @param {{job: string, manager?: boolean}} duties @param {string} startPage
 */
export async function activateAccount(user, demo, duties, startPage) {
  const { facility } = await demo.call("ward", "caller");
  const account = { username: "olga.muestra", displayName: "Olga Muestra", role: "ROLE_FACILITY" };
  const { accounts } = await demo.call("operator", "accounts:invite", {
    accounts: [{ ...account, facility, ...duties }],
  });
  await register(user, accounts[0].invitationLink, startPage);
}

/** Opens the sample citizen in a tab. @param {Visitor} user @param {string} tab */
export async function openPatient(user, tab) {
  await user.activate(tab, "nav");
  await user.page.getByLabel("Credencial o CURP del paciente").fill(CURP);
  await user.activate("Abrir paciente");
}

/** @param {Visitor} user @param {string} name @param {string[]} lines */
export function chooseFile(user, name, ...lines) {
  const file = { name, mimeType: "text/plain", buffer: Buffer.from(lines.join("\n")) };
  return user.page.locator("[name=file]:visible").last().setInputFiles(file);
}

/**
 * Fills in the first visible field with each label.
 * @param {import("playwright-core").Locator} form @param {Record<string, string>} fields
 */
export async function fillByLabel(form, fields) {
  for (const [label, text] of Object.entries(fields)) {
    const field = form.getByLabel(label).filter({ visible: true }).first();
    await field.fill(text);
    await field.blur();
  }
}

/** @param {Visitor} user @param {string | RegExp} name */
export const button = (user, name) => user.page.getByRole("button", { name }).first();

/** @param {Visitor} user @param {string} hasText */
export const card = (user, hasText) => user.page.locator(".card", { hasText }).first();
