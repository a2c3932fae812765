// Books and cancels with Medplum's client and a DPoP token, and validates the recorded resources
// with @medplum/core and fhir.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createHash, generateKeyPairSync, randomUUID, sign } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { indexStructureDefinitionBundle, MedplumClient, validateResource } from "@medplum/core";
import { readJson } from "@medplum/definitions";
import fhir from "fhir";

const { FHIR_URL, FHIR_CLINIC, FHIR_CUPO, FHIR_ISSUER_KEYS, FHIR_RESOURCES, FHIR_SAMPLE_CURP } =
  process.env;

/** Returns a `fetch` that proves possession of a token's key. A proof is valid only once. */
function fetchWithProofs() {
  const { publicKey, privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const jwk = publicKey.export({ format: "jwk" });
  writeFileSync("key.json", JSON.stringify(jwk));
  const subject = ["--for", "desk:21", "--facility", FHIR_CLINIC, "--bound-to", "key.json"];
  const token = execFileSync(FHIR_CUPO, ["token", "issue", "--keys", FHIR_ISSUER_KEYS, ...subject])
    .toString()
    .trim();
  const encode = (value) => Buffer.from(JSON.stringify(value)).toString("base64url");
  return async (url, options) => {
    const claims = {
      jti: randomUUID(),
      htm: options.method,
      htu: url.split("?")[0],
      iat: Math.floor(Date.now() / 1000),
      ath: createHash("sha256").update(token).digest("base64url"),
    };
    const signed = `${encode({ typ: "dpop+jwt", alg: "ES256", jwk })}.${encode(claims)}`;
    const key = { key: privateKey, dsaEncoding: "ieee-p1363" };
    const dpop = `${signed}.${sign("sha256", Buffer.from(signed), key).toString("base64url")}`;
    const request = { ...options, headers: { ...options.headers, authorization: `DPoP ${token}`, dpop } };
    const response = await fetch(url, request);
    assert.equal((await fetch(url, request)).status, 401, "a replayed proof is rejected");
    return response;
  };
}

async function bookAndCancel() {
  const baseUrl = FHIR_URL.replace(/fhir$/, "");
  const client = new MedplumClient({ baseUrl, fhirUrlPath: "fhir", fetch: fetchWithProofs() });
  const call = async (operation, ...parameter) => {
    const url = client.fhirUrl("Appointment", operation);
    return (await client.post(url, { resourceType: "Parameters", parameter })).entry[0].resource;
  };
  const referringTo = ({ id }) => ({
    name: "appointment-reference",
    valueReference: { reference: `Appointment/${id}` },
  });
  const identifier = { system: "urn:oid:2.16.840.1.113883.4.629", value: FHIR_SAMPLE_CURP };
  const proposed = await call(
    "$find",
    { name: "specialty", valueString: "urology" },
    { name: "patient-reference", valueReference: { identifier } },
  );
  const held = await call("$hold", referringTo(proposed));
  const booked = await call("$book", referringTo(held));
  const schedule = `${FHIR_CLINIC}-urology`;
  const last = await client.searchOne("Slot", { schedule, status: "free", _sort: "-start" });
  const ifMatch = ({ meta }) => ({ headers: { "If-Match": `W/"${meta.versionId}"` } });
  const later = { ...booked, start: last.start, end: last.end };
  await assert.rejects(client.updateResource(later, ifMatch(held)), /If-Match/);
  const moved = await client.updateResource(later, ifMatch(booked));
  assert.deepEqual(moved.slot, [{ reference: `Slot/${last.id}` }]);
  const cancelled = await client.updateResource({ ...moved, status: "cancelled" });
  const order = {
    resourceType: "ServiceRequest",
    status: "active",
    intent: "order",
    identifier: [{ system: "urn:example:orders", value: "medplum" }],
    code: booked.specialty[0],
    subject: { identifier },
    requester: { reference: `Organization/${FHIR_CLINIC}` },
  };
  const refer = () => client.createResourceIfNoneExist(order, "identifier=urn:example:orders|medplum");
  assert.equal((await refer()).id, (await refer()).id);
  const statuses = [proposed, held, booked, cancelled].map(({ status }) => status);
  assert.deepEqual(statuses, ["proposed", "pending", "booked", "cancelled"]);
  const locations = [];
  for await (const page of client.searchResourcePages("Location", { _count: 2 })) {
    locations.push(...page);
  }
  const onePage = await client.searchResources("Location", { _count: 100 });
  const ids = (resources) => Array.from(resources, ({ id }) => id);
  assert(onePage.length > 4, "the locations fill too few pages");
  assert.deepEqual(ids(locations), ids(onePage));
  console.log("ok: Medplum's client found, held, booked, moved, cancelled and referred");
}

/** Returns the recorded responses, and the resources in their bundles. */
function recordedResources() {
  const responses = readFileSync(FHIR_RESOURCES, "utf8").split("\n").map(JSON.parse);
  const entries = responses.flatMap(({ entry }) => entry ?? []).map(({ resource }) => resource);
  const resources = [...responses, ...entries];
  const types = new Set(resources.map(({ resourceType }) => resourceType));
  const statement = resources.find(({ resourceType }) => resourceType === "CapabilityStatement");
  for (const { type } of statement.rest[0].resource) {
    assert(types.has(type), `no scenario returned a ${type}`);
  }
  return resources;
}

function validate(name, resources, problemsOf) {
  assert.notDeepEqual(problemsOf({ resourceType: "Slot", status: "free" }), []);
  for (const resource of resources) {
    assert.deepEqual(problemsOf(resource), [], JSON.stringify(resource));
  }
  console.log(`ok: ${name} accepted ${resources.length} resources`);
}

await bookAndCancel();
const resources = recordedResources();
indexStructureDefinitionBundle(readJson("fhir/r4/profiles-types.json"));
indexStructureDefinitionBundle(readJson("fhir/r4/profiles-resources.json"));
validate("@medplum/core", resources, (resource) => {
  try {
    return validateResource(resource).filter(({ severity }) => severity === "error");
  } catch (error) {
    return [error.message];
  }
});
const validator = new fhir.Fhir();
validate("fhir", resources, (resource) => {
  const { messages } = validator.validate(resource, { errorOnUnexpected: true });
  return messages.filter(({ severity }) => ["error", "fatal"].includes(severity));
});
