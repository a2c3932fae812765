// A citizen's tasks that involve their details: their own clinic, their family and who saw them.

import assert from "node:assert/strict";
import { waitForIndex } from "./demo.js";
import { receiveCode } from "./messages.js";
import { newCurp, registerMember } from "./patients.js";
import { cancelBooking, getBooking, HOUR, LAST_DAY } from "./steps.js";

/** @typedef {import("./steps.js").Visitor} Visitor */
/** @typedef {import("./steps.js").Fixture} Fixture */

const HOME = "/web/citizen/";
const TAPS_MAX = 5;

/** @param {Fixture["demo"]} demo */
async function ownDetails(demo) {
  const { person } = await demo.call("citizen", "caller");
  const { details } = await demo.call("citizen", "people:getDetails", {
    person: { number: person },
  });
  return details ?? {};
}

/** @param {Visitor} citizen @param {Record<string, string>} values */
async function saveDetails(citizen, values) {
  for (const [name, value] of Object.entries(values)) await citizen.page.fill(`#${name}`, value);
  await citizen.activate("Guardar");
}

/** Chooses the nearest clinic on the details page, and returns its name. @param {Visitor} citizen */
async function chooseClinic(citizen) {
  await citizen.activate(/Elegir clínica|Cambiar de clínica/);
  await citizen.expectText("¿Cuál es la clínica habitual?", "citizen-clinic-near");
  await citizen.page.fill("#near", "Iztapalapa");
  await citizen.activate("Continuar");
  await citizen.expectText("Elegir esta clínica", "citizen-clinics");
  const name = await citizen.page.locator(".card h2").first().innerText();
  await citizen.activate("Elegir esta clínica");
  await citizen.expectText(`Clínica habitual ${name}`);
  return name;
}

/**
 * Books the first service of the patient's own clinic on a later day, and counts the taps.
 * @param {Visitor} citizen @param {string} start the label of the home page's link
 */
async function bookAtOwnClinic(citizen, start, within = "main") {
  await citizen.open(HOME);
  let taps = 0;
  const count = () => taps++;
  citizen.page.on("load", count);
  await citizen.activate(start, within);
  await citizen.expectText("Clínica habitual", "citizen-own-clinic");
  await citizen.activate(/./, "#specialties");
  await citizen.activate(/lugar/, LAST_DAY);
  await citizen.activate(HOUR, ".hours");
  await citizen.activate("Agendar esta cita");
  await citizen.expectText("Cita confirmada");
  citizen.page.off("load", count);
  assert.ok(taps > 0 && taps <= TAPS_MAX, `${taps} taps`);
}

