// Regenerates the pictures of the staff guides: node tests/browser/guides/pictures.js [GUIDE...]
// Each guide has a script here that performs its tasks, so a step that no longer works fails.

import { readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { root, startBrowser } from "../demo.js";

const files = readdirSync(join(root, "crates/web/guides")).filter((name) => name.endsWith(".md"));
const chosen = process.argv.slice(2);
const guides = chosen.length > 0 ? chosen : files.map((name) => basename(name, ".md"));

const browser = await startBrowser();
try {
  for (const guide of guides) {
    console.log(guide);
    const { takePictures } = await import(`./${guide}.js`);
    await takePictures(browser);
  }
} finally {
  await browser.close();
}
