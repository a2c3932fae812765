// Lays out the frames of the README's animation, and encodes them as a GIF.

import sharp from "sharp";

/**
 * @typedef {{id: string, state: string}} NodeState
 * @typedef {{x: number, y: number, width: number, height: number}} Box
 * @typedef {{png: Buffer, highlight?: Box}} Screenshot
 * @typedef {object} Frame
 * @property {string} caption
 * @property {number} seconds how long the frame is shown
 * @property {NodeState[]} nodes
 * @property {Screenshot} desk
 * @property {Screenshot} ward
 */

/** The size of each user's screen. */
export const SCREEN = { width: 520, height: 590 };

const STYLE = `
  body {
    display: grid;
    gap: 12px;
    width: min-content;
    margin: 0;
    padding: 16px;
    background: #e3f2f4;
    color: #12222e;
    font: bold 19px/24px "Liberation Sans", sans-serif;
  }
  h1 { margin: 0; font-size: 26px; line-height: 36px; }
  main, footer { display: flex; gap: 16px; }
  figure { display: grid; gap: 6px; margin: 0; color: #075e6e; }
  img { display: block; outline: 1px solid #748592; border-radius: 8px; }
  .screen { position: relative; }
  .highlight {
    position: absolute;
    outline: 5px solid #ffa040;
    outline-offset: 2px;
    border-radius: 8px;
  }
  .node {
    flex: 1;
    padding: 10px;
    border: 1px solid #748592;
    border-radius: 8px;
    background: #fff;
    text-align: center;
  }
  .leader { background: #075e6e; color: #fff; }
  .down { background: #b3261e; color: #fff; }`;

/** @param {Box} box */
function renderHighlight({ x, y, width, height }) {
  const style = `left: ${x}px; top: ${y}px; width: ${width}px; height: ${height}px`;
  return `<div class="highlight" style="${style}"></div>`;
}

/** @param {string} title @param {Screenshot} screenshot */
function renderScreen(title, screenshot) {
  const source = `data:image/png;base64,${screenshot.png.toString("base64")}`;
  const highlight = screenshot.highlight ? renderHighlight(screenshot.highlight) : "";
  return `<figure>
    <figcaption>${title}</figcaption>
    <div class="screen"><img src="${source}">${highlight}</div>
  </figure>`;
}

/** @param {NodeState} node */
function renderNode({ id, state }) {
  return `<div class="node ${state}">Node ${id}: ${state}</div>`;
}

/** @param {Frame} frame @param {number} step */
function renderFrame(frame, step) {
  return `<!doctype html>
    <style>${STYLE}</style>
    <h1>${step}. ${frame.caption}</h1>
    <main>
      ${renderScreen("Referral desk", frame.desk)}
      ${renderScreen("Ward of the receiving hospital", frame.ward)}
    </main>
    <footer>${frame.nodes.map(renderNode).join("")}</footer>`;
}

/**
 * @param {import("playwright-core").Browser} browser
 * @param {Frame[]} frames
 * @param {string} file
 */
export async function writeGif(browser, frames, file) {
  const page = await browser.newPage();
  const pictures = [];
  for (const [index, frame] of frames.entries()) {
    await page.setContent(renderFrame(frame, index + 1));
    pictures.push(await page.locator("body").screenshot());
  }
  await page.close();

  const delay = frames.map((frame) => frame.seconds * 1000);
  const animation = sharp(pictures, { join: { animated: true } });
  await animation.gif({ delay, dither: 0 }).toFile(file);
}
