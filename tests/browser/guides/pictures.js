// Regenerates the pictures of the staff guides: node tests/browser/guides/pictures.js [GUIDE...]
// Each guide has a script here that performs its tasks, so a step that no longer works fails.

import { execSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { root, startBrowser } from "../demo.js";

const files = readdirSync(join(root, "crates/web/guides")).filter((name) => name.endsWith(".md"));
const chosen = process.argv.slice(2);
const guides = chosen.length > 0 ? chosen : files.map((name) => basename(name, ".md"));

// File and date inputs are drawn in the browser's own language, so this needs the full Chromium with
// its translations (Debian's chromium-l10n).
process.env.CHROMIUM ??= execSync("command -v chromium", { encoding: "utf8" }).trim();
process.env.LANGUAGE = "es_MX";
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
