// Follows the regulator's guide, which has no pictures.

import { startDemo } from "../demo.js";
import { createRunner } from "../fixture.js";
import { visitNight } from "../regulation.js";

/** @param {import("playwright-core").Browser} browser */
export async function takePictures(browser) {
  const demo = await startDemo({ sampleCases: true });
  try {
    await createRunner(browser, demo, { script: true, keepCitizen: true })(visitNight);
  } finally {
    await demo.stop();
  }
}
