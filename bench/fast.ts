import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';
import { buildBaseline, hasBaseline } from './commandCost';
import { biasOf } from './fastBias';
import { atLeast, atMost, told, type Figure } from './figure';
import { ROOT } from './lab';
import { inWords, measureCommand, perSecond, sameRate, type Measured } from './measureCommand';
import { measureInWindow } from './measureInWindow';
import { whileWatchingTheHost } from './stolen';

/** Version 0.4.0, the last whose clocks always ran at full speed. */
const UNSTRETCHED = '529a648e';
/** The last commit whose fast mode flushed by default. */
const FLUSHING = '807a6001';

/** Version 0.10.0. */
const PREVIOUS = 'd0d9ac09';

const LAN = '--latency 0.3';
const WAN = '--latency 15';
const REGIONS = '--latency 0.5 --places us-east+us-east+london+london+india';
const USUAL_MS = 30_000;
const MOST_MB = 1000;
const ROUNDS = 3;

const SLOW_FLUSH = {
  FLUSH_MS: '20',
  NODE_OPTIONS: `--import ${pathToFileURL(join(ROOT, 'test/fixtures/measure/slow-flush.mjs')).href}`,
};

/** `measure --fast` beside that of version 0.4.0, each stopped 30 s after the start of its command. */
export function fast(): Promise<Figure[]> {
  return besideRelease(UNSTRETCHED, async (released, runs) => {
    const figures: Figure[] = [];
    const timed = (root: string, flags: string, options = {}): Promise<Measured> =>
      measureCommand(root, `--fast --trials 1000000 ${flags}`, runs, { stopAfterMs: USUAL_MS, ...options });
    const tell = (what: string, measured: Measured): Measured => {
      figures.push(told(what, inWords(measured)));
      if (measured.peakMb !== null) figures.push(atMost(`${what}: memory`, measured.peakMb, MOST_MB, 'MB'));
      return measured;
    };
    const both = async (flags: string, ratio: number | null, what = flags) => {
      const theirs = await timed(released, flags);
      figures.push(told(`${what}: 0.4.0`, inWords(theirs)));
      const ours = tell(what, await timed(ROOT, flags));
      if (ratio !== null)
        figures.push(atLeast(`${what}: trials ÷ 0.4.0`, ours.trials / theirs.trials, ratio, '×'));
      return { ours, theirs };
    };

    for (const flags of [`--nodes 3 ${LAN}`, `--nodes 5 ${LAN}`]) {
      await both(flags, 2.5);
      await besideBusyCore(() => both(flags, 2.5, `${flags}, one busy core`));
    }
    const { ours, theirs } = await both(WAN, 1);
    const slow = await timed(ROOT, WAN, { env: SLOW_FLUSH });
    figures.push(
      sameRate(`${WAN}: minus 0.4.0`, ours, theirs),
      atLeast(`${WAN}: trials with a 20 ms flush ÷ without`, slow.trials / ours.trials, 0.8, '×'),
      sameRate(`${WAN}: with that flush − without`, slow, ours),
    );
    await both(REGIONS, null, 'three regions');
    const long = `${LAN} --election-timeout 5000-10000`;
    tell(`${long}, 3 minutes`, await timed(ROOT, long, { stopAfterMs: 6 * USUAL_MS }));

    const three = `--nodes 3 ${LAN}`;
    const simulated = `${three} --engine simulation --trials 200000`;
    const model = await measureCommand(ROOT, simulated, runs);
    const real = tell(
      `${three}, long run`,
      await measureCommand(ROOT, `${three} --fast --trials 20000`, runs),
    );
    return [
      ...figures,
      told(`${three}: simulated`, inWords(model)),
      ...biasOf(three, real.splitVoteRate.value, real.downtimeMs.p50, model, { points: 0.3, percent: 1 }),
    ];
  });
}

/** `measure` in turn with version 0.10.0, in fast mode and with SIGKILL. */
export function measuringSpeed(): Promise<Figure[]> {
  return besideRelease(PREVIOUS, async (released, runs) => {
    const trialsOf = async (root: string, flags: string): Promise<number> =>
      (await measureCommand(root, `--trials 1000000 ${flags}`, runs, { stopAfterMs: USUAL_MS / 2 })).trials;
    const figures: Figure[] = [];
    for (const flags of [`--fast ${WAN}`, `--fast --nodes 3 ${LAN}`, `--nodes 3 ${LAN}`]) {
      let [ours, theirs] = [0, 0];
      for (let round = 0; round < ROUNDS; round++) {
        theirs += await trialsOf(released, flags);
        ours += await trialsOf(ROOT, flags);
      }
      figures.push(
        atLeast(`${flags}: trials ÷ 0.10.0`, ours / theirs, 0.95, '×'),
        told('  in trials', `${ours} ÷ ${theirs}`),
      );
    }
    return figures;
  });
}

async function besideBusyCore<T>(work: () => Promise<T>): Promise<T> {
  const spinning = new Worker('for (;;);', { eval: true });
  return await work().finally(() => spinning.terminate());
}

/** `M`, `W` and `M` again in Chromium with the default settings, beside commit 807a6001. */
export function fastWindow(): Promise<Figure[]> {
  return besideRelease(FLUSHING, async (released, runs) => {
    const theirs = await measureInWindow(released, join(runs, 'released'));
    const ours = await measureInWindow(ROOT, join(runs, 'current'));
    return [
      ...(['first', 'second'] as const).flatMap((which) => {
        const { trials, seconds, clean } = ours[which];
        return [
          told(
            `${which} M`,
            `${trials} trials in ${seconds.toFixed(1)} s, against ${perSecond(theirs[which]).toFixed(1)}/s`,
          ),
          atLeast(
            `${which} M: trials per second ÷ commit ${FLUSHING}`,
            perSecond(ours[which]) / perSecond(theirs[which]),
            2.3,
            '×',
          ),
          atLeast(`${which} M: clean`, (100 * clean) / trials, 97, '%'),
        ];
      }),
      told('W', `${ours.curveSeconds.toFixed(1)} s against ${theirs.curveSeconds.toFixed(1)} s`),
      atMost(`W: time ÷ commit ${FLUSHING}`, ours.curveSeconds / theirs.curveSeconds, 0.5, '×'),
    ];
  });
}

async function besideRelease(
  commit: string,
  measure: (released: string, runs: string) => Promise<Figure[]>,
): Promise<Figure[]> {
  if (!(await hasBaseline(commit))) return [told('fast', `not run: no Git history with ${commit} here`)];
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
  try {
    const released = await buildBaseline(folder, commit);
    const { result, figures } = await whileWatchingTheHost('fast mode', () =>
      measure(released, join(folder, 'runs')),
    );
    return [...result, ...figures];
  } finally {
    await rm(folder, { recursive: true });
  }
}
