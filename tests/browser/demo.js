// Starts a demo with three real servers, and a Chromium browser.

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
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
  return {
    address,
    data,
    /** The page that shows the messages to patients. */
    phone: output.match(/Phone (\S+)/)?.[1] ?? assert.fail(output),
    token,
    /** Issues a token to a staff member. @param {string} login @param {string} clues */
    issueToken(login, clues) {
      const keys = join(data, "logins/token-keys.toml");
      const flags = ["token", "issue", "--keys", keys, "--for", login, "--facility", clues];
      return execFileSync(binary, flags, { encoding: "utf8" }).trim();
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

export function startBrowser() {
  const findChromium = () =>
    execFileSync("sh", ["-c", "command -v chromium-headless-shell || command -v chromium"], {
      encoding: "utf8",
    }).trim();
  return chromium.launch({
    executablePath: process.env.CHROMIUM ?? findChromium(),
    args: ["--disable-gpu"],
    // Start Chromium without libfaketime (see tests/dates.sh), which makes it busy-loop. It needs
    // no fake clock, because pages take their time from the server.
    env: { ...process.env, LD_PRELOAD: "" },
  });
}
