// Runs tasks so that none inherits a browser or a citizen from another.

import { replaceCitizen } from "./patients.js";
import { CURP } from "./steps.js";
import { createVisitor, DESKTOP, PHONE } from "./visitor.js";

/**
 * @typedef {import("./steps.js").Fixture} Fixture @typedef {import("./steps.js").Visitor} Visitor
 * @typedef {import("./demo.js").Demo} Demo @typedef {import("playwright-core").Browser} Browser
 */

/** The label of a card for each role on a demo's front page. */
export const PORTALS = {
  citizen: "Mis citas",
  desk: "Mesa de referencia",
  ward: "Enfermería",
  operator: "Sala de situación",
  auditor: "Auditoría",
};

/**
 * Returns a function that runs one task at a time. It replaces only the users that a task took from
 * its fixture, because most tasks need one of the five.
 * @param {Browser} browser @param {Demo} demo
 * @param {{script: boolean, keepCitizen?: boolean}} options `keepCitizen` is for tasks that need
 *   the sample cases of the demo's own citizen
 */
export function createRunner(browser, demo, { script, keepCitizen }) {
  /** @type {Map<string, Visitor>} */
  const users = new Map();
  let curp = CURP;

  /** @param {string} role */
  async function prepare(role) {
    if (users.has(role)) return;
    if (role === "citizen" && !keepCitizen) curp = await replaceCitizen(demo);
    const viewport = role === "citizen" ? PHONE : DESKTOP;
    const options = { script, viewport, token: demo.token(role) };
    users.set(role, await createVisitor(browser, demo.address, options));
  }

  /** @param {(fixture: Fixture) => Promise<void>} task */
  return async (task) => {
    await Promise.all(Object.keys(PORTALS).map(prepare));
    /** @type {Set<Visitor>} */
    const used = new Set();
    /** @type {Fixture["visit"]} */
    async function visit(options) {
      const user = await createVisitor(browser, demo.address, { script, ...options });
      used.add(user);
      return user;
    }
    const fixture = /** @type {Fixture} */ ({ demo, script, curp, visit });
    for (const [role, user] of users) {
      Object.defineProperty(fixture, role, {
        get() {
          users.delete(role);
          used.add(user);
          return user;
        },
      });
    }
    try {
      await task(fixture);
    } finally {
      await Promise.all(Array.from(used, (user) => user.close()));
    }
  };
}
