// External sign-in: staff at a certified OpenID Connect provider, citizens at a mock of Llave MX. A
// server picks up both at its next start.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import Provider from "oidc-provider";
import { program } from "./demo.js";
import { visitor } from "./visitor.js";

const RESOURCE = "urn:cupo:three";
const TOKEN_SECONDS = 8;

/** @param {import("./demo.js").Demo} demo */
export async function startProviders(demo) {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const issuer = `http://127.0.0.1:${/** @type {import("node:net").AddressInfo} */ (server.address()).port}`;
  const provider = new Provider(issuer, {
    clients: [
      {
        client_id: "cupo",
        token_endpoint_auth_method: "none",
        grant_types: ["authorization_code", "refresh_token"],
        redirect_uris: [`${demo.address}/web/back/1`],
      },
    ],
    features: {
      devInteractions: { enabled: false },
      resourceIndicators: {
        useGrantedResource: () => true,
        getResourceServerInfo: () => ({
          scope: "cupo",
          audience: "three",
          accessTokenFormat: "jwt",
          accessTokenTTL: TOKEN_SECONDS,
        }),
      },
    },
    extraTokenClaims: () => ({ role: "referencias" }),
    issueRefreshToken: () => true,
  });
  let given = 0;
  let denies = true;
  provider.on("grant.success", () => given++);
  const rest = provider.callback();
  server.on("request", async (request, answer) => {
    const { pathname, searchParams } = new URL(request.url ?? "", issuer);
    if (pathname === "/llave/login") {
      const location = `${searchParams.get("redirect_url")}?code=7&state=${searchParams.get("state")}`;
      answer.writeHead(303, { location }).end();
    } else if (pathname.startsWith("/llave/")) {
      answer.end(
        JSON.stringify({ accessToken: "token", idUsuario: 1, curp: "XEXA400101HDFBBB01" }),
      );
    } else if (pathname.startsWith("/interaction/") && denies) {
      denies = false;
      await provider.interactionFinished(request, answer, {
        error: "access_denied",
        error_description: "<b>No role</b> is assigned",
      });
    } else if (pathname.startsWith("/interaction/")) {
      const grant = new provider.Grant({ accountId: "night", clientId: "cupo" });
      grant.addOIDCScope("openid");
      grant.addResourceScope(RESOURCE, "cupo");
      await provider.interactionFinished(request, answer, {
        login: { accountId: "night" },
        consent: { grantId: await grant.save() },
      });
    } else {
      rest(request, answer);
    }
  });
  configure(demo, issuer, (await demo.call("ward", "caller")).institutionCode);

  return {
    stop: () => server.close().closeAllConnections(),
    /** @param {import("playwright-core").Browser} browser @param {string} clues */
    async signIn(browser, clues) {
      const who = await visitor(browser, demo.address, { script: false });
      await who.opens("/web/citizen/credential");
      await who.chooses("Llave MX");
      await who.sees("verifica tu cuenta");
      assert.equal((await who.page.request.get("/web/citizen/code.png")).status(), 404);
      assert.equal(await who.page.title(), "Mi credencial · Salud de prueba");
      await who.opens("/web/citizen/");
      await who.sees("Agendar una cita");
      assert.doesNotMatch(
        await who.page.innerText("main"),
        /consentimientos/i,
        "it is not verified",
      );
      await who.opens("/web/back/0?code=7&state=another");
      await who.sees("no comenzó en este navegador");

      await who.opens("/web/back/1?error=forged&state=another");
      await who.sees("no comenzó en este navegador");
      await who.opens("/web/desk/");
      await who.chooses("Iniciar sesión con Hospital");
      await who.sees("access_denied: <b>No role</b> is assigned");

      await who.opens("/web/desk/");
      await who.chooses("Iniciar sesión con Hospital");
      await who.enters(clues.toLowerCase());
      for (let seconds = 0; given < 2; seconds++) {
        assert.ok(seconds < 120, "the token is renewed");
        await who.page.waitForTimeout(1000);
        await who.opens("/web/desk/");
        await who.sees("Credencial o CURP");
      }
      await who.chooses("Cerrar sesión");
      await who.opens("/web/desk/");
      await who.sees("Iniciar sesión con Hospital");
      await who.leaves();
    },
  };
}

/** @param {import("./demo.js").Demo} demo @param {string} issuer @param {string} institution */
function configure(demo, issuer, institution) {
  const file = (name = "") => join(demo.data, "logins", name);
  execFileSync(program, ["token", "keys", "new", "three", "--to", file("citizens.toml")], {
    stdio: "pipe",
  });
  writeFileSync(
    file("citizens.json"),
    execFileSync(program, ["token", "keys", "publish", file("citizens.toml")]),
  );
  const llave = [
    ...["login", "token", "person"].map((one) => `${one} = "${issuer}/llave/${one}"`),
    ...["client", "secret", "user", "password"].map((one) => `${one} = "1"`),
    `redirect = "${demo.address}/web/back/0"`,
  ];
  writeFileSync(file("llave.toml"), llave.join("\n"), { mode: 0o600 });
  appendFileSync(
    file("callers.toml"),
    `[[issuer]]
     issuer = "${issuer}"
     institution = "${institution}"
     roles = { referencias = "desk" }
     [[issuer]]
     issuer = "cupo://three/citizens"
     keys = "${file("citizens.json")}"
     [citizens]
     keys = "${file("citizens.toml")}"
     llave_mx = "${file("llave.toml")}"`,
  );
  appendFileSync(
    file("pages.toml"),
    `name = "Salud de prueba"
     [[provider]]
     name = "Hospital"
     issuer = "${issuer}"
     client = "cupo"
     scope = "openid cupo"
     resource = "${RESOURCE}"`,
  );
}
