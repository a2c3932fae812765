// Saves a part of a page as a picture of the staff guides.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../demo.js";

const FOLDER = process.env.TEST_GUIDE_PICTURES ?? join(root, "crates/web/guides/pictures");
const MARGIN = 8;
/** A taller picture would not fit on a printed page with its steps. */
const HEIGHT_MAX = 720;

/**
 * Saves `NAME.webp`. With `PICTURES=DIR`, also saves `DIR/NAME.png`.
 * @param {import("playwright-core").Locator} area The element to show
 * @param {string} name
 * @param {import("playwright-core").Locator} [marked] The control to outline
 */
export async function photograph(area, name, marked) {
  const page = area.page();
  await area.waitFor();
  await marked?.evaluate((element) => {
    element.style.outline = "3px solid #d4006a";
    element.style.outlineOffset = "3px";
  });
  await page.evaluate(() => scrollTo(0, 0));
  const box = (await area.boundingBox()) ?? assert.fail(`${name} is not visible`);
  const x = Math.max(0, box.x - MARGIN);
  const clip = {
    x,
    y: Math.max(0, box.y - MARGIN),
    width: Math.min(box.width + 2 * MARGIN, (page.viewportSize()?.width ?? Infinity) - x),
    height: Math.min(box.height + 2 * MARGIN, HEIGHT_MAX),
  };
  const devtools = await page.context().newCDPSession(page);
  const { data } = await devtools.send("Page.captureScreenshot", {
    format: "webp",
    quality: 75,
    clip: { ...clip, scale: 1 },
    captureBeyondViewport: true,
  });
  await devtools.detach();
  writeFileSync(join(FOLDER, `${name}.webp`), data, "base64");
  if (process.env.PICTURES) {
    const path = join(process.env.PICTURES, `${name}.png`);
    await page.screenshot({ path, clip, fullPage: true });
  }
  await marked?.evaluate((element) => element.style.removeProperty("outline"));
}
