// Chimes when a live update adds a key to `data-cases`, and repeats an alarm while the page has
// `data-alarm`. A board, which has the banner `#silent`, also stays awake.

/** How often the alarm repeats: several times within a red patient's usual minute. */
const ALARM_INTERVAL_MS = 15_000;
/** How long a browser that allows sound may take to start it. */
const START_MS = 1000;

const audio = new AudioContext();
const banner = document.getElementById("silent");
let isStarting = true;

const soundButton = () => document.getElementById("sound");
const isAudible = () => audio.state === "running" && !localStorage.getItem("muted");
const hasAlarm = () => document.querySelector("[data-alarm]") !== null;
const currentCases = () =>
  document.querySelector("[data-cases]")?.getAttribute("data-cases")?.match(/\S+/g) ?? [];

function chime() {
  if (!isAudible()) return;
  const notes = hasAlarm() ? [988, 988, 740, 988, 988, 740] : [660, 880, 660, 880];
  for (const [nth, frequency] of notes.entries()) {
    const start = audio.currentTime + nth * 0.25;
    const [tone, volume] = [new OscillatorNode(audio, { frequency }), new GainNode(audio)];
    volume.gain.setValueAtTime(0.4, start).exponentialRampToValueAtTime(0.001, start + 0.4);
    tone.connect(volume).connect(audio.destination);
    tone.start(start);
    tone.stop(start + 0.4);
  }
}

// Browsers play nothing until the user has interacted with the site, so the button offers to turn
// the sound on whenever it could not be heard.
function updateLabel() {
  if (banner) banner.hidden = isStarting || isAudible();
  const button = soundButton();
  if (!button) return;
  button.textContent = (isAudible() ? button.dataset.mute : button.dataset.enable) ?? "";
  button.classList.toggle("muted", !isAudible());
}

addEventListener("click", async ({ target }) => {
  const button = soundButton();
  if (target === button) localStorage.setItem("muted", isAudible() ? "yes" : "");
  await audio.resume();
  updateLabel();
  if (target === button) chime();
});
// A desk's clerk may never use the mouse. On the button, a key press is handled as its click.
addEventListener("keydown", ({ target }) => target === soundButton() || audio.resume());
audio.onstatechange = updateLabel;
for (const event of ["storage", "refresh"]) addEventListener(event, updateLabel);
updateLabel();
setTimeout(() => {
  isStarting = false;
  updateLabel();
}, START_MS);

let known = new Set(currentCases());
addEventListener("refresh", () => {
  if (currentCases().some((key) => !known.has(key))) chime();
  known = new Set(currentCases());
});
setInterval(() => {
  if (hasAlarm()) chime();
}, ALARM_INTERVAL_MS);

/** A browser releases the lock whenever the tab is hidden, and may refuse it to save power. */
function keepScreenOn() {
  if (!document.hidden) navigator.wakeLock?.request("screen").catch(() => {});
}

if (banner) {
  keepScreenOn();
  document.addEventListener("visibilitychange", keepScreenOn);
  // Chromium does not freeze a hidden tab that holds a lock.
  navigator.locks?.request("board", { mode: "shared" }, () => new Promise(() => {}));
}
