// Starts a demo with three real servers, and a Chromium browser.

import assert from "node:assert/strict";
import { execFile, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { json } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { chromium } from "playwright-core";

export const root = resolve(import.meta.dirname, "../..");
export const binary = resolve(process.env.CUPO ?? join(root, "target/debug/cupo"));

/** @typedef {Awaited<ReturnType<typeof startDemo>>} Demo */

/** @param {{facilities?: number, rate?: number, sampleCases?: boolean}} options */
export async function startDemo({ facilities = 600, rate = 1, sampleCases = false } = {}) {
  const data = mkdtempSync(join(tmpdir(), "cupo-pages-"));
  const flags = `--lang en demo --facilities ${facilities} --rate ${rate} --for 5400s`.split(" ");
  if (!sampleCases) flags.push("--no-sample-cases");
  const child = spawn(binary, [...flags, "--data", data], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  const exited = once(child, "exit");
  const terminate = () => child.kill() && child.kill("SIGCONT");
  process.on("exit", terminate);
  let output = "";
  await new Promise((ready, failed) => {
    exited.then(() => failed(new Error(`the demo exited: ${output}`)));
    createInterface(child.stdout).on("line", (line) => {
      output += `${line}\n`;
      if (line.includes("kill -9")) ready(null);
    });
  });
  const address = output.match(/Open (\S+)\//)?.[1] ?? assert.fail(output);
  /** @param {string} role */
  const token = (role) => readFileSync(join(data, `logins/${role}.token`), "utf8");
  /** @param {string[]} subject */
  async function issue(...subject) {
    const flags = ["token", "issue", "--keys", join(data, "logins/token-keys.toml"), ...subject];
    return (await promisify(execFile)(binary, flags)).stdout.trim();
  }
  const phone = output.match(/Phone (\S+)/)?.[1] ?? assert.fail(output);
  return {
    address,
    data,
    /** The page that shows the messages to patients. */
    phone,
    /** Returns the texts of the messages to patients, newest first. */
    async messages() {
      const page = await (await fetch(phone)).text();
      const found = page.matchAll(/<p lang="[\w-]+">(.*?)<\/p>/g);
      return Array.from(found, ([, text]) => text.replace(/<.*?>/g, ""));
    },
    token,
    /** Issues a token to a staff member. @param {string} login @param {string} clues */
    issueToken: (login, clues) => issue("--for", login, "--facility", clues),
    /** Gives the citizen role to another person. @param {string} login @param {string} person */
    async setCitizen(login, person) {
      const issued = await issue("--for", login, "--person", person);
      writeFileSync(join(data, "logins/citizen.token"), issued);
    },
    /** The PIDs of the initial server processes. */
    servers: (output.match(/PID +# (.*)/)?.[1] ?? "").split(" ").map(Number),
    /** Calls the JSON API. @param {string} role @param {string} path @param {object} [body] */
    async call(role, path, body) {
      const response = await fetch(`${address}/v1/${path}`, {
        method: body ? "POST" : "GET",
        headers: { authorization: `Bearer ${token(role)}` },
        body: body && JSON.stringify(body),
      });
      const text = await response.text();
      assert.ok(response.ok, `${path}: ${text}`);
      return JSON.parse(text);
    },
    /**
     * Pauses the demo's simulated wards and desks, and its restarting of servers. The servers keep
     * running.
     */
    pause: () => child.kill("SIGSTOP"),
    resume: () => child.kill("SIGCONT"),
    async stop() {
      terminate();
      await exited;
      rmSync(data, { recursive: true, force: true });
    },
  };
}

/**
 * Waits until history and audit queries see every write so far. A query itself waits for only two
 * seconds, which is too short after many writes on a busy machine.
 * @param {Demo} demo
 */
export async function waitForIndex(demo) {
  const { revision } = await demo.call("operator", "cluster");
  const headers = { authorization: `Bearer ${demo.token("operator")}` };
  for (const until = Date.now() + 120_000; Date.now() < until; await sleep(200)) {
    const metrics = await (await fetch(`${demo.address}/metrics`, { headers })).text();
    const indexed = metrics.match(/^cupo_journal_indexed_revision\S* (\d+)/m)?.[1];
    if (Number(indexed) >= Number(revision)) return;
  }
  assert.fail(`revision ${revision} was not indexed`);
}

/**
 * Starts a demo and pauses it, so that only the tests book and report. A paused demo's phone does
 * not answer, so the servers send their messages to this process instead.
 * @returns {Promise<Demo>}
 */
export async function startQuietDemo(facilities = 600) {
  const demo = await startDemo({ facilities });
  demo.pause();
  /** The texts by message ID, because a message may be delivered twice. @type {Map<string, string>} */
  const inbox = new Map();
  const gateway = createServer(async (request, response) => {
    // A server that is killed may leave its request incomplete.
    const message = /** @type {any} */ (await json(request).catch(() => undefined));
    if (message) inbox.set(message.id, message.text);
    response.writeHead(message ? 204 : 400, { connection: "close" }).end();
  });
  await once(gateway.listen(0, "127.0.0.1").unref(), "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (gateway.address());
  const file = join(demo.data, "cluster.toml");
  const setting = `gateway = "http://127.0.0.1:${port}/"`;
  writeFileSync(file, readFileSync(file, "utf8").replace(/^gateway = .*/m, setting));
  for (const server of demo.servers) process.kill(server, "SIGHUP");
  await waitForIndex(demo);
  return { ...demo, messages: async () => Array.from(inbox.values()).reverse() };
}

/**
 * Starts a quiet demo whose hospital always has an open screen. A task's browsers end without
 * closing their pages, which would otherwise look like an outage to a later task.
 */
export async function startStaffedDemo() {
  const demo = await startQuietDemo();
  const { facility } = await demo.call("ward", "caller");
  const screen = { signal: "PRESENCE_SIGNAL_SCREEN", screen: 1 };
  const report = () => demo.call("ward", `${facility}:reportPresence`, screen);
  await report();

  const timer = setInterval(() => report().catch(console.warn), 10_000);
  function stop() {
    clearInterval(timer);
    return demo.stop();
  }
  return { ...demo, stop };
}

/** Starts Firefox, which Playwright drives over WebDriver BiDi. */
async function startFirefox() {
  // Later versions of Playwright send a command that Firefox does not have yet.
  const { firefox } = await import("playwright-for-firefox");
  const findFirefox = () =>
    execFileSync("sh", ["-c", "command -v firefox-esr || command -v firefox"], {
      encoding: "utf8",
    }).trim();
  /** @type {unknown} */
  const browser = await firefox.launch({
    channel: "moz-firefox",
    executablePath: process.env.FIREFOX ?? findFirefox(),
  });
  return /** @type {import("playwright-core").Browser} */ (browser);
}

export function startBrowser() {
  if (process.env.ENGINE === "firefox") return startFirefox();

  const findChromium = () =>
    execFileSync("sh", ["-c", "command -v chromium-headless-shell || command -v chromium"], {
      encoding: "utf8",
    }).trim();
  return chromium.launch({
    executablePath: process.env.CHROMIUM ?? findChromium(),
    // A board counts as watched only if it can sound, as it can once staff have touched it.
    args: [
      "--disable-gpu",
      "--disable-smooth-scrolling",
      "--autoplay-policy=no-user-gesture-required",
    ],
    // Start Chromium without libfaketime (see tests/dates.sh), which makes it busy-loop. It needs
    // no fake clock, because pages take their time from the server.
    env: { ...process.env, LD_PRELOAD: "" },
  });
}
