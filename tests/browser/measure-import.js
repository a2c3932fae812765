// Prints how long the CLI takes to import the largest sheet of appointments into a demo.

import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { binary, startQuietDemo } from "./demo.js";

const CLUES = "CHIMB999979";
const ROWS = 5000;
const DOCTORS = 5;
const DAILY_SLOTS = 24;

/** Returns a new patient's row. Every tenth is off the grid. @param {number} index */
function row(index) {
  const slot = Math.floor(index / DOCTORS);
  const day = new Date(Date.now() + (2 + Math.floor(slot / DAILY_SLOTS)) * 86_400_000);
  day.setUTCHours(8, (slot % DAILY_SLOTS) * 20 + (index % 10 ? 0 : 5));
  const start = day.toISOString().slice(0, 16);
  const name = `Paciente${index} Muestra`;
  return [start, 1 + (index % DOCTORS), name, "1960-01-15", 5550000000 + index, "Control"].join();
}

const demo = await startQuietDemo(128);
try {
  const position = { latitude: 28.63, longitude: -106.08 };
  const location = { position, municipality: 8019, timeZone: "America/Chihuahua" };
  const services = [{ code: "piel", kind: { outpatient: "SPECIALTY_DERMATOLOGY" } }];
  const record = { clues: CLUES, institutionCode: "IMB", displayName: "Ejemplo", services };
  await demo.call("operator", "facilities:import", { facilities: [{ ...record, ...location }] });

  const CUPO_CLUSTER = join(demo.data, "cluster.toml");
  const env = { ...process.env, CUPO_CLUSTER, CUPO_AUTHOR: "facility:9" };
  /** @param {string[]} words */
  const cupo = (...words) =>
    execFileSync(binary, ["--lang", "en", "-o", "json", ...words], { env, maxBuffer: 1 << 24 });

  const file = join(demo.data, "sheet.csv");
  const shifts = Array.from({ length: DOCTORS }, (_, at) => `piel,L-D,8:00,16:00,20,yes,${at + 1}`);
  const headings = "service,days,from,to,minutes,on_holidays,practitioner";
  writeFileSync(file, [headings, ...shifts].join("\n"));
  cupo("schedule", "publish", CLUES, "--file", file);

  const rows = Array.from({ length: ROWS }, (_, index) => row(index));
  writeFileSync(file, ["date,doctor,name,birth date,phone,reason", ...rows].join("\n"));
  for (const step of ["preview", "import", "repeat"]) {
    console.time(step);
    cupo("booking", "import", CLUES, file, ...(step === "preview" ? ["--dry-run"] : []));
    console.timeEnd(step);
  }

  const [entry] = JSON.parse(cupo("booking", "imports", CLUES).toString());
  console.time("undo");
  cupo("booking", "undo-import", CLUES, `${entry.import}`);
  console.timeEnd("undo");
} finally {
  await demo.stop();
}
