// Guards the ward's buttons against double taps.

/** The time at which rows last shifted. */
let shiftedAt = Date.now();
addEventListener("shift", () => {
  shiftedAt = Date.now();
});

// The second tap of a double tap would hit the row that has just replaced the first one.
addEventListener("click", (event) => {
  const { target, detail } = event;
  const isButton = target instanceof HTMLElement && target.matches("main button");
  if (detail && isButton && Date.now() - shiftedAt < 700) event.preventDefault();
});
