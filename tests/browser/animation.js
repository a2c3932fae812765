// Generates the README's animation: node tests/browser/animation.js [FILE]
//
// Each frame shows a real demo after one step, for long enough to read it. The demo is paused, so
// no simulated ward acknowledges the patient, and the killed node stays down.

import assert from "node:assert/strict";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { SCREEN, writeGif } from "./animation-frames.js";
import { root, startBrowser, startQuietDemo } from "./demo.js";
import { getReferral } from "./desk.js";
import { newCurp, registerMember } from "./patients.js";
import { createVisitor } from "./visitor.js";

/**
 * @typedef {import("playwright-core").Browser} Browser
 * @typedef {import("playwright-core").Locator} Locator
 * @typedef {import("./demo.js").Demo} Demo
 * @typedef {import("./steps.js").Visitor} Visitor
 * @typedef {import("./animation-frames.js").Frame} Frame
 * @typedef {import("./animation-frames.js").NodeState} NodeState
 * @typedef {{demo: Demo, desk: Visitor, ward: Visitor, frames: Frame[]}} Recording
 */

/** The browsers call node 1, and a demo has no load balancer, so another node must be killed. */
const FIRST_LEADER = "3";
const TIMEOUT_MS = 30_000;
const CONNECTION_ERRORS = ["ECONNREFUSED", "ECONNRESET", "UND_ERR_SOCKET"];

/** Returns the raft role that a node reports, or "down". @param {Demo} demo @param {string} host */
async function readState(demo, host) {
  const headers = { authorization: `Bearer ${demo.token("operator")}` };
  try {
    const response = await fetch(`http://${host}/v1/cluster`, { headers });
    assert.ok(response.ok, `${host} responded with ${response.status}`);

    const status = await response.json();
    return status.role.replace("NODE_ROLE_", "").toLowerCase();
  } catch (/** @type {any} */ error) {
    if (CONNECTION_ERRORS.includes(error.cause?.code)) return "down";
    throw error;
  }
}

/** @param {Demo} demo @returns {Promise<NodeState[]>} */
async function readNodes(demo) {
  const { members } = await demo.call("operator", "cluster");
  const nodes = [];
  for (const member of members) {
    nodes.push({ id: member.id, state: await readState(demo, member.address) });
  }
  return nodes;
}

/**
 * Waits until exactly one node is in a state, and returns its ID.
 * @param {Demo} demo @param {"leader" | "down"} state
 */
async function waitForNode(demo, state) {
  const deadline = Date.now() + TIMEOUT_MS;
  while (Date.now() < deadline) {
    const nodes = await readNodes(demo);
    const matches = nodes.filter((node) => node.state === state);
    if (matches.length === 1) return matches[0].id;

    await sleep(20);
  }
  assert.fail(`no single node is in the state "${state}"`);
}

/**
 * Transfers the leadership, which the cluster rejects while a follower is far behind, as in a
 * new demo.
 * @param {Demo} demo
 */
async function chooseFirstLeader(demo) {
  const deadline = Date.now() + TIMEOUT_MS;
  for (;;) {
    try {
      return await demo.call("operator", "cluster:transferLeadership", { id: FIRST_LEADER });
    } catch (error) {
      if (Date.now() > deadline) throw error;
    }

    await sleep(1000);
  }
}

/** @param {Visitor} user @param {Locator} [subject] highlighted if it is on this user's page */
async function takeScreenshot({ page }, subject) {
  const png = await page.screenshot();
  if (subject?.page() !== page) return { png };

  const box = await subject.boundingBox();
  assert.ok(box && box.y >= 0 && box.y + box.height <= SCREEN.height, `${subject} is off screen`);
  return { png, highlight: box };
}

/**
 * @param {Recording} recording @param {number} seconds @param {string} caption
 * @param {Locator} [subject] the element to highlight
 */
async function capture(recording, seconds, caption, subject) {
  const nodes = await readNodes(recording.demo);
  const desk = await takeScreenshot(recording.desk, subject);
  const ward = await takeScreenshot(recording.ward, subject);
  recording.frames.push({ caption, seconds, nodes, desk, ward });
}

/** Opens a new patient's record at the desk. @param {Browser} browser @param {Demo} demo */
async function openDesk(browser, demo) {
  const details = { fullName: "Ramón Ejemplo Soto", birthDate: "1965-03-14", sex: "SEX_MALE" };
  const curp = newCurp(details.birthDate, "H");
  await registerMember(demo, details, curp);

  const token = demo.token("desk");
  const desk = await createVisitor(browser, demo.address, { viewport: SCREEN, token });
  await desk.open("/web/desk/?lang=en");
  await desk.submit(curp);
  await desk.expectText(details.fullName);
  return desk;
}

