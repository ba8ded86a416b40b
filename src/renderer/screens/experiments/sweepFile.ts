import { DEFAULT_SETTINGS } from '../../../shared/cluster/settings';
import { distributionSchema, formatDistribution } from '../../../shared/delays/distribution';
import { formatPlaces } from '../../../shared/delays/placesText';
import { IDEAL, type Environment } from '../../../shared/experiment/environment';
import { baseExperimentSchema, type Experiment } from '../../../shared/experiment/experiment';
import { slug } from '../../../shared/basics/slug';
import type { SweepInput } from '../../../shared/sweep/sweep';
import { same } from '../../../shared/basics/same';

const LONGEST_NAME = 80;

/** Serialises a sweep as YAML, with delays in their short text form and most default base settings omitted. */
export async function sweepFile(sweep: SweepInput): Promise<string> {
  // Load `yaml` lazily, because it is not needed at startup.
  const { stringify } = await import('yaml');
  const base = baseExperimentSchema.parse(sweep.base);
  return stringify({ ...sweep, base: { ...readable(base), seed: sweep.base.seed } }, { lineWidth: 0 });
}

/** Derives a file name from the sweep's name: `How wide must the range be?` → `how-wide-must-the-range-be.yaml`. */
export function fileNameOf({ name = 'sweep' }: SweepInput): string {
  return `${slug(name, LONGEST_NAME, 'sweep')}.yaml`;
}

/** Returns the base experiment's non-default settings, plus the engine and all cluster settings for easy reference. */
function readable(base: Experiment): object {
  const usual: Readonly<Partial<Record<string, unknown>>> = baseExperimentSchema.parse({
    kind: base.kind,
    engine: base.engine,
    // A workload is refused without clients.
    cluster: { ...DEFAULT_SETTINGS, clientLoadPerSecond: 1 },
  });
  const { cluster, environment, engine } = base;
  const others = Object.entries(base).filter(
    ([key, value]) => !NOT_OF_CELLS.has(key) && !same(value, usual[key]),
  );
  const stated = {
    ...withShortDelays(environment),
    // Without a flush, an omitted write time is the assumed one.
    ...((base.flush === false || engine === 'simulation') && {
      persist: formatDistribution(environment.persist),
    }),
  };
  return {
    ...(base.kind === 'leader-crash' ? {} : { kind: base.kind }),
    ...Object.fromEntries(others),
    engine,
    cluster: {
      ...cluster,
      latency: formatDistribution(cluster.latency),
      ...(cluster.places && { places: formatPlaces(cluster.places) }),
    },
    ...(Object.keys(stated).length > 0 && { environment: stated }),
  };
}

/**
 * Base experiment keys that are not copied to a sweep file. The sweep determines each cell's name, trial count and
 * precision; the seed is written separately, last.
 */
const NOT_OF_CELLS: ReadonlySet<string> = new Set(['name', 'trials', 'precision', 'seed']);

function withShortDelays(environment: Environment): object {
  const usual: Readonly<Partial<Record<string, unknown>>> = IDEAL;
  const given = Object.entries(environment).filter(([key, value]) => !same(value, usual[key]));
  return Object.fromEntries(
    given.map(([key, value]) => {
      const delay = distributionSchema.safeParse(value);
      return [key, delay.success ? formatDistribution(delay.data) : value];
    }),
  );
}
