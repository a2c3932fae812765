// A keyboard-only browser user, and the checks applied to every page that they see.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import axe from "axe-core";

export const TELEPHONE = { width: 360, height: 740 };
export const DESK = { width: 1280, height: 800 };
/** A desk's screen at 200 % zoom. */
const ZOOMED = { width: 640, height: 400 };
const CITIZEN_BYTES_MAX = 40_000;
const RULES = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];

/** What the servers sent of each page that was judged. @type {Map<string, string>} */
const judged = new Map();
/** What was wrong with any page. @type {string[]} */
const faults = [];

/**
 * @param {import("playwright-core").Browser} browser
 * @param {string} address
 * @param {{script?: boolean, viewport?: typeof DESK}} options
 */
export async function visitor(browser, address, { script = true, viewport = DESK } = {}) {
  const context = await browser.newContext({
    javaScriptEnabled: script,
    viewport,
    baseURL: address,
  });
  const page = await context.newPage();
  page.setDefaultTimeout(60_000);
  /** @type {import("playwright-core").Response | undefined} */
  let sent;
  page.on("response", (answer) => {
    if (answer.request().isNavigationRequest()) sent = answer;
  });
  page.on("pageerror", (error) => faults.push(`${page.url()}: ${error}`));
  page.on("console", (line) => {
    if (line.text().includes("Content Security Policy")) faults.push(line.text());
  });
  page.on("request", (request) => {
    const url = request.url();
    const isForeign = url.startsWith("http") && !url.startsWith(address);
    if (isForeign && !request.isNavigationRequest()) faults.push(`another host: ${url}`);
    if (
      /[0-9a-f]{8}(-?[0-9a-f]{4}){3}-?[0-9a-f]{12}|[A-Z]{4}\d{6}[HM]/.test(
        url.replace(/from=\w+/, ""),
      )
    ) {
      faults.push(`an address names somebody: ${url}`);
    }
  });

  /** Waits until the page's autofocus has taken effect. */
  async function settled() {
    if (await page.locator("[autofocus]:visible").count()) await page.locator(":focus").waitFor();
  }

  const self = {
    page,
    /** @param {string} path */
    async opens(path) {
      await page.goto(path);
      await settled();
    },
    /** Types into the focused element, presses Enter, and waits for the next page. */
    async enters(text = "") {
      if (text) await page.keyboard.insertText(text);
      await Promise.all([page.waitForEvent("load"), page.keyboard.press("Enter")]);
      await settled();
    },
    /** Presses Tab until the cursor is on a control. @param {string | RegExp} label */
    async reaches(label, within = "body") {
      const controls = page.locator(within).locator("a, button, summary, select, textarea");
      const wanted = controls.filter({ hasText: label, visible: true }).first();
      for (
        let tries = 0, keys = await wanted.evaluate(tabsTo);
        keys;
        keys = await wanted.evaluate(tabsTo)
      ) {
        assert.ok(tries++ < 20, `no key leads to ${label}`);
        for (let key = 0; key < Math.abs(keys); key++)
          await page.keyboard.press(keys > 0 ? "Tab" : "Shift+Tab");
      }
    },
    /** @param {string | RegExp} label @param {string} [within] */
    async chooses(label, within) {
      await self.reaches(label, within);
      await self.enters();
    },
    /** @param {string} label @param {string} [within] */
    async unfolds(label, within) {
      await self.reaches(label, within);
      await page.keyboard.press("Enter");
    },
    /** @param {string} label */
    async downloads(label) {
      await self.reaches(label);
      const [file] = await Promise.all([
        page.waitForEvent("download"),
        page.keyboard.press("Enter"),
      ]);
      return readFileSync(await file.path(), "utf8");
    },
    /** Waits for a text. With a name, the page is judged too. @param {string | RegExp} text */
    async sees(text, name = "") {
      const main = page.locator("main");
      await main
        .filter({ hasText: text })
        .waitFor()
        .catch(async () => assert.fail(`no ${text} in ${await main.innerText()}`));
      if (!name || !script || judged.has(name)) return;
      judged.set(name, (await sent?.text()) ?? "");
      assert.match(sent?.headers()["content-security-policy"] ?? "", /^default-src 'none'/);
      faults.push(...(await judge(page, name)).map((fault) => `${name}: ${fault}`));
      await page.setViewportSize(viewport);
    },
    /** What somebody else did shows by itself, or without script after "Actualizar". @param {string | RegExp} text */
    async learns(text, name = "") {
      for (
        const until = Date.now() + 60_000;
        !script && Date.now() < until;
        await page.waitForTimeout(300)
      ) {
        await page.reload();
        if (await page.locator("main").filter({ hasText: text }).count()) break;
      }
      await settled();
      await self.sees(text, name);
    },
    /** Returns the `id` in the URL. */
    id: () => new URL(page.url()).searchParams.get("id") ?? assert.fail(page.url()),
    leaves: () => context.close(),
  };
  return self;
}

/** About how many Tabs lead to a control, backwards if negative; 0 once there. @param {Element} to */
function tabsTo(to) {
  const all = document.querySelectorAll("a, button, summary, input, select, textarea, [tabindex]");
  const stops = Array.from(all).filter((one) => one.checkVisibility());
  const at = stops.indexOf(document.activeElement ?? document.body);
  return at < 0 ? 1 : stops.indexOf(to) - at;
}

/** @param {import("playwright-core").Page} page @param {string} name */
async function judge(page, name) {
  const found = [];
  for (const size of [DESK, ZOOMED, TELEPHONE]) {
    await page.setViewportSize(size);
    const width = await page.evaluate(() => document.documentElement.scrollWidth);
    if (width > size.width) found.push(`${width} px wide on ${size.width}`);
    const folder = size !== ZOOMED && process.env.PICTURES;
    if (folder)
      await page.screenshot({ path: join(folder, `${name}-${size.width}.png`), fullPage: true });
  }
  /** @type {axe.Result[]} */
  const violations = await page.evaluate(
    `${axe.source}; axe.run(${JSON.stringify({ runOnly: RULES, preload: false })}).then((all) => all.violations)`,
  );
  found.push(...violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`));
  const bytes = await weight(page);
  if (page.url().includes("/citizen/") && bytes > CITIZEN_BYTES_MAX) found.push(`${bytes} bytes`);
  return found;
}

/** Bytes of a page with all that it loads. @param {import("playwright-core").Page} page */
export function weight(page) {
  return page.evaluate(() =>
    performance
      .getEntries()
      .reduce(
        (sum, one) => sum + (one instanceof PerformanceResourceTiming ? one.decodedBodySize : 0),
        0,
      ),
  );
}

/** Returns the number of pages checked and their faults, including those from the Nu checker. */
export function verdict() {
  const folder = mkdtempSync(join(tmpdir(), "cupo-html-"));
  for (const [name, html] of judged) writeFileSync(join(folder, `${name}.html`), html);
  const jar = join(import.meta.dirname, "node_modules/vnu-jar/build/dist/vnu.jar");
  const checked = spawnSync("java", ["-jar", jar, "--errors-only", folder], { encoding: "utf8" });
  rmSync(folder, { recursive: true });
  if (checked.status !== 0) faults.push(`Nu checker: ${checked.error ?? checked.stderr}`);
  return { pages: judged.size, faults };
}
