// Generates the README's two screenshots: node tests/browser/pictures.js

import { join } from "node:path";
import { root, startBrowser, startDemo } from "./demo.js";
import { visitor } from "./visitor.js";

const browser = await startBrowser();
const demo = await startDemo({ facilities: 3000 });
try {
  const who = await visitor(browser, demo.address, { viewport: { width: 1200, height: 740 } });
  await who.opens("/?lang=en");
  await who.chooses("Referral desk");
  await who.chooses("Demo patient");
  await who.enters("ICU adult with ventilator, red");
  await who.page.screenshot({ path: join(root, "crates/web/desk.png") });

  await who.page.setViewportSize({ width: 360, height: 740 });
  await who.opens("/?lang=es");
  await who.chooses("Mis citas");
  await who.opens("/web/citizen/book?for=4&near=17.06,-96.72&part=0");
  await who.page.screenshot({ path: join(root, "crates/web/citizen.png") });
} finally {
  await Promise.all([browser.close(), demo.stop()]);
}
