// Creates patients, so that each task has its own.

/** @typedef {import("./demo.js").Demo} Demo */

const CONSONANTS = "BCDFGHJKLMNPQRSTVWXZ";
const CURP_ALPHABET = "0123456789ABCDEFGHIJKLMNÑOPQRSTUVWXYZ";

let curpCount = 0;

/** Returns a valid CURP that no other task uses. @param {"H" | "M"} sex male or female */
export function newCurp(birthDate = "1961-01-02", sex = "M") {
  const serial = Array.from((++curpCount).toString(20).padStart(3, "0"));
  const letters = serial.map((digit) => CONSONANTS[Number.parseInt(digit, 20)]).join("");
  const century = birthDate < "2000" ? "0" : "A";
  const code = `XEXA${birthDate.replaceAll("-", "").slice(2)}${sex}DF${letters}${century}`;
  const sum = [...code].reduce(
    (all, letter, nth) => all + CURP_ALPHABET.indexOf(letter) * (18 - nth),
    0,
  );
  return `${code}${(10 - (sum % 10)) % 10}`;
}

/** @param {Demo} demo @param {string} curp @param {string} institutionCode */
export async function affiliate(demo, curp, institutionCode) {
  const { feeds = [] } = await demo.call(
    "operator",
    "affiliationFeeds?consistency.linearizable=true",
  );
  const feed = feeds.find((/** @type {any} */ item) => item.institutionCode === institutionCode);
  await demo.call("operator", `institutions/${institutionCode}/affiliations:feed`, {
    sequence: Number(feed?.sequence ?? 0) + 1,
    lines: [{ person: { curp }, coverage: "COVERAGE_ACTIVE", fromDate: "2020-01-01" }],
  });
}

/**
 * Registers a patient whom the institution of the demo's staff covers.
 * @param {Demo} demo @param {object} [details]
 */
export async function registerMember(demo, details, curp = newCurp()) {
  const person = { curp };
  const { number } = await demo.call("ward", "people", { person });
  const { institutionCode } = await demo.call("ward", "caller");
  await affiliate(demo, curp, institutionCode);
  if (details) await demo.call("ward", "people:putDetails", { person, details });
  return { curp, number };
}

/**
 * Replaces the demo's citizen with a new one, and returns their CURP. Like the original, they have
 * a credential and a child, have given no consent, and are not covered by the staff's institution.
 * @param {Demo} demo
 */
export async function replaceCitizen(demo) {
  const { facility: homeFacility } = await demo.call("ward", "caller");
  /** @param {string} fullName @param {string} birthDate @param {"H" | "M"} letter */
  async function register(fullName, birthDate, letter) {
    const person = { curp: newCurp(birthDate, letter) };
    const { number } = await demo.call("desk", "people", { person });
    const sex = letter === "H" ? "SEX_MALE" : "SEX_FEMALE";
    const details = { fullName, birthDate, sex, phone: "5500000001", homeFacility };
    await demo.call("operator", "people:putDetails", { person, details });
    return { person, number };
  }
  const decade = Math.floor((new Date().getFullYear() - 6) / 10) * 10;
  const [parent, child] = await Promise.all([
    register("José Ejemplo López", "1988-03-14", "H"),
    register("Ximena Ejemplo Ríos", `${decade}-01-01`, "M"),
  ]);
  await Promise.all([
    demo.call("operator", "people:changeCredential", {
      person: parent.person,
      change: "CHANGE_ISSUE",
    }),
    demo.call("operator", "people:addRepresentative", {
      person: child.person,
      representative: parent.person,
      kind: "REPRESENTATION_KIND_PARENT",
    }),
    demo.setCitizen(`citizen:${1000 + curpCount}`, parent.number),
  ]);
  return parent.person.curp;
}
