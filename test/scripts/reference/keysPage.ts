import { ASSUMED_WRITE } from '../../../src/shared/experiment/chargedWrites';
import { z } from 'zod';
import { distributionSchema, formatDistribution } from '../../../src/shared/delays/distribution';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { SETTING_IDS, SETTINGS } from '../../../src/shared/settings/settings';
import { sweepSchema } from '../../../src/shared/sweep/sweep';
import { EXPERIMENT_FLAGS } from '../../../src/terminal/flags/experiment';
import { code, literal, page, table } from './markdown';

const DELAY = '[delay](experiment-files.md#delays)';
/** Defaults that the schema leaves to the reader of the file. */
const DEFAULTS = {
  'environment.persist': `${code(String(ASSUMED_WRITE.ms))} if simulated or charged, otherwise ${code('0')}`,
  seed: literal(EXPERIMENT_FLAGS.seed.defaultInWords!),
  'cluster.heartbeatMs': 'half the lowest minimum timeout',
  name: 'the kind, or `sweep`',
  outageMs: 'depends on the kind',
  observeMs: 'depends on the kind',
};
/** Keys that neither a setting nor a flag describes. */
const MEANINGS = {
  flush:
    'Whether fast mode really flushes with durability `fsync`. Defaults to true if the file gives a durability, and otherwise each write is charged its write time.',
  assumesWrite:
    'Written by Raft Lab: true if `environment.persist` is the assumed write time, and false if it is a stated 0.',
  stretch:
    'How many times [slower the clocks run](measuring.md#slowed-clocks) in fast mode. By default (`auto`), Raft Lab chooses.',
  'cluster.electionTimeoutMinMs': 'Minimum election timeout. `electionTimeout: 150-300` sets both bounds.',
  'cluster.electionTimeoutMaxMs': 'Maximum election timeout.',
  'cluster.places.sites': 'The site of each node, starting with A. A list shorter than the cluster repeats.',
  'cluster.places.roundTrips':
    'Round-trip times between [sites](experiment-files.md#sites), as a mapping from one site to the others.',
  'environment.clockDriftPpm': 'Maximum drift of each server’s clock, fast or slow, in parts per million.',
  'environment.lossBursts.meanGapMs': 'Mean time from the end of one burst to the start of the next.',
  'environment.lossBursts.meanLengthMs': 'Mean duration of a burst.',
  'environment.lossBursts.loss': 'Fraction of packets lost during a burst.',
  'conditions.candidateTimeout.minMs': 'Minimum election timeout of a candidate.',
  'conditions.candidateTimeout.maxMs': 'Maximum election timeout of a candidate.',
  'conditions.leader': 'The leader at the start of each trial. Without this key, the leader is elected.',
  precision:
    'Ends the run [at a precision](measuring.md#stopping-at-a-precision), with `trials` as the maximum.',
  halfWidth: 'Half-width of the split-vote rate’s confidence interval.',
  halfWidthMs: 'Half-width of the confidence interval of `downtime`.',
  downtime: 'The quantile of downtime that must be precise.',
  minTrials: 'Trials before the precision is first checked.',
  maxTrials: 'Trials after which a cell ends at any precision.',
  'conditions.slowDisks': 'Nodes whose durable writes take longer.',
  'conditions.links': 'Directed links with their own delay, loss or duplication, or that are cut.',
  'conditions.down': 'Nodes that stay down.',
  'conditions.timeline': 'See [fault schedules](experiment-files.md#fault-schedules).',
  base: 'What all cells share, with the keys of an experiment.',
  axes: 'Each has a `parameter` from the table below and its [`values`](sweeps.md#values).',
  'stop.trials':
    'Trials per cell. The other keys of `stop` [stop at a precision](measuring.md#stopping-at-a-precision) instead.',
  heartbeat:
    'Whether the heartbeat keeps its share of the minimum timeout in each cell, or its milliseconds.',
  pingLosses:
    'A record of each ping file’s samples and [loss](inputs.md#lost-pings), if the cells differ in loss. A loss above 0 in `base`, a `loss` axis or `--loss` takes precedence.',
  cellStretches:
    'A record of each cell’s [slowing factor](measuring.md#slowed-clocks) in a stored sweep. A new sweep chooses its own factors.',
};

