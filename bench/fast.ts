import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { buildBaseline, hasBaseline } from './commandCost';
import { atLeast, atMost, told, type Figure } from './figure';
import { ROOT } from './lab';
import { inWords, measureCommand, perSecond, sameRate } from './measureCommand';
import { measureInWindow } from './measureInWindow';
import { whileWatchingTheHost } from './stolen';

/** The last commit whose fast mode flushed by default. */
const RELEASED = '807a6001';

const CASES = [
  { flags: '--latency 15', ratio: 2 },
  { flags: '--latency 15 --load 20', ratio: 1.5 },
  { flags: '--latency 1', ratio: 1.5 },
];

const SLOW_FLUSH = {
  FLUSH_MS: '20',
  NODE_OPTIONS: `--import ${pathToFileURL(join(ROOT, 'test/fixtures/slow-flush.mjs')).href}`,
};

/** `measure --fast` beside that of the released version, each from the start of its command to its end. */
export function fast(): Promise<Figure[]> {
  return besideRelease(async (released, runs) => {
    const figures: Figure[] = [];
    for (const [at, { flags, ratio }] of CASES.entries()) {
      const command = `--fast ${flags} --trials 3000`;
      const theirs = await measureCommand(released, command, runs);
      const ours = await measureCommand(ROOT, command, runs);
      const what = `fast ${flags}`;
      figures.push(
        told(what, inWords(ours)),
        told(`${what}: commit ${RELEASED}`, inWords(theirs)),
        atLeast(`${what}: trials per second ÷ that commit`, perSecond(ours) / perSecond(theirs), ratio, '×'),
        atLeast(`${what}: clean`, (100 * ours.clean) / ours.trials, 97, '%'),
      );
      if (ours.peakMb !== null && theirs.peakMb !== null)
        figures.push(
          atMost(`${what}: memory of all processes`, ours.peakMb, Math.round(theirs.peakMb), 'MB'),
        );
      if (at > 0) continue;
      const slow = await measureCommand(ROOT, command, runs, SLOW_FLUSH);
      figures.push(
        atLeast(`${what}: speed with a 20 ms flush ÷ without`, perSecond(slow) / perSecond(ours), 0.8, '×'),
        sameRate(`${what}: with that flush − without`, slow, ours),
      );
    }
    return figures;
  });
}

/** `M`, `W` and `M` again in Chromium with the default settings, beside the released version. */
export function fastWindow(): Promise<Figure[]> {
  return besideRelease(async (released, runs) => {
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
            `${which} M: trials per second ÷ commit ${RELEASED}`,
            perSecond(ours[which]) / perSecond(theirs[which]),
            2.3,
            '×',
          ),
          atLeast(`${which} M: clean`, (100 * clean) / trials, 97, '%'),
        ];
      }),
      told('W', `${ours.curveSeconds.toFixed(1)} s against ${theirs.curveSeconds.toFixed(1)} s`),
      atMost(`W: time ÷ commit ${RELEASED}`, ours.curveSeconds / theirs.curveSeconds, 0.5, '×'),
    ];
  });
}

async function besideRelease(
  measure: (released: string, runs: string) => Promise<Figure[]>,
): Promise<Figure[]> {
  if (!(await hasBaseline(RELEASED))) return [told('fast', `not run: no Git history with ${RELEASED} here`)];
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
  try {
    const released = await buildBaseline(folder, RELEASED);
    const { result, figures } = await whileWatchingTheHost('fast mode', () =>
      measure(released, join(folder, 'runs')),
    );
    return [...result, ...figures];
  } finally {
    await rm(folder, { recursive: true });
  }
}
