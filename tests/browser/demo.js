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
export const program = resolve(process.env.CUPO ?? join(root, "target/debug/cupo"));

/** @typedef {Awaited<ReturnType<typeof startDemo>>} Demo */

/** @param {{facilities?: number, rate?: number}} size */
export async function startDemo({ facilities = 600, rate = 1 } = {}) {
  const data = mkdtempSync(join(tmpdir(), "cupo-pages-"));
  const flags = `--lang en demo --facilities ${facilities} --rate ${rate} --for 1800s`.split(" ");
  const child = spawn(program, [...flags, "--data", data], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  const ended = once(child, "exit");
  const end = () => child.kill() && child.kill("SIGCONT");
  process.on("exit", end);
  let said = "";
  await new Promise((ready, failed) => {
    ended.then(() => failed(new Error(`the demo ended: ${said}`)));
    createInterface(child.stdout).on("line", (line) => {
      said += `${line}\n`;
      if (line.includes("kill -9")) ready(null);
    });
  });
  const address = said.match(/Open (\S+)\//)?.[1] ?? assert.fail(said);
  /** @param {string} role */
  const token = (role) => readFileSync(join(data, `logins/${role}.token`), "utf8");
  return {
    address,
    data,
    token,
    /** The PIDs of the initial server processes. */
    servers: (said.match(/PID +# (.*)/)?.[1] ?? "").split(" ").map(Number),
    /** Calls by JSON. @param {string} role @param {string} path @param {object} [body] */
    async call(role, path, body) {
      const answer = await fetch(`${address}/v1/${path}`, {
        method: body ? "POST" : "GET",
        headers: { authorization: `Bearer ${token(role)}` },
        body: body && JSON.stringify(body),
      });
      const text = await answer.text();
      assert.ok(answer.ok, `${path}: ${text}`);
      return JSON.parse(text);
    },
    /**
     * Pauses the demo's simulated wards and desks, and its restarting of servers. The servers keep
     * running.
     */
    pause: () => child.kill("SIGSTOP"),
    resume: () => child.kill("SIGCONT"),
    async stop() {
      end();
      await ended;
      rmSync(data, { recursive: true, force: true });
    },
  };
}

export function startBrowser() {
  const found = () =>
    execFileSync("sh", ["-c", "command -v chromium-headless-shell || command -v chromium"], {
      encoding: "utf8",
    }).trim();
  return chromium.launch({
    executablePath: process.env.CHROMIUM ?? found(),
    args: ["--disable-gpu"],
    // Chromium spins under the libfaketime of tests/dates.sh. Pages take their time from the server.
    env: { ...process.env, LD_PRELOAD: "" },
  });
}
