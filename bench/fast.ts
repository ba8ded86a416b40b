import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildBaseline, hasBaseline } from './commandCost';
import { atLeast, atMost, told, type Figure } from './figure';
import { ROOT } from './lab';
import { measureCommand, type Measured } from './measureCommand';

/** The last commit without fast mode. */
const RELEASED = 'b950bcd3';

const CASES = [
  { name: 'no load', flags: '--latency 15', end: '--precision 1%', ratio: 20 },
  { name: '--load 20', flags: '--latency 15 --load 20', end: '--precision 1.5%', ratio: 10 },
];

const perSecond = ({ trials, seconds }: Measured): number => trials / seconds;

/** `measure --fast` beside `measure` of the released version, each from the start of its command to its end. */
export async function fast(): Promise<Figure[]> {
  if (!(await hasBaseline(RELEASED))) return [told('fast', `not run: no Git history with ${RELEASED} here`)];
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
  const runs = join(folder, 'runs');
  const figures: Figure[] = [];
  try {
    const released = await buildBaseline(folder, RELEASED);
    for (const { name, flags, end, ratio } of CASES) {
      const theirs = await measureCommand(released, `${flags} --trials 100`, runs);
      const ours = await measureCommand(ROOT, `--fast ${flags} ${end}`, runs);
      const what = `fast, ${name}`;
      figures.push(
        atLeast(
          `${what}: trials per second ÷ commit ${RELEASED}`,
          perSecond(ours) / perSecond(theirs),
          ratio,
          '×',
        ),
        told(
          `${what}: ${end}`,
          `${ours.trials} trials in ${ours.seconds.toFixed(0)} s, ${perSecond(ours).toFixed(1)}/s against ${perSecond(theirs).toFixed(1)}/s`,
        ),
        atLeast(`${what}: clean`, (100 * ours.clean) / ours.trials, 97, '%'),
        ...(ours.peakMb === null
          ? []
          : [atMost(`${what}: memory of all processes`, ours.peakMb, 1500, 'MB')]),
      );
    }
    return figures;
  } finally {
    await rm(folder, { recursive: true });
  }
}
