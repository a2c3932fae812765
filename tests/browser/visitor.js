// A keyboard-only browser user, and the checks applied to every page that they see.

import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { findHiddenMainAction, findIllegibleText, photographInEnglish } from "./legibility.js";
import { findClippedText, findCoveredText } from "./overlaps.js";

export const PHONE = { width: 360, height: 720 };
export const DESKTOP = { width: 1366, height: 768 };
/** A desk's screen at 200 % zoom. */
const ZOOMED = { width: 640, height: 400 };
/** How long a step may take. A shorter time shows a failure sooner while a task is written. */
const TIMEOUT_MS = Number(process.env.STEP_TIMEOUT_MS ?? 60_000);
/** 40 KB, less the largest logo that an operator can add. */
const CITIZEN_BYTES_MAX = 40_000 - 8192;
const RULES = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];
const AXE = readFileSync(join(import.meta.dirname, "node_modules/axe-core/axe.min.js"), "utf8");

/** The HTML of each audited page, by name. @type {Map<string, string>} */
const audited = new Map();
/** The problems found on all pages. @type {string[]} */
const problems = [];

/**
 * @typedef {{script?: boolean, viewport?: typeof DESKTOP, token?: string, alsoVisits?: string,
 *   ownAuthority?: boolean}} Options `ownAuthority` accepts a test cluster's certificate,
 *   `token` signs the user in, and `alsoVisits` is the address of another site that they open
 */