/**
 * Opens the ward of the nearest hospital that has a catheterisation laboratory.
 * @param {Browser} browser @param {Demo} demo
 */
async function openWard(browser, demo) {
  const caller = await demo.call("desk", "caller");
  const { facility } = await demo.call("desk", caller.facility);

  const bed = { area: "BED_AREA_EMERGENCY" };
  const need = { bed, capabilities: ["catheterisation"], near: facility.position };
  const { candidates } = await demo.call("desk", "places:search", { need });
  const clues = candidates[0].facility.replace("facilities/", "");

  const token = await demo.issueToken("facility:78", clues);
  const ward = await createVisitor(browser, demo.address, { viewport: SCREEN, token });
  await ward.open("/web/ward/?lang=en");
  return ward;
}

/** Returns the referral's ID. @param {Recording} recording */
async function sendHeartAttack(recording) {
  const { demo, desk, ward } = recording;
  const button = desk.page.locator(":focus");

  await desk.tabTo("Code STEMI");
  await capture(recording, 2.5, "A heart attack: the desk activates Código Infarto", button);

  await desk.submit();
  await desk.expectText("Recommended");
  await desk.tabTo("Send here");
  await capture(recording, 2.5, "cupo finds the hospital that can treat it soonest", button);

  await desk.submit();
  const id = desk.id();
  const referral = await getReferral(demo, id);
  assert.equal(referral.need.pathway, "PATHWAY_HEART_ATTACK");
  assert.equal(referral.stage, "REFERRAL_STAGE_ACCEPTED");

  await ward.expectUpdate(`Referral ${id}`);
  await desk.expectText("Not yet acknowledged");

  const nextStep = desk.page.locator("#next-step");
  await nextStep.evaluate((card) => scrollBy(0, card.getBoundingClientRect().top - 10));
  await capture(recording, 3, "One tap books the bed, and the ward is alerted");
  return id;
}

/** @param {Recording} recording */
async function killLeader(recording) {
  const { demo } = recording;
  const leader = await waitForNode(demo, "leader");
  assert.equal(leader, FIRST_LEADER);

  process.kill(demo.servers[Number(leader) - 1], "SIGKILL");
  assert.equal(await waitForNode(demo, "down"), leader, "the killed process was not the leader");
  await capture(recording, 2.5, `The leader, node ${leader}, is killed with kill -9`);

  const successor = await waitForNode(demo, "leader");
  assert.notEqual(successor, leader);
  await capture(recording, 2, `Node ${successor} takes over`);
}

/** @param {Recording} recording @param {string} id */
async function acknowledge(recording, id) {
  const { demo, desk, ward } = recording;
  const before = await getReferral(demo, id);
  assert.equal(before.acknowledgement.status, "ACKNOWLEDGEMENT_STATUS_PENDING");

  await ward.tabTo("Acknowledge", `li:has(strong:text-is("Referral ${id}"))`);
  await capture(recording, 2.5, "The nurse acknowledges the patient", ward.page.locator(":focus"));

  await ward.submit();
  const after = await getReferral(demo, id);
  assert.equal(after.acknowledgement.status, "ACKNOWLEDGEMENT_STATUS_ACKNOWLEDGED");
  assert.equal(await waitForNode(demo, "down"), FIRST_LEADER);

  await desk.expectUpdate("Acknowledged by the hospital");
  const status = desk.page.locator(".tag", { hasText: "Acknowledged by the hospital" });
  await capture(recording, 4, "The desk sees the acknowledgement. Nothing was lost", status);
}

/** @param {Browser} browser @param {Demo} demo */
async function record(browser, demo) {
  await chooseFirstLeader(demo);

  const desk = await openDesk(browser, demo);
  const ward = await openWard(browser, demo);
  /** @type {Recording} */
  const recording = { demo, desk, ward, frames: [] };

  const id = await sendHeartAttack(recording);
  const booked = await getReferral(demo, id);
  assert.ok(booked.commitment, "no bed was booked");

  await killLeader(recording);
  await acknowledge(recording, id);

  const acknowledged = await getReferral(demo, id);
  assert.equal(acknowledged.commitment, booked.commitment);
  return recording.frames;
}

const { positionals } = parseArgs({ allowPositionals: true });
assert.ok(positionals.length <= 1, "usage: node tests/browser/animation.js [FILE]");
const file = positionals[0] ?? join(root, "crates/web/failover.gif");

const browser = await startBrowser();
const demo = await startQuietDemo(3000);
try {
  const frames = await record(browser, demo);
  await writeGif(browser, frames, file);
} finally {
  await Promise.all([browser.close(), demo.stop()]);
}