const jsonSchemaOf = (schema) =>
  z.toJSONSchema(schema, {
    io: 'input',
    unrepresentable: 'any',
    override: ({ zodSchema, jsonSchema }) => {
      if (zodSchema === distributionSchema) jsonSchema.title = DELAY;
    },
  });

const choicesOf = (schema) => {
  const options = schema.title === DELAY ? undefined : (schema.anyOf ?? schema.oneOf);
  if (Array.isArray(schema.type)) return schema.type.map((type) => ({ ...schema, type }));
  return options === undefined ? [schema] : options.flatMap(choicesOf);
};

function typeOf(schema): string {
  const types = choicesOf(schema).map((one) => {
    if (one.title === DELAY) return DELAY;
    if (one.enum ?? one.const) return (one.enum ?? [one.const]).map(code).join(', ');
    if (one.type === 'array') {
      const [item, ...others] = choicesOf(one.items ?? {});
      const keys = others.length === 0 && item.properties && Object.keys(item.properties).join(', ');
      return keys ? `list of ${code(`{ ${keys} }`)}` : `list${item.type ? ` of ${item.type}s` : ''}`;
    }
    const least = one.minimum ?? one.exclusiveMinimum;
    if (least === undefined) return one.type === 'null' ? code('null') : (one.type ?? 'mapping');
    const from = one.minimum === undefined ? `above ${least}` : `from ${least}`;
    return `${one.type} ${from}${one.maximum < Number.MAX_SAFE_INTEGER ? ` to ${one.maximum}` : ''}`;
  });
  return [...new Set(types)].join(' or ');
}

function meaningOf(path: string): string {
  const setting = SETTING_IDS.map((id) => SETTINGS[id]).findLast((one) => one.path === path);
  const flag = Object.hasOwn(EXPERIMENT_FLAGS, path) ? `${EXPERIMENT_FLAGS[path].about}.` : '';
  return MEANINGS[path] ?? MEANINGS[path.split('.').at(-1)!] ?? literal(setting?.about ?? flag);
}

/** One row per key; the keys of a mapping follow it with their path. */
function rowsOf(schema, defaults, prefix = '') {
  const properties = Object.assign({}, ...choicesOf(schema).map((one) => one.properties));
  return Object.entries<{ default?: unknown }>(properties).flatMap(([key, child]) => {
    const path = prefix + key;
    const value = defaults?.[key] ?? child.default;
    const isMapping = path !== 'base' && choicesOf(child).some((one) => one.properties);
    const inner = isMapping ? rowsOf(child, value, `${path}.`) : [];
    if (isMapping && meaningOf(path) === '') return inner;
    const isDelay = choicesOf(child).some(({ title }) => title === DELAY);
    const text =
      isDelay && value
        ? formatDistribution(value)
        : typeof value === 'string'
          ? value
          : JSON.stringify(value);
    const usual = DEFAULTS[path] ?? (value == null || isMapping ? '' : code(text));
    return [[code(path), typeOf(child), usual, meaningOf(path)], ...inner];
  });
}

/** docs/keys.md, from the schemas and the table of settings. */
export function keysPage(): string {
  const head = ['Key', 'Type', 'Default', 'Meaning'];
  return page([
    '# File keys',
    'This page is generated from the schemas. `cluster.nodes` stands for the key `nodes` under `cluster`. Times are in milliseconds, and numbers can also be [written with units](inputs.md#numbers). With `system`, the cluster has [that system’s defaults](systems.md).',
    '## Experiment files',
    table(head, rowsOf(jsonSchemaOf(experimentSchema), experimentSchema.parse({}))),
    '## Sweep files',
    table(head, rowsOf(jsonSchemaOf(sweepSchema), {})),
    '## Sweep parameters',
    table(
      ['Parameter', 'Accepts', 'Example values'],
      SETTING_IDS.map((id) => [code(id), literal(SETTINGS[id].allowed), code(SETTINGS[id].example)]),
    ),
  ]);
}
