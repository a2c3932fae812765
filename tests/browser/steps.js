// Constants and steps that the tasks of several roles share.

/**
 * @typedef {Awaited<ReturnType<typeof import("./visitor.js").createVisitor>>} Visitor
 * @typedef {Record<"citizen" | "desk" | "ward" | "operator" | "auditor", Visitor>
 *   & {demo: import("./demo.js").Demo, script: boolean}} Fixture
 */

export const CURP = "xexa-400101-hdfbbb01";
export const MOTHER = "XEXA200101MDFBBB09";
export const HOUR = /^\d\d:\d\d/;
export const OWN_INSTITUTION = '.card:not(:has-text("otra institución"))';
/** Selects the last day shown, because today's last slot could pass while it is being chosen. */
export const LAST_DAY = "li:last-child";

/** @param {Visitor} user */
export async function cancelBooking(user) {
  await user.activate("Cancelar la reserva");
  await user.expectText("¿Cancelar esta reserva?", "cancel");
  await user.activate("Sí, cancelar");
  await user.expectText("Reserva cancelada");
}

/** @param {Fixture["demo"]} demo @param {string} id */
export const getBooking = async (demo, id) =>
  (await demo.call("auditor", `bookings/${id}?consistency.linearizable=true`)).commitment;
