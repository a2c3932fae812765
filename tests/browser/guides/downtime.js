// The pictures of the downtime procedure.

import { startQuietDemo } from "../demo.js";
import { downloadSheet, openAgreedTransfer } from "../downtime.js";
import { newCurp } from "../patients.js";
import { createVisitor } from "../visitor.js";
import { photograph } from "./camera.js";

/** @param {import("playwright-core").Browser} browser */
export async function takePictures(browser) {
  const demo = await startQuietDemo();
  try {
    const viewport = { width: 1000, height: 800 };
    const desk = await createVisitor(browser, demo.address, {
      viewport,
      token: demo.token("desk"),
    });
    const sheet = await browser.newPage({ viewport });
    await sheet.setContent(await downloadSheet(desk));
    await photograph(sheet.locator("table").first(), "downtime-sheet");
    await sheet.close();

    await openAgreedTransfer(desk, demo, newCurp(), "cama adulto rojo");
    await desk.page.setViewportSize({ width: 660, height: 800 });
    const hospital = desk.page.locator("details[open]");
    await photograph(hospital, "downtime-agreed", hospital.locator('[value$="bed-general-adult"]'));
    await desk.close();
  } finally {
    await demo.stop();
  }
}
