// Starts a demo and a browser, and calls the demo through third-party libraries. Run by check.sh.

import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { EventEmitter, once } from "node:events";
import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import { connect } from "node:http2";
import type { AddressInfo } from "node:net";
import type { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { promisify } from "node:util";
import { generateKeyPair, generateProof } from "dpop";
import Provider from "oidc-provider";
import { chromium, type Page } from "playwright-core";
import { Webhook } from "standardwebhooks";

declare const app: typeof import("./app");
/** The manual's example, and the two functions that the page gets from this script. */
declare function watch(url: string, token: typeof nextToken, on: typeof received): Promise<void>;
declare function nextToken(): Promise<string>;
declare function received(message: object): Promise<void>;

const [program, executablePath, manual] = process.argv.slice(2);
const env = { XDG_CONFIG_HOME: process.cwd(), CUPO_LANG: "en", CUPO_CLUSTER: "demo/cluster.toml" };
const cupo = (command: string) =>
  promisify(execFile)(program, command.split(" "), { env, timeout: 120_000 });

/** Starts a server on a free port and returns its address. */
async function listen(server: Server): Promise<string> {
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Waits until a process's output matches `pattern`, and returns the match. */
function waitFor(output: Readable | null, pattern: RegExp): Promise<string> {
  assert(output);
  let buffer = "";
  return new Promise((resolve, reject) => {
    output.on("end", () => reject(new Error(`no ${pattern} in: ${buffer}`)));
    output.on("data", (chunk) => {
      buffer += chunk;
      const found = pattern.exec(buffer);
      if (found) resolve(found[0]);
    });
  });
}

async function bookByGrpcWeb(page: Page, site: string) {
  const token = readFileSync("demo/logins/citizen.token", "utf8");
  const visit = async (from: string) => {
    await page.goto(from);
    await page.addScriptTag({ path: "app.js" });
    return page.evaluate(([node, token]) => app.visit(node, token), [node, token]);
  };
  const { name, facility, ...seen } = await visit(site);
  assert.match(name, /^bookings\/\d+$/);
  assert.deepEqual(seen, { streamed: "current", rejected: "PermissionDenied", hasDetails: true });
  await assert.rejects(visit(await emptySite()), /Failed to fetch/);
  console.log(`gRPC-Web: ${name}, a stream, a rejection; unlisted origins are blocked`);
  return { name, clues: facility.replace("facilities/", "") };
}

async function streamWithAToken(page: Page, site: string) {
  const example = /```js\n(async function watch.*?)```/s.exec(readFileSync(manual, "utf8"));
  assert(example);
  const seen = new EventEmitter();
  let logins = 0;
  await page.exposeFunction("nextToken", async () => {
    const issue = `token issue --keys demo/logins/token-keys.toml --for operator:7${++logins}`;
    return (await cupo(issue)).stdout.trim();
  });
  await page.exposeFunction("received", (message: { current?: { complete: boolean } }) => {
    if (message.current?.complete) seen.emit("state");
    seen.emit(`login ${logins}`, message);
  });
  await page.goto(site);
  await page.addScriptTag({ content: example[1] });
  const signal = AbortSignal.timeout(120_000);
  const [state, resumed] = [once(seen, "state", { signal }), once(seen, "login 2", { signal })];
  const url = `${node}/v1/capacities:watch`;
  await page.evaluate((url) => void watch(url, nextToken, received), url);
  await state;
  await cupo("--author operator:1 access end operator:71");
  const [message] = await resumed;
  assert.equal(message.current, undefined, "the stream must resume, not restart");
  await page.close();
  console.log("fetch: a stream with a token, resumed with another when that login ended");
}

async function checkDpop() {
  const keys = await generateKeyPair("ES256");
  writeFileSync("app.jwk", JSON.stringify(await crypto.subtle.exportKey("jwk", keys.publicKey)));
  const issue = "token issue --keys demo/logins/token-keys.toml --for desk:77 --bound-to app.jwk";
  const token = (await cupo(issue)).stdout.trim();
  const session = connect(node);
  /** Returns the error message of a call, or an empty string if it succeeds. */
  const errorOf = async (headers: Record<string, string>) => {
    const call = session.request(headers);
    if (headers[":method"] === "POST") call.end(Buffer.alloc(5));
    const [[head], body] = await Promise.all([once(call, "response"), text(call)]);
    return head[":status"] === 200 ? decodeURIComponent(head["grpc-message"] ?? "") : body;
  };
  for (const [kind, method, path] of [
    ["json", "GET", "/v1/caller"],
    ["grpc", "POST", "/cupo.v1.AccessService/GetCaller"],
    ["grpc-web", "POST", "/cupo.v1.AccessService/GetCaller"],
  ]) {
    const call = { ":method": method, ":path": path, "content-type": `application/${kind}` };
    const dpop = await generateProof(keys, node + path, method, undefined, token);
    const proven = { ...call, authorization: `DPoP ${token}`, dpop };
    assert.equal(await errorOf(proven), "");
    assert.match(await errorOf(proven), /was already used/);
    assert.match(await errorOf({ ...call, authorization: `Bearer ${token}` }), /key-bound tokens/);
  }
  session.close();
  const dpop = await generateProof(keys, `${node}/v1/caller`, "GET", undefined, token);
  const headers = { authorization: `DPoP ${token}`, dpop };
  assert.match(await (await fetch(`${node}/v1/caller`, { headers })).text(), /"77"/);
  console.log("dpop: a proof is valid once over JSON, gRPC and gRPC-Web; a bare token never");
}

function emptySite(): Promise<string> {
  return listen(createServer((_, response) => response.end("<!doctype html>")));
}

/** A hospital's OIDC provider. All its users are ward staff. */
function provider(issuer: string, clues: string): Provider {
  return new Provider(issuer, {
    clients: [
      {
        client_id: "cupo",
        token_endpoint_auth_method: "none",
        grant_types: ["urn:ietf:params:oauth:grant-type:device_code"],
        response_types: [],
      },
    ],
    extraTokenClaims: () => ({ puesto: "camas", clues }),
    features: {
      deviceFlow: { enabled: true },
      resourceIndicators: {
        useGrantedResource: () => true,
        getResourceServerInfo: (_, resource) => ({
          scope: "",
          audience: resource.replace("urn:cupo:", ""),
          accessTokenFormat: "jwt",
        }),
      },
    },
  });
}

async function signInAtASecondIssuer(page: Page, clues: string) {
  const server = createServer();
  const issuer = await listen(server);
  server.on("request", provider(issuer, clues).callback());
  appendFileSync(
    "demo/logins/callers.toml",
    `[[issuer]]
issuer = "${issuer}"
claims = { role = "puesto", facility = "clues" }
roles = { camas = "facility" }
`,
  );
  const signIn = async (cluster: string) => {
    const login = cupo(`login --issuer ${issuer} --resource urn:cupo:${cluster}`);
    await page.context().clearCookies();
    await page.goto(await waitFor(login.child.stderr, /http:\S+user_code=\w{4}-\w{4}/));
    await page.getByRole("button", { name: "Continue" }).click();
    await page.locator("[name=login]").fill("ana");
    await page.locator("[name=password]").fill("any");
    await page.getByRole("button", { name: "Sign-in" }).click();
    await page.getByRole("button", { name: "Continue" }).click();
    await login;
  };
  await signIn("another");
  await assert.rejects(cupo("whoami"), /LOGIN_UNPROVEN/);
  await signIn("three");
  server.close().closeAllConnections();
  assert.match((await cupo("whoami")).stdout, new RegExp(clues));
  console.log("oidc-provider: a clerk is accepted even while it is down; other audiences fail");
}

async function remindByWebhook(booking: string, clues: string) {
  const secret = randomBytes(32).toString("base64");
  writeFileSync("secret", secret, { mode: 0o600 });
  const reminders: { booking: string; text_es: string }[] = [];
  const address = await listen(
    createServer(async (request, response) => {
      const body = await text(request);
      new Webhook(secret).verify(body, request.headers as Record<string, string>);
      reminders.push(JSON.parse(body));
      response.end();
    }),
  );
  const channel = `--webhook ${address} --secret secret`;
  await cupo(`remind --facility ${clues} --outbox outbox --before 720 --quiet none ${channel}`);
  const own = reminders.filter((reminder) => reminder.booking === booking);
  assert.equal(own.length, 1);
  console.log(`standardwebhooks: ${own[0].text_es}`);
}

const site = await emptySite();
const demo = spawn(program, "demo --facilities 64 --rate 1 --for 600s --data demo".split(" "), {
  env: { CUPO_LANG: "en", CUPO_NODE_ORIGINS: site },
  stdio: ["ignore", "pipe", "inherit"],
});
const ended = once(demo, "exit");
process.on("exit", () => demo.kill());
await waitFor(demo.stdout, /kill -9/);
const node = `http://${/127\.0\.0\.1:\d+/.exec(readFileSync(env.CUPO_CLUSTER, "utf8"))}`;
// The provider's pages load external fonts. Block them by host resolution, because intercepting
// requests would make the browser skip CORS preflights.
const args = ["--no-proxy-server", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"];
const browser = await chromium.launch({ executablePath, args });
try {
  const page = await browser.newPage();
  const { name, clues } = await bookByGrpcWeb(page, site);
  await streamWithAToken(await browser.newPage(), site);
  await checkDpop();
  await signInAtASecondIssuer(page, clues);
  await remindByWebhook(name, clues);
} finally {
  await browser.close();
  demo.kill();
  await ended;
}
