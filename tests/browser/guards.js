// Security and failover checks: they must hold for any browser request and any server failure.

import assert from "node:assert/strict";
import { setTimeout } from "node:timers/promises";
import { startProviders } from "./providers.js";
import { visitor } from "./visitor.js";

/**
 * Asks as a browser of this role does.
 * @param {import("./demo.js").Demo} demo @param {string} role @param {string} page
 * @param {Record<string, string>} [form] @param {Record<string, string>} [headers]
 */
async function ask(demo, role, page, form, headers) {
  const answer = await fetch(`${demo.address}/web/${role}/${page}`, {
    method: form ? "POST" : "GET",
    body: form && new URLSearchParams(form),
    headers: { cookie: `cupo_login=${demo.token(role)}`, origin: demo.address, ...headers },
    redirect: "manual",
  });
  return {
    status: answer.status,
    to: answer.headers.get("location") ?? "",
    html: await answer.text(),
  };
}

/** The hidden fields of a page's first form for an action. @param {string} html @param {string} action */
function formOf(html, action) {
  const [form] = html.split(`action="${action}">`)[1].split("</form>");
  return Object.fromEntries(
    Array.from(form.matchAll(/hidden" name="(\w+)" value="([^"]*)"/g), (one) => one.slice(1)),
  );
}

/** @type {Record<string, (demo: import("./demo.js").Demo, browser: import("playwright-core").Browser) => Promise<void>>} */
export const guards = {
  async "a workplace takes its own role's login, and forms of its own site"(demo) {
    for (const role of ["desk", "ward", "operator", "auditor"]) {
      for (const token of ["", "nonsense", demo.token("citizen")]) {
        const said = { cookie: `cupo_login=${token}`, "x-cupo-author": "operator:1" };
        assert.match((await ask(demo, role, "", undefined, said)).to, /\/sign-in/);
      }
    }
    const same = formOf((await ask(demo, "ward", "")).html, "same");
    for (const [name, value] of [
      ["origin", "http://elsewhere.example"],
      ["origin", ""],
      ["sec-fetch-site", "same-site"],
    ]) {
      assert.equal((await ask(demo, "ward", "same", same, { [name]: value })).status, 403);
    }
    assert.equal((await ask(demo, "ward", "same", same)).status, 303);
    assert.equal(
      (await ask(demo, "ward", "same", { ...same, more: "x".repeat(33_000) })).status,
      413,
    );
    const proxied = await ask(
      demo,
      "operator",
      "sign-in",
      { trial: "1" },
      { "x-forwarded-for": "192.0.2.1" },
    );
    assert.equal(proxied.status, 404, "a demo's logins are for its own machine");
    const led = await ask(demo, "desk", "sign-in", {
      trial: "1",
      next: "https://elsewhere.example",
    });
    assert.match(led.to, /^\/web\/desk\//);
    assert.match(
      await (await fetch(demo.address)).text(),
      /^cupo: /,
      "programs are greeted as text",
    );
  },

  async "a form sent twice is carried out once, and another's booking is not shown"(demo) {
    const { candidates } = await demo.call(
      "citizen",
      "places:search?need.outpatient.specialty=SPECIALTY_PAEDIATRICS&days=3",
    );
    const [{ service, days }] = candidates;
    const check = await ask(
      demo,
      "citizen",
      `check?service=${service}&start=${Date.parse(days[1].startTime)}000`,
    );
    const form = formOf(check.html, "check");
    const [one, other] = await Promise.all([1, 2].map(() => ask(demo, "citizen", "check", form)));
    assert.match(one.to, /^booking\?id=/);
    assert.equal(other.to, one.to);

    const tap = { ...formOf((await ask(demo, "ward", "")).html, "tap"), tap: "0" };
    assert.equal((await ask(demo, "ward", "tap", tap)).status, 303);
    assert.match((await ask(demo, "ward", "tap", tap)).html, /Los números acaban de cambiar/);

    const { grants } = await demo.call("desk", "bookings", {
      legs: [{ candidates: [{ name: days[2].place }] }],
    });
    for (const page of ["booking", "calendar", "cancel", "receipt"]) {
      assert.equal((await ask(demo, "citizen", `${page}?id=${grants[0].id}`)).status, 403, page);
    }
  },

  async "a live screen says when it is cut off, and goes on after kill -9; then providers sign in"(
    demo,
    browser,
  ) {
    const ward = await visitor(browser, demo.address);
    await ward.opens("/web/ward/");
    await ward.sees("Iniciar sesión", "sign-in");
    await ward.unfolds("clave de acceso");
    await ward.page.fill("#token", demo.token("ward"));
    await ward.enters();
    const wall = async () => (await ask(demo, "operator", "")).html;
    process.kill(demo.servers[2], "SIGSTOP");
    for (let tries = 0; !(await wall()).includes("El servidor 3 no responde"); tries++) {
      assert.ok(tries < 120, "the wall names a silent server");
      await setTimeout(500);
    }
    process.kill(demo.servers[2], "SIGCONT");
    const providers = await startProviders(demo);
    try {
      process.kill(demo.servers[0], "SIGKILL");
      await ward.page.locator("#stale").waitFor();
      demo.resume();
      await ward.page.locator("#stale").waitFor({ state: "hidden" });
      const { facility: name } = await demo.call("ward", "caller");
      const { level, position, municipality, timeZone } = (await demo.call("ward", name)).facility;
      const [clues, displayName] = [name.split("/")[1], '<img src=x> & "Ñ"'];
      const record = {
        clues,
        institutionCode: clues.slice(2, 5),
        displayName,
        level,
        position,
        municipality,
        timeZone,
      };
      await demo.call("operator", "facilities:import", { facilities: [record] });
      await ward.sees(displayName);
      await ward.leaves();
      await providers.signIn(browser, clues);
    } finally {
      providers.stop();
    }
  },
};