/** @param {import("playwright-core").Browser} browser @param {string} address @param {Options} options */
export async function createVisitor(browser, address, options = {}) {
  const { script = true, viewport = DESKTOP, token, alsoVisits = address } = options;
  const context = await browser.newContext({
    javaScriptEnabled: script,
    viewport,
    baseURL: address,
    ignoreHTTPSErrors: options.ownAuthority,
  });
  if (token) await context.addCookies([{ name: "cupo_login", value: token, url: address }]);
  const page = await context.newPage();
  // Firefox has no DevTools protocol, so only Chromium audits pages.
  const isChromium = browser.browserType().name() === "chromium";
  const devtools = isChromium ? await context.newCDPSession(page) : undefined;
  page.setDefaultTimeout(TIMEOUT_MS);
  /** @type {import("playwright-core").Response | undefined} */
  let navigation;
  page.on("response", (response) => {
    if (response.request().isNavigationRequest()) navigation = response;
  });
  page.on("pageerror", (error) => problems.push(`${page.url()}: ${error}`));
  page.on("console", (line) => {
    if (line.text().includes("Content Security Policy")) problems.push(line.text());
  });
  page.on("request", (request) => {
    const url = request.url();
    const isForeign =
      url.startsWith("http") && !url.startsWith(address) && !url.startsWith(alsoVisits);
    if (isForeign && !request.isNavigationRequest())
      problems.push(`request to another host: ${url}`);
    if (
      /[0-9a-f]{8}(-?[0-9a-f]{4}){3}-?[0-9a-f]{12}|[A-Z]{4}\d{6}[HM]/.test(
        url.replace(/from=\w+/, ""),
      )
    ) {
      problems.push(`URL contains a personal identifier: ${url}`);
    }
  });

  /** Waits until the page's autofocus has taken effect. */
  async function waitForAutofocus() {
    for (
      const until = Date.now() + TIMEOUT_MS;
      await page.evaluate(awaitsAutofocus);
      await sleep(20)
    )
      assert.ok(Date.now() < until, `nothing has the focus in ${page.url()}`);
  }

  /** @param {import("playwright-core").Locator} target @param {string | RegExp} label */
  async function focusByKeyboard(target, label) {
    for (let tries = 0; ; tries++) {
      const keys = await target.evaluateAll(tabsTo);
      if (keys === 0) return;
      assert.ok(tries < 20, `${label} is not reachable by keyboard`);
      if (keys && devtools) await pressTab(devtools, keys);
      else if (keys) await target.focus();
      else await target.waitFor().catch(() => failWithContent(label));
    }
  }

  /** @param {string | RegExp} missing */
  async function failWithContent(missing) {
    // The browser's own error pages have no `main`.
    const content = await page.locator("main, body:not(:has(main))").innerText();
    assert.fail(`no ${missing} in ${page.url()}: ${content}`);
  }

  const self = {
    page,
    /** @param {string} path */
    async open(path) {
      // Firefox sends keys only to the window in front.
      if (!isChromium) await page.bringToFront();
      await page.goto(path);
      await waitForAutofocus();
    },
    /** Types into the focused element, presses Enter, and waits for the next page. */
    async submit(text = "") {
      if (text) await page.keyboard.insertText(text);
      await Promise.all([page.waitForEvent("load"), page.keyboard.press("Enter")]);
      await waitForAutofocus();
    },
    /**
     * Presses Tab until a control has focus. If it is in a menu, opens that first.
     * @param {string | RegExp} label
     */
    async tabTo(label, within = "body") {
      const controls = "a, button, summary, select, textarea";
      const matches = page.locator(within).locator(controls).filter({ hasText: label });
      const target = matches.filter({ visible: true }).first();

      const menus = matches.locator('xpath=ancestor::details[contains(@class, "more")]/summary');
      const menu = menus.filter({ visible: true }).first();
      if (!(await isPresent(target)) && (await isPresent(menu))) {
        await focusByKeyboard(menu, label);
        await page.keyboard.press("Enter");
      }
      await focusByKeyboard(target, label);
    },
    /** @param {string | RegExp} label @param {string} [within] */
    async activate(label, within) {
      await self.tabTo(label, within);
      await self.submit();
    },
    /** @param {string} label @param {string} [within] */
    async expand(label, within) {
      await self.tabTo(label, within);
      await page.keyboard.press("Enter");
    },
    /** @param {string | RegExp} label */
    async download(label) {
      await self.tabTo(label);
      const [file] = await Promise.all([
        page.waitForEvent("download"),
        page.keyboard.press("Enter"),
      ]);
      const path = await file.path();
      const isWorkbook = file.suggestedFilename().endsWith(".xlsx");
      return isWorkbook ? readWorkbook(path) : readFileSync(path, "utf8");
    },
    /**
     * Waits until the page shows `text`. If `name` is given, also checks the page for problems
     * such as accessibility violations, and reports them under that name.
     * @param {string | RegExp} text
     */
    async expectText(text, name = "") {
      const main = page.locator("main");
      const found = main.filter({ hasText: text, visible: true });
      // `isPresent` fails if the page navigates meanwhile, whereas `waitFor` tries again.
      if (!(await isPresent(found).catch(() => false)))
        await found.waitFor().catch(() => failWithContent(text));
      if (!name || !script || !devtools || audited.has(name)) return;
      audited.set(name, (await navigation?.text()) ?? "");
      assert.match(navigation?.headers()["content-security-policy"] ?? "", /^default-src 'none'/);
      problems.push(
        ...(await auditPage(page, devtools, name)).map((problem) => `${name}: ${problem}`),
      );
      await page.setViewportSize(viewport);
      if (process.env.PICTURES && navigation?.request().method() === "GET") {
        const path = join(process.env.PICTURES, `${name}-en.png`);
        for (const problem of await photographInEnglish(browser, page, path))
          problems.push(`${name} in English: ${problem}`);
      }
    },
    /** Reloads the page until it shows `text`. @param {string | RegExp} text */
    async reloadUntil(text, name = "", timeout = TIMEOUT_MS) {
      const found = page.locator("main").filter({ hasText: text });
      for (const until = Date.now() + timeout; !(await isPresent(found)) && Date.now() < until;) {
        await page.waitForTimeout(300);
        await page.reload();
      }
      await waitForAutofocus();
      await self.expectText(text, name);
    },
    /** Waits for a live update, or reloads if JavaScript is off. @param {string | RegExp} text */
    async expectUpdate(text, name = "") {
      if (script) return self.expectText(text, name);
      await page.reload();
      await self.reloadUntil(text, name);
    },
    /** Returns the `id` in the URL. */
    id: () => new URL(page.url()).searchParams.get("id") ?? assert.fail(page.url()),
    /** Leaves each page first, as a person does: a ward's page that vanishes is an outage. */
    async close() {
      await Promise.allSettled(context.pages().map((open) => open.goto("about:blank")));
      await context.close();
    },
  };
  return self;
}

/**
 * Presses Tab `count` times, or Shift+Tab if it is negative. The keys are queued together, so that
 * the browser does not draw a frame for each.
 * @param {import("playwright-core").CDPSession} devtools @param {number} count
 */
function pressTab(devtools, count) {
  const key = { key: "Tab", code: "Tab", windowsVirtualKeyCode: 9, modifiers: count < 0 ? 8 : 0 };
  const types = [...Array(Math.abs(count)).fill("rawKeyDown"), "keyUp"];
  return Promise.all(
    types.map((type) => devtools.send("Input.dispatchKeyEvent", { type, ...key })),
  );
}

function awaitsAutofocus() {
  const all = Array.from(document.querySelectorAll("[autofocus]"));
  return all.some((item) => item.checkVisibility()) && !document.querySelector(":focus");
}

/**
 * Tells whether a locator matches now. Playwright injects a large script into each page for
 * `evaluateAll`, and a second copy for `count` and `waitFor`, so the common steps avoid those.
 * @param {import("playwright-core").Locator} locator
 */
const isPresent = (locator) => locator.evaluateAll((all) => all.length > 0);

/**
 * Estimates how many Tab presses reach the first element, if there is one; negative for Shift+Tab.
 * @param {Element[]} elements
 */
