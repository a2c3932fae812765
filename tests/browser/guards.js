// Checks that the web UI stays secure for any browser request, and keeps working when a server
// fails.

import assert from "node:assert/strict";
import { setTimeout } from "node:timers/promises";
import { startProviders } from "./providers.js";

/**
 * Sends a request as a browser signed in with this role.
 * @param {import("./demo.js").Demo} demo @param {string} role @param {string} page
 * @param {Record<string, string>} [form] @param {Record<string, string>} [headers]
 */
async function request(demo, role, page, form, headers) {
  const response = await fetch(`${demo.address}/web/${role}/${page}`, {
    method: form ? "POST" : "GET",
    body: form && new URLSearchParams(form),
    headers: { cookie: `cupo_login=${demo.token(role)}`, origin: demo.address, ...headers },
    redirect: "manual",
  });
  return {
    status: response.status,
    location: response.headers.get("location") ?? "",
    html: await response.text(),
  };
}

/** The hidden fields of a page's first form for an action. @param {string} html @param {string} action */
function hiddenFields(html, action) {
  const [form] = html.split(`action="${action}">`)[1].split("</form>");
  return Object.fromEntries(
    Array.from(form.matchAll(/hidden" name="(\w+)" value="([^"]*)"/g), (match) => match.slice(1)),
  );
}

/** @type {Record<string, (fixture: import("./steps.js").Fixture) => Promise<void>>} */
export const guards = {
  async "a portal rejects other roles and cross-site forms"({ demo }) {
    for (const role of ["desk", "ward", "operator", "auditor"]) {
      for (const token of ["", "nonsense", demo.token("citizen")]) {
        const headers = { cookie: `cupo_login=${token}`, "x-cupo-author": "operator:1" };
        assert.match((await request(demo, role, "", undefined, headers)).location, /\/sign-in/);
      }
    }
    const form = hiddenFields((await request(demo, "ward", "")).html, "same");
    for (const [name, value] of [
      ["origin", "http://elsewhere.example"],
      ["origin", ""],
      ["sec-fetch-site", "same-site"],
    ]) {
      assert.equal((await request(demo, "ward", "same", form, { [name]: value })).status, 403);
    }
    assert.equal((await request(demo, "ward", "same", form)).status, 303);
    assert.equal(
      (await request(demo, "ward", "same", { ...form, more: "x".repeat(66_000) })).status,
      413,
    );
    const proxied = await request(
      demo,
      "operator",
      "sign-in",
      { trial: "1" },
      { "x-forwarded-for": "192.0.2.1" },
    );
    assert.equal(proxied.status, 404, "demo sign-in is limited to localhost");
    const redirected = await request(demo, "desk", "sign-in", {
      trial: "1",
      next: "https://elsewhere.example",
    });
    assert.match(redirected.location, /^\/web\/desk\//);
    assert.match(
      await (await fetch(demo.address)).text(),
      /^cupo: /,
      "non-browser clients get plain text",
    );
  },

  async "forms are idempotent, and other patients' bookings are hidden"({ demo }) {
    const { candidates } = await demo.call(
      "citizen",
      "places:search?need.outpatient.specialty=SPECIALTY_PAEDIATRICS&days=3",
    );
    const [{ service, days }] = candidates;
    const check = await request(
      demo,
      "citizen",
      `check?service=${service}&start=${Date.parse(days[1].startTime)}000`,
    );
    const form = hiddenFields(check.html, "check");
    const [first, second] = await Promise.all(
      [1, 2].map(() => request(demo, "citizen", "check", form)),
    );
    assert.match(first.location, /^booking\?id=/);
    assert.equal(second.location, first.location);

    const tap = { ...hiddenFields((await request(demo, "ward", "")).html, "tap"), tap: "0" };
    assert.equal((await request(demo, "ward", "tap", tap)).status, 303);
    assert.match(
      (await request(demo, "ward", "tap", tap)).html,
      /El conteo de camas acaba de cambiar/,
    );

    const { grants } = await demo.call("desk", "bookings", {
      legs: [{ candidates: [{ name: days[2].place }] }],
    });
    for (const page of ["booking", "calendar", "cancel", "receipt"]) {
      assert.equal(
        (await request(demo, "citizen", `${page}?id=${grants[0].id}`)).status,
        403,
        page,
      );
    }
  },

  async "live pages report an outage within 15 seconds, and keep their contents"(fixture) {
    const { demo, desk, ward, operator } = fixture;
    const users = Object.entries({ desk, ward, operator });
    for (const [portal, user] of users) await user.open(`/web/${portal}/`);
    const pages = users.map(([, user]) => user.page);
    const headings = () => Promise.all(pages.map((page) => page.locator("h1, h2").allInnerTexts()));
    /** @param {{state?: "hidden", timeout?: number}} options */
    const waitForBanners = (options) =>
      Promise.all(pages.map((page) => page.locator("#stale").waitFor(options)));

    // First the pages' server loses its quorum, and then it stops responding.
    for (const servers of [demo.servers.slice(1), demo.servers.slice(0, 1)]) {
      const before = await headings();
      for (const server of servers) process.kill(server, "SIGSTOP");
      try {
        await waitForBanners({ timeout: 15_000 });
        assert.deepEqual(await headings(), before);
      } finally {
        for (const server of servers) process.kill(server, "SIGCONT");
      }
      await waitForBanners({ state: "hidden" });
    }
  },

  async "a live page recovers from kill -9, then external sign-in works"({ demo, visit }) {
    const ward = await visit();
    await ward.open("/web/ward/");
    await ward.expectText("Iniciar sesión", "sign-in");
    await ward.expand("clave de acceso");
    await ward.page.fill("#token", demo.token("ward"));
    await ward.submit();
    const dashboard = async () => (await request(demo, "operator", "")).html;
    process.kill(demo.servers[2], "SIGSTOP");
    for (let tries = 0; !(await dashboard()).includes("El servidor 3 no responde"); tries++) {
      assert.ok(tries < 120, "the dashboard reports the unresponsive server");
      await setTimeout(500);
    }
    process.kill(demo.servers[2], "SIGCONT");
    const providers = await startProviders(demo);
    try {
      process.kill(demo.servers[0], "SIGKILL");
      await ward.page.locator("#stale").waitFor();
      demo.resume();
      await ward.page.locator("#stale").waitFor({ state: "hidden" });
      demo.pause();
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
      await ward.expectText(displayName);
      await ward.close();
      await providers.signIn(await visit({ script: false }), clues);
    } finally {
      providers.stop();
    }
  },
};
