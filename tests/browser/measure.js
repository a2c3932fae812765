// Measures the cost of pages for a phone and for a server: node tests/browser/measure.js [SCREENS]

import { once } from "node:events";
import { readFileSync } from "node:fs";
import { get } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { startBrowser, startDemo } from "./demo.js";
import { createVisitor, PHONE, pageBytes } from "./visitor.js";

const screens = Number(process.argv[2] ?? 5000);
// The requests for a page must fit in a citizen's burst, or their times measure the rate limit.
const SAMPLES = 21;
// Run the demo at half of the booking rate expected nationwide at eight in the morning.
const demo = await startDemo({ facilities: 3000, rate: 165 });

/** @param {string} path @returns {Promise<import("node:http").IncomingMessage>} */
async function open(path) {
  const headers = path.startsWith("/web/")
    ? { cookie: `cupo_login=${demo.token(path.split("/")[2])}` }
    : {};
  const [response] = await once(get(demo.address + path, { headers }), "response");
  if (response.statusCode !== 200) throw new Error(`${path}: ${response.statusCode}`);
  return response.resume();
}

async function measurePhone() {
  const browser = await startBrowser();
  const user = await createVisitor(browser, demo.address, { viewport: PHONE });
  await user.open("/");
  await user.activate("Mis citas");
  const devtools = await user.page.context().newCDPSession(user.page);
  await devtools.send("Network.enable");
  await devtools.send("Network.setCacheDisabled", { cacheDisabled: true });
  await devtools.send("Network.emulateNetworkConditions", {
    offline: false,
    latency: 150,
    downloadThroughput: 50_000,
    uploadThroughput: 50_000,
  });
  for (const path of ["/web/citizen/", "/web/citizen/book?for=4"]) {
    await user.open(path);
    const painted = await user.page.waitForFunction(
      () => performance.getEntriesByName("first-contentful-paint")[0]?.startTime,
    );
    console.log(
      `${path}: ${await pageBytes(user.page)} bytes, readable after ${Math.round(await painted.jsonValue())} ms`,
    );
  }
  await browser.close();
}

async function measureLatency() {
  const search =
    "/v1/places:search?need.outpatient.specialty=SPECIALTY_PAEDIATRICS&limit=6&days=3&need.near.latitude=17.06&need.near.longitude=-96.72";
  const pages = [
    "citizen/book?for=4&near=17.06,-96.72&part=0",
    "citizen/",
    "desk/",
    "ward/",
    "operator/",
  ];
  for (const path of [search, ...pages.map((page) => `/web/${page}`)]) {
    const times = [];
    while (times.length < SAMPLES) {
      const start = performance.now();
      await once(await open(path), "end");
      times.push(performance.now() - start);
    }

    const median = times.sort((a, b) => a - b)[Math.floor(SAMPLES / 2)];
    console.log(`${path.split("?")[0]}: median ${median.toFixed(1)} ms`);
  }
}

/** Returns the first server's CPU use in per cent of a core over 30 s, and its memory in KiB. */
async function sampleUsage() {
  const read = (file = "") => readFileSync(`/proc/${demo.servers[0]}/${file}`, "utf8");
  const ticks = () =>
    read("stat")
      .split(" ")
      .slice(13, 15)
      .reduce((sum, field) => sum + Number(field), 0);
  const before = ticks();
  await sleep(30_000);
  return [(ticks() - before) / 30, Number(read("status").match(/VmRSS:\s+(\d+)/)?.[1])];
}

async function measureIdleScreens() {
  const [core, memory] = await sampleUsage();
  const streams = [];
  while (streams.length < screens) streams.push(await open("/web/ward/live"));
  const [coreAfter, memoryAfter] = await sampleUsage();
  const perScreen = ((memoryAfter - memory) / screens).toFixed(0);
  console.log(
    `${screens} idle screens: ${core.toFixed(1)} → ${coreAfter.toFixed(1)} % of a core, ${perScreen} KiB each`,
  );
  for (const stream of streams) stream.destroy();
}

try {
  await measurePhone();
  await measureLatency();
  // Pause the simulated load, because its CPU use varies by more than the idle screens cost.
  demo.pause();
  await measureIdleScreens();
} finally {
  await demo.stop();
}