function tabsTo([target]) {
  if (!target) return undefined;
  const all = document.querySelectorAll("a, button, summary, input, select, textarea, [tabindex]");
  // Tab stops only at the checked button of a radio group, and at no link of a map.
  const skipped = "fieldset:has([type=radio]:checked) [type=radio]:not(:checked), a[tabindex='-1']";
  const stops = Array.from(all).filter((item) => item.checkVisibility() && !item.matches(skipped));
  const current = stops.indexOf(document.activeElement ?? document.body);
  return current < 0 ? 1 : stops.indexOf(target) - current;
}

/**
 * @param {import("playwright-core").Page} page
 * @param {import("playwright-core").CDPSession} devtools @param {string} name
 */
async function auditPage(page, devtools, name) {
  const found = [];
  for (const size of [DESKTOP, ZOOMED, PHONE]) {
    await page.setViewportSize(size);
    const width = await page.evaluate(() => document.documentElement.scrollWidth);
    if (width > size.width) found.push(`${width} px wide on ${size.width}`);
    for (const check of [findIllegibleText, findClippedText, findCoveredText])
      for (const problem of await page.evaluate(check)) found.push(`${problem} on ${size.width}`);
    const hidden = size !== ZOOMED && (await page.evaluate(findHiddenMainAction));
    if (hidden) found.push(`main action "${hidden}" needs scrolling on ${size.width}`);
    const folder = size !== ZOOMED && process.env.PICTURES;
    if (!folder) continue;
    const path = join(folder, `${name}-${size.width}.png`);
    // Hiding the caret would leave style attributes, which the content security policy forbids.
    await page.screenshot({ path, fullPage: true, caret: "initial" });
  }
  await showWholePage(page);
  // Unlike `page.evaluate`, this lets the browser reuse the code that it compiled for the last page.
  await devtools.send("Runtime.evaluate", { expression: AXE });
  const options = { runOnly: RULES, preload: false, resultTypes: ["violations"] };
  /** @type {import("axe-core").Result[]} */
  const violations = await page.evaluate(
    `axe.run(${JSON.stringify(options)}).then((all) => all.violations)`,
  );
  found.push(...violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`));
  const needsHelp = !/^\/(web\/(help\/.*|components)?)?$/.test(new URL(page.url()).pathname);
  if (needsHelp && !(await page.locator('a[rel="help"][href*="#"]').count()))
    found.push(`no guide has a section for ${page.url()}`);
  const bytes = await pageBytes(page);
  if (page.url().includes("/citizen/") && bytes > CITIZEN_BYTES_MAX) found.push(`${bytes} bytes`);
  return found;
}

/**
 * Makes a phone's screen as tall as the page. Otherwise axe takes a control that scrolls under a
 * sticky bar for a small one.
 * @param {import("playwright-core").Page} page
 */
async function showWholePage(page) {
  const pageHeight = () => page.evaluate(() => document.documentElement.scrollHeight);
  const height = await pageHeight();
  await page.setViewportSize({ ...PHONE, height });

  // The agenda's grid grows with the screen, and leaves a quarter of it to the rest of the page.
  if ((await pageHeight()) > height) await page.setViewportSize({ ...PHONE, height: 4 * height });
}

/** The size of a page and its resources, in bytes. @param {import("playwright-core").Page} page */
export function pageBytes(page) {
  return page.evaluate(() =>
    performance
      .getEntries()
      .reduce(
        (sum, item) => sum + (item instanceof PerformanceResourceTiming ? item.decodedBodySize : 0),
        0,
      ),
  );
}

/** Returns the number of pages checked and their problems, including those from the Nu checker. */
export function auditResults() {
  if (!audited.size) return { pages: 0, problems };
  const folder = mkdtempSync(join(tmpdir(), "cupo-html-"));
  for (const [name, html] of audited) writeFileSync(join(folder, `${name}.html`), html);
  const jar = join(import.meta.dirname, "node_modules/vnu-jar/build/dist/vnu.jar");
  // The optimising compiler would cost more time than it saves in so short a run.
  const flags = ["-XX:TieredStopAtLevel=1", "-Xss8m", "-jar", jar, "--errors-only", folder];
  const checked = spawnSync("java", flags, { encoding: "utf8" });
  rmSync(folder, { recursive: true });
  if (checked.status !== 0)
    problems.push(`Nu checker: ${checked.error ?? checked.stdout + checked.stderr}`);
  return { pages: audited.size, problems };
}

/** Returns the XML of a workbook's parts. @param {string} path */
function readWorkbook(path) {
  const script = `
import sys, zipfile
book = zipfile.ZipFile(sys.argv[1])
sys.stdout.buffer.writelines(map(book.read, book.namelist()))`;
  return execFileSync("python3", ["-c", script, path], { encoding: "utf8" });
}
