// Starts a secure one-node cluster on this machine, from the files that `cupo setup` writes.

import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { request } from "node:https";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { binary } from "./demo.js";

/** @typedef {Awaited<ReturnType<typeof startPilot>>} Pilot */

/** @param {number} port @returns {Promise<boolean>} */
const isFree = (port) =>
  new Promise((resolve) => {
    const server = createServer().on("error", () => resolve(false));
    server.listen(port, "127.0.0.1", () => server.close(() => resolve(true)));
  });

/** @param {number} port @returns {Promise<boolean>} */
const isListening = (port) =>
  new Promise((resolve) => {
    const socket = connect(port, "127.0.0.1", () => socket.end(() => resolve(true)));
    socket.on("error", () => resolve(false));
  });

let nextPort = 18_401;

/** Returns a free port whose peer and metrics ports are free too. */
async function freePort() {
  for (;;) {
    const port = nextPort++;
    const free = await Promise.all([port, port + 100, port + 200].map(isFree));
    if (free.every(Boolean)) return port;
  }
}

/** @param {import("node:test").TestContext} context stops the cluster when it ends */
export async function startPilot(context) {
  const cwd = mkdtempSync(join(tmpdir(), "cupo-pilot-"));
  /** @param {string} name */
  const file = (name) => join(cwd, "pilot/operator", name);
  /** @param {string} program @param {string[]} flags */
  const run = async (program, ...flags) =>
    (await promisify(execFile)(program, flags, { cwd })).stdout.trim();
  const port = await freePort();
  const machine = `127.0.0.1:${port}`;
  const documents = join(cwd, "documents");
  mkdirSync(documents);
  await run(binary, "setup", "pilot", "--machine", machine, "--documents-to", documents);
  // At the default cost, a debug build on a busy machine times out while it hashes a password.
  // The file's last section is `[accounts]`.
  appendFileSync(join(cwd, "pilot/node-1/callers.toml"), "password_iterations = 10000\n");

  const node = spawn(binary, ["server", "run", "--config", "node.toml"], {
    cwd: join(cwd, "pilot/node-1"),
    env: { ...process.env, CUPO_NODE_LOG: "warn" },
    stdio: ["ignore", "ignore", "inherit"],
  });
  const exited = once(node, "exit");
  process.on("exit", () => node.kill());
  context.after(async () => {
    node.kill();
    await exited;
    rmSync(cwd, { recursive: true, force: true });
  });
  for (const until = Date.now() + 60_000; !(await isListening(port)); await sleep(100))
    assert.ok(node.exitCode === null && Date.now() < until, "the node did not start");
  // A node listens before it responds, which can take seconds on a busy machine.
  for (const until = Date.now() + 60_000; ; await sleep(500)) {
    try {
      await run("sh", "-c", '. pilot/operator/env && "$0" cluster init', binary);
      break;
    } catch (error) {
      if (!String(error).includes("UNREACHABLE") || Date.now() >= until) throw error;
    }
  }

  const address = `https://${machine}`;
  const [ca, cert, key] = ["authority.pem", "operator-1.pem", "operator-1.key"].map((name) =>
    readFileSync(file(`certificates/${name}`)),
  );
  return {
    address,
    /** Issues a token. @param {string} login @param {string[]} flags */
    issue: (login, ...flags) =>
      run(binary, "token", "issue", "--keys", file("issuer.toml"), "--for", login, ...flags),
    /** Calls the JSON API as the operator. @param {string} path @param {object} body */
    async call(path, body, method = "POST") {
      const sent = request(`${address}/v1/${path}`, { method, ca, cert, key });
      const [response] = await once(sent.end(JSON.stringify(body)), "response");
      const answer = await text(response);
      assert.equal(response.statusCode, 200, `${path}: ${answer}`);
      return JSON.parse(answer);
    },
  };
}