/** @type {Record<string, (fixture: Fixture) => Promise<void>>} */
export const citizenDetailsTasks = {
  async "a citizen books at their own clinic in five taps"({ citizen, demo }) {
    await citizen.open(`${HOME}details`);
    await saveDetails(citizen, { full_name: "Laura Ejemplo Muestra" });
    const clinic = await chooseClinic(citizen);
    await bookAtOwnClinic(citizen, "Agendar una cita");
    const id = citizen.id();
    const { service } = await getBooking(demo, id);
    assert.ok(service.startsWith((await ownDetails(demo)).homeFacility));
    await citizen.expectText(new RegExp(`Folio${id}.*Laura Ejemplo Muestra Paciente`));
    assert.ok(await citizen.page.getByRole("link", { name: "Cómo llegar" }).count());
    const code = citizen.page.getByAltText(`Código QR del folio ${id}`);
    assert.ok(await code.evaluate((image) => /** @type {HTMLImageElement} */ (image).naturalWidth));
    await citizen.expectText(clinic, "citizen-slip");
    await citizen.open(HOME);
    await citizen.expectText("Hola, Laura", "citizen-home-named");
    assert.doesNotMatch(await citizen.page.title(), /Laura/);

    // If the citizen has not chosen a clinic, the page offers the clinic of their last booking,
    // and that booking's page can save it as their own.
    await citizen.activate("Cuenta", ".tabbar");
    await citizen.activate("Mis datos");
    await citizen.activate("Quitar");
    await citizen.open(`${HOME}book`);
    await citizen.expectText(`Clínica habitual: ${clinic}`);
    await citizen.open(`${HOME}booking?id=${id}`);
    await citizen.activate("Guardar como clínica");
    await citizen.expectText("Guardamos esta unidad");
    assert.ok(service.startsWith((await ownDetails(demo)).homeFacility));
    await cancelBooking(citizen);
  },

  async "a slip names the patient, doctor and room, also for staff"({ citizen, ward, demo }) {
    const { facility } = await demo.call("ward", "caller");
    const { fullName } = await ownDetails(demo);
    await citizen.open(`${HOME}hours?service=${facility}/services/family-medicine`);
    await citizen.activate(/lugar/, LAST_DAY);
    await citizen.activate(HOUR, ".hours");
    await citizen.expectText(/Medicina familiar Dra?\. /);
    await citizen.activate("Agendar esta cita");
    // The demo's hospital belongs to another institution, so the citizen must give consent.
    await citizen.activate("Sí, autorizo");
    const slip = new RegExp(`${fullName}.*Dra?\\. .*Consultorio \\d`);
    await citizen.expectText(slip, "citizen-doctor");
    await ward.open(`/web/ward/booking?id=${citizen.id()}`);
    await ward.expectText(slip, "ward-slip");
    await cancelBooking(citizen);
    await citizen.open(`${HOME}permissions`);
    await citizen.activate("Revocar este consentimiento");
  },

  async "a citizen changes, corrects and clears their details"({ citizen, demo }) {
    await citizen.open(HOME);
    await citizen.activate("Cuenta", ".tabbar");
    await citizen.activate("Mis datos");
    const typed = { full_name: "Ana <b>Prueba</b>", phone: "55", postcode: "68000" };
    const before = await ownDetails(demo);
    await saveDetails(citizen, typed);
    await citizen.expectText(/Celular.*Celular.*diez dígitos/, "citizen-details-error");
    assert.equal(await citizen.page.getAttribute("#phone", "aria-invalid"), "true");
    assert.equal(await citizen.page.inputValue("#full_name"), typed.full_name);
    assert.deepEqual(await ownDetails(demo), before, "a rejected form changes nothing");
    await citizen.page.selectOption("#language", "en");
    await saveDetails(citizen, { phone: "5500000142", email: "ana@example.org" });
    await citizen.expectText(/Guardamos los cambios.*se borran el/, "citizen-details");
    const { fullName, phone, language } = await ownDetails(demo);
    assert.deepEqual([fullName, phone, language], [typed.full_name, "+525500000142", "en"]);
    await saveDetails(citizen, { email: "" });
    assert.ok(!(await ownDetails(demo)).email);

    await citizen.open(`${HOME}book?for=4`);
    await citizen.expectText("¿Dónde buscamos?", "citizen-near-postcode");
    assert.ok(await citizen.page.getByRole("link", { name: /^Oaxaca/ }).count());
    await citizen.activate("Cerca del código postal 68000");
    assert.match(citizen.page.url(), /near=17\.07%2C-96\.72/);

    await citizen.open(`${HOME}details`);
    await citizen.expand("Borrar todos estos datos");
    await citizen.activate("Sí, borrarlos");
    await citizen.expectText("Borramos los datos");
    assert.ok(!(await ownDetails(demo)).fullName);
    await citizen.open(HOME);
    assert.doesNotMatch(await citizen.page.innerText("main"), /Hola/);
  },

  async "a citizen verifies their phone with a code"({ citizen, demo }) {
    await citizen.open(`${HOME}details`);
    await citizen.page.selectOption("#language", "es");
    await saveDetails(citizen, { phone: "5500000151" });
    const pattern = /^\d{6} es tu codigo para verificar/;
    const code = await receiveCode(demo, () => citizen.activate("Enviar el código"), pattern);
    await citizen.expectText("termina en 51", "citizen-phone");
    await citizen.submit(code === "000000" ? "111111" : "000000");
    await citizen.expectText("incorrecto");
    assert.ok(!(await ownDetails(demo)).phoneVerified);
    await citizen.submit(code);
    await citizen.expectText("quedó verificado");
    assert.ok((await ownDetails(demo)).phoneVerified);
  },

  async "a citizen signs in with their CURP and a code"({ demo, visit }) {
    const details = { fullName: "Rosa Ejemplo Luna", phone: "5500000152" };
    const person = { curp: (await registerMember(demo, details)).curp };
    /** @param {"ward" | "operator"} login */
    async function verifyPhone(login) {
      const oneTimeCode = await receiveCode(demo, () =>
        demo.call(login, "people:sendCode", { person, codeUse: "USE_CONFIRM_PHONE" }),
      );
      await demo.call(login, "people:confirmPhone", { person, oneTimeCode });
    }
    await verifyPhone("ward");

    const user = await visit({});
    /** @param {string} curp */
    async function requestCode(curp, page = "") {
      await user.open(HOME + page);
      await user.expectText("Tu CURP", "citizen-sign-in");
      await user.page.focus("#curp");
      await user.submit(curp);
    }
    await requestCode("XEXA");
    await user.expectText("«Tu CURP»", "citizen-sign-in-error");
    await requestCode(newCurp());
    const forStranger = await user.page.innerText("main");
    const code = await receiveCode(demo, () => requestCode(person.curp.toLowerCase()), /^\d{8} /);
    assert.equal(await user.page.innerText("main"), forStranger);
    await user.submit(code === "00000000" ? "11111111" : "00000000");
    await user.expectText("incorrecto", "citizen-sign-in-code");
    await user.submit(code);
    await user.expectText("dos personas verifiquen tu celular", "citizen-limited");

    await verifyPhone("operator");
    await user.page.context().clearCookies();
    const next = await receiveCode(demo, () => requestCode(person.curp, "details"), /^\d{8} /);
    await user.submit(next);
    assert.equal(await user.page.inputValue("#full_name"), details.fullName);
  },

  async "a parent sees their child by name, with the child's appointments"({ citizen }) {
    const row = '#family li:has-text("Tu hija o hijo")';
    await citizen.open(HOME);
    await citizen.activate(/./, row);
    await citizen.activate("Cuenta", ".tabbar");
    await citizen.activate("Sus datos");
    const name = (await citizen.page.inputValue("#full_name")) || "Diego Ejemplo Muestra";
    await saveDetails(citizen, { full_name: name });
    await chooseClinic(citizen);
    await bookAtOwnClinic(citizen, "Agendar:", row);
    await citizen.expectText(`${name} Paciente`);
    const id = citizen.id();
    await citizen.open(`${HOME}whom`);
    await citizen.expectText(name, "citizen-whom");
    await citizen.open(HOME);
    await citizen.expectText(
      new RegExp(`Mi familia.*${name}.*\\d\\d:\\d\\d`),
      "citizen-home-family",
    );
    await citizen.activate(name, row);
    await citizen.activate("Ver la cita");
    assert.equal(citizen.id(), id);
    await cancelBooking(citizen);
  },

  async "the access log names each viewer, and shows an undone cancellation"({ citizen, demo }) {
    const { person } = await demo.call("citizen", "caller");
    const search = "places:search?need.outpatient.specialty=SPECIALTY_PAEDIATRICS&days=3";
    const { place } = (await demo.call("citizen", search)).candidates[0].days[2];
    const legs = [{ candidates: [{ name: place }] }];
    const [{ name, id }] = (await demo.call("citizen", "bookings", { legs, person })).grants;
    await demo.call("operator", `${name}:cancel`, {});
    const correction = { recorded: "COMMITMENT_STATUS_CANCELLED", reason: "Por error" };
    await demo.call("operator", `${name}:correct`, correction);
    const { author, displayName } = await demo.call("operator", "caller");
    const text = displayName || "Olga Prueba Soto";
    const login = `staff/operator:${author.principal}`;
    await demo.call("operator", "displayNames:put", { name: login, displayName: { text } });
    await waitForIndex(demo);
    await citizen.open(HOME);
    await citizen.activate("Cuenta", ".tabbar");
    await citizen.expectText("Consentimientos", "citizen-account");
    await citizen.activate("Quién consultó los datos");
    const viewer = citizen.page.locator("main details", { hasText: text });
    assert.equal(await viewer.count(), 1);
    await citizen.expand("registros", `main details:has-text("${text}")`);
    assert.match(
      await viewer.innerText(),
      new RegExp(`Folio ${id}: [^.]*cancelación.*Folio ${id}: Se canceló`, "s"),
    );
    await citizen.expectText("Operador del servicio", "citizen-viewers");
    await demo.call("citizen", `${name}:cancel`, {});
  },
};
