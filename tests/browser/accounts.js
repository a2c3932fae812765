// Staff accounts: invitation, registration, sign-in, a lost phone and revocation.

import assert from "node:assert/strict";
import { createHmac } from "node:crypto";
import { PHONE } from "./visitor.js";

/** @typedef {import("./steps.js").Visitor} Visitor @typedef {import("./steps.js").Fixture} Fixture */

const PASSWORD = "tres nopales bailan";

/**
 * Returns the code that an authenticator app shows (RFC 6238), independently of the server's library.
 * @param {string} key in base 32 @param {number} steps how many codes ahead of the current one
 */
function appCode(key, steps = 0) {
  const digits = [...key].map((letter) => "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".indexOf(letter));
  const number = digits.reduce((sum, digit) => (sum << 5n) | BigInt(digit), 0n);
  const counter = Buffer.alloc(8);
  counter.writeBigUInt64BE(BigInt(Math.floor(Date.now() / 30_000) + steps));
  const bytes = Buffer.from(number.toString(16).padStart(40, "0"), "hex");
  const hash = createHmac("sha1", bytes).update(counter).digest();
  return String((hash.readUInt32BE(hash[19] & 15) & 0x7fffffff) % 1e6).padStart(6, "0");
}

/** Fills in a form and submits it. @param {Visitor} user @param {Record<string, string>} fields */
export async function fill(user, fields) {
  for (const [name, text] of Object.entries(fields)) await user.page.fill(`#${name}`, text);
  await user.submit();
}

/** @param {Visitor} user */
const shownKey = async (user) => (await user.page.innerText("#key")).replaceAll(" ", "");

/** @param {Visitor} user */
export const shownLinks = (user) => user.page.locator("main code").allInnerTexts();

/** Accepts an invitation, and returns the app's key. @param {Visitor} user @param {string} link */
export async function register(user, link, startPage = "", portal = "ward") {
  await user.open(link);
  assert.doesNotMatch(user.page.url(), /secret/);
  const key = await shownKey(user);
  await fill(user, { password: PASSWORD, again: PASSWORD, code: appCode(key) });

  const path = new URL(user.page.url()).pathname;
  const content = await user.page.innerText("main");
  assert.equal(path, `/web/${portal}/${startPage}`, `the invitation led to ${path}: ${content}`);
  return key;
}

/** @type {Record<string, (stage: Fixture) => Promise<void>>} */
export const accountTasks = {
  async "a nurse is invited, signs in, loses her phone and is revoked"({ operator, demo, visit }) {
    const nurse = await visit({ viewport: PHONE });
    const manager = await visit();
    const [boss, username, other] = ["olga", "ana", "luis"].map((name) => `${name}.muestra`);
    const clues = (await demo.call("ward", "caller")).facility.split("/")[1];

    await operator.open("/web/operator/");
    await operator.activate(/^Personal$/);
    await operator.expectText("CLUES", "accounts-facility");
    await operator.submit(clues);
    await operator.expectText("Invitar a una persona", "accounts-empty");
    if (!(await operator.page.isVisible("#name"))) await operator.expand("Invitar a una persona");
    await operator.page.check("[name=manager]");
    await fill(operator, { name: "Olga Muestra", new: "olga peña" });
    await operator.expectText(/«Usuario» debe tener/, "accounts-error");
    await fill(operator, { new: boss });
    await register(manager, (await shownLinks(operator))[0]);

    await manager.activate(/^Personal$/);
    await manager.expand("Invitar a varias personas");
    const table = `usuario\tnombre\n${username}\tAna Muestra\n${other}\tLuis <b>Muestra</b>`;
    await manager.page.fill("#table", table);
    await manager.activate("Crear las invitaciones");
    await manager.expectText("Enlace para Luis <b>Muestra</b>", "accounts-links");
    const [link] = await shownLinks(manager);

    await nurse.open(link);
    await nurse.expectText("Esta invitación es para Ana Muestra", "account-register");
    const key = await shownKey(nurse);
    await nurse.activate("English");
    await nurse.expectText("This invitation is for Ana Muestra");
    await nurse.activate("Español");
    await fill(nurse, { password: PASSWORD, again: PASSWORD, code: appCode(key, 9) });
    await nurse.expectText(/«Código» no coincide/, "account-register-error");
    assert.doesNotMatch(await nurse.page.content(), new RegExp(PASSWORD));
    assert.equal(await register(nurse, link), key, "the key survives errors and reloads");
    assert.match(await nurse.page.innerText("header"), /Ana Muestra/);
    assert.equal(await nurse.page.locator("header a[href$=accounts]").count(), 0);
    await nurse.open(link);
    await nurse.expectText("ya se usó", "account-link-used");

    await nurse.open("/web/ward/");
    await nurse.activate("Cerrar sesión");
    await nurse.open("/web/ward/");
    await nurse.expectText("¿Perdiste el teléfono", "account-sign-in");
    await fill(nurse, { username, password: PASSWORD, code: appCode(key, 9) });
    await nurse.expectText("son incorrectos", "account-sign-in-error");
    await fill(nurse, { password: PASSWORD, code: appCode(key, 1) });
    assert.match(nurse.page.url(), /\/web\/ward\/$/);

    // A live page whose session has ended goes to the sign-in page by itself, which would interrupt
    // the next `open`.
    await nurse.open("about:blank");
    await manager.activate("Volver a las cuentas");
    await manager.activate(username);
    await manager.expectText("último acceso", "accounts-list");
    await manager.activate("Emitir una invitación nueva");
    await nurse.open("/web/ward/");
    await nurse.expectText("Entrar con mi cuenta");
    assert.notEqual(await register(nurse, (await shownLinks(manager))[0]), key);

    await nurse.open("about:blank");
    await manager.activate("Volver a las cuentas");
    await manager.activate(username);
    await manager.activate("Revocar la cuenta");
    await manager.expectText("La cuenta quedó revocada", "accounts-revoked");
    await nurse.open("/web/ward/");
    await nurse.expectText("Entrar con mi cuenta");
  },
};
