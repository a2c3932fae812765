// Starts the external sign-in providers: a certified OpenID Connect provider for staff, and a mock
// of Llave MX for citizens. A server uses them only after its next start.

import assert from "node:assert/strict";
import { once } from "node:events";
import { appendFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import Provider from "oidc-provider";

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
  let tokensIssued = 0;
  let denyNext = true;
  provider.on("grant.success", () => tokensIssued++);
  const handleOidc = provider.callback();
  server.on("request", async (request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? "", issuer);
    if (pathname === "/llave/login") {
      const location = `${searchParams.get("redirect_url")}?code=7&state=${searchParams.get("state")}`;
      response.writeHead(303, { location }).end();
    } else if (pathname.startsWith("/llave/")) {
      response.end(
        JSON.stringify({ accessToken: "token", idUsuario: 1, curp: "XEXA880314HDFBBB02" }),
      );
    } else if (pathname.startsWith("/interaction/") && denyNext) {
      denyNext = false;
      await provider.interactionFinished(request, response, {
        error: "access_denied",
        error_description: "<b>No role</b> is assigned",
      });
    } else if (pathname.startsWith("/interaction/")) {
      const grant = new provider.Grant({ accountId: "night", clientId: "cupo" });
      grant.addOIDCScope("openid");
      grant.addResourceScope(RESOURCE, "cupo");
      await provider.interactionFinished(request, response, {
        login: { accountId: "night" },
        consent: { grantId: await grant.save() },
      });
    } else {
      handleOidc(request, response);
    }
  });
  configure(demo, issuer, (await demo.call("ward", "caller")).institutionCode);

  return {
    stop: () => server.close().closeAllConnections(),
    /** @param {import("./steps.js").Visitor} user @param {string} clues */
    async signIn(user, clues) {
      await user.open("/web/citizen/credential");
      await user.activate("Llave MX");
      await user.expectText("verifica tu cuenta");
      assert.equal((await user.page.request.get("/web/citizen/code.png")).status(), 404);
      assert.equal(await user.page.title(), "Mi credencial · Salud de prueba");
      await user.open("/web/citizen/");
      await user.expectText("Agendar una cita");
      await user.activate(/^Cuenta/, "nav");
      assert.doesNotMatch(
        await user.page.innerText("main"),
        /consentimientos/i,
        "the account is not verified",
      );
      await user.open("/web/back/0?code=7&state=another");
      await user.expectText("no comenzó en este navegador");

      await user.open("/web/back/1?error=forged&state=another");
      await user.expectText("no comenzó en este navegador");
      await user.open("/web/desk/");
      await user.activate("Iniciar sesión con Hospital");
      await user.expectText("access_denied: <b>No role</b> is assigned");

      await user.open("/web/desk/");
      await user.activate("Iniciar sesión con Hospital");
      await user.submit(clues.toLowerCase());
      for (let seconds = 0; tokensIssued < 2; seconds++) {
        assert.ok(seconds < 120, "the token is renewed");
        await user.page.waitForTimeout(1000);
        await user.open("/web/desk/");
        await user.expectText("Atender a un paciente");
      }
      await user.activate("Cerrar sesión");
      await user.open("/web/desk/");
      await user.expectText("Iniciar sesión con Hospital");
    },
  };
}

/** @param {import("./demo.js").Demo} demo @param {string} issuer @param {string} institution */
function configure(demo, issuer, institution) {
  const file = (name = "") => join(demo.data, "logins", name);
  const llave = [
    ...["login", "token", "person"].map((key) => `${key} = "${issuer}/llave/${key}"`),
    ...["client", "secret", "user", "password"].map((key) => `${key} = "1"`),
    `redirect = "${demo.address}/web/back/0"`,
  ];
  writeFileSync(file("llave.toml"), llave.join("\n"), { mode: 0o600 });
  appendFileSync(
    file("callers.toml"),
    // The file ends with its [citizens] section.
    `llave_mx = "${file("llave.toml")}"
     [[issuer]]
     issuer = "${issuer}"
     institution = "${institution}"
     roles = { referencias = "desk" }`,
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
