// Chimes when a live update adds a key to `data-cases`, and repeats an alarm while the page has
// `data-alarm`.

/** How often the alarm repeats: several times within a red patient's usual minute. */
const ALARM_INTERVAL_MS = 15_000;

const audio = new AudioContext();
const button = document.getElementById("sound");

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
  if (!button) return;
  button.textContent = (isAudible() ? button.dataset.mute : button.dataset.enable) ?? "";
  button.classList.toggle("muted", !isAudible());
}

addEventListener("click", async ({ target }) => {
  if (target === button) localStorage.setItem("muted", isAudible() ? "yes" : "");
  await audio.resume();
  updateLabel();
  if (target === button) chime();
});
// A desk's clerk may never use the mouse. On the button, a key press is handled as its click.
addEventListener("keydown", ({ target }) => target === button || audio.resume());
audio.onstatechange = updateLabel;
addEventListener("storage", updateLabel);
updateLabel();

let known = new Set(currentCases());
addEventListener("refresh", () => {
  if (currentCases().some((key) => !known.has(key))) chime();
  known = new Set(currentCases());
});
setInterval(() => {
  if (hasAlarm()) chime();
}, ALARM_INTERVAL_MS);
