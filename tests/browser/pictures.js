// Generates the README's screenshots: node tests/browser/pictures.js

import assert from "node:assert/strict";
import { join } from "node:path";
import { root, startBrowser, startDemo } from "./demo.js";
import { findIllegibleText } from "./legibility.js";
import { waitForLastSample } from "./steps.js";
import { createVisitor, DESKTOP, PHONE } from "./visitor.js";

const browser = await startBrowser();
const demo = await startDemo({ facilities: 3000, sampleCases: true });
try {
  const user = await createVisitor(browser, demo.address, { viewport: PHONE });
  await user.open("/?lang=es");
  await user.activate("Mis citas");
  await waitForLastSample(user);
  await user.open("/web/citizen/");
  await user.page.screenshot({ path: join(root, "crates/web/citizen.png") });

  await user.page.setViewportSize(DESKTOP);
  await user.open("/?lang=en");
  await user.activate("Referral desk");
  await user.activate("Demo patient");
  await user.submit("heart attack, red");
  await user.activate("Yes, activate Code STEMI");
  assert.deepEqual(await user.page.evaluate(findIllegibleText), []);
  await user.page.screenshot({ path: join(root, "crates/web/desk.png") });

  await user.open("/?lang=en");
  await user.activate("Regulator");
  await user.activate(/years/, "#cases tbody");
  assert.deepEqual(await user.page.evaluate(findIllegibleText), []);
  await user.page.screenshot({ path: join(root, "crates/web/regulator.png") });

  await user.page.setViewportSize({ width: 1920, height: 1080 });
  await user.open("/?lang=en");
  await user.activate("Operations room");
  await user.page.screenshot({ path: join(root, "crates/web/wall.png") });
} finally {
  await Promise.all([browser.close(), demo.stop()]);
}
