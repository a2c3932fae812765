// Follows the guide of on-call staff and crews, which has no pictures.

import { startQuietDemo } from "../demo.js";
import { createRunner } from "../fixture.js";
import { regulationTasks } from "../regulation.js";

/** @param {import("playwright-core").Browser} browser */
export async function takePictures(browser) {
  const demo = await startQuietDemo();
  try {
    const run = createRunner(browser, demo, { script: true });
    for (const task of Object.values(regulationTasks)) await run(task);
  } finally {
    await demo.stop();
  }
}
