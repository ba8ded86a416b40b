import { cpus, totalmem } from 'node:os';
import { answers } from './answers';
import { checker } from './checker';
import { chosenRanges } from './chosenRanges';
import { comparison } from './comparison';
import { curves } from './curves';
import { desktop } from './desktop';
import { diagnosis } from './diagnosis';
import { coarseTimers } from './coarseTimers';
import { exportTable } from './exportTable';
import { failureTable } from './failureTable';
import { manyRuns } from './manyRuns';
import { fast, fastWindow, measuringSpeed } from './fast';
import { fastBias } from './fastBias';
import { fastStalls } from './fastStalls';
import { fastAgainstKill } from './fastAgainstKill';
import { table, type Figure } from './figure';
import { hiddenWindow } from './hiddenWindow';
import { idle } from './idle';
import { machine } from './machine';
import { predictions } from './predictions';
import { replication } from './replication';
import { machines } from './machines';
import { runs } from './runs';
import { simulation } from './simulation';
import { stability } from './stability';
import { startup } from './startup';
import { longStorm, storm } from './storm';
import { sustainedLoad } from './sustainedLoad';
import { sweep } from './sweep';
import { trials } from './trials';
import { window } from './window';

const BENCHES: Readonly<Record<string, () => Promise<Figure[]>>> = {
  simulation,
  checker,
  diagnosis,
  runs,
  sweep,
  predictions,
  answers,
  ranges: chosenRanges,
  machines,
  startup,
  machine,
  trials,
  fast,
  'fast-window': fastWindow,
  measuring: measuringSpeed,
  desktop,
  storm,
  'long-storm': longStorm,
  curves,
  comparison,
  export: exportTable,
  failures: failureTable,
  'many-runs': manyRuns,
  'fast-bias': fastBias,
  'fast-stalls': fastStalls,
  'fast-against-kill': fastAgainstKill,
  replication,
  load: sustainedLoad,
  idle,
  hidden: hiddenWindow,
  timers: coarseTimers,
  window,
  stability,
};
/** Benchmarks that take up to half an hour, or need a display, run only when named. */
const ON_REQUEST = [
  'desktop',
  'storm',
  'long-storm',
  'curves',
  'comparison',
  'answers',
  'ranges',
  'export',
  'failures',
  'many-runs',
  'stability',
  'fast-bias',
  'fast-stalls',
  'fast-against-kill',
];

const wanted = process.argv.slice(2);
const unknown = wanted.filter((name) => !Object.hasOwn(BENCHES, name));
if (unknown.length > 0) {
  console.error(`No bench called ${unknown.join(', ')}: there are ${Object.keys(BENCHES).join(', ')}.`);
  process.exit(2);
}

const figures: Figure[] = [];
for (const [name, bench] of Object.entries(BENCHES)) {
  if (wanted.length > 0 ? !wanted.includes(name) : ON_REQUEST.includes(name)) continue;
  console.error(`${name}…`);
  figures.push(...(await bench()));
}

const processors = cpus();
const hardware = `${processors.length} × ${processors[0]?.model.trim() ?? 'unknown'}, ${Math.round(totalmem() / 2 ** 30)} GB, ${process.platform}, Node ${process.versions.node}`;
console.log(`${table(figures)}\n\n${hardware}`);
