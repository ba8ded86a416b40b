import * as fc from 'fast-check';
import { experimentSchema, type Experiment } from '../../../src/shared/experiment/experiment';
import { SETTING_IDS, SETTINGS } from '../../../src/shared/settings/settings';
import { usualSettings } from '../../../src/shared/systems/measured';
import { expandValues } from '../../../src/shared/sweep/values';

type Change = (experiment: Experiment) => unknown;

const setting = (id, values: readonly string[]): fc.Arbitrary<Change> =>
  fc.constantFrom(...values).map((value) => (experiment) => SETTINGS[id].apply(value, experiment));
const conditions =
  (own): Change =>
  (experiment) => ({ ...experiment, conditions: { ...experiment.conditions, ...own } });
const slow = (node, ms) => ({ node, delay: { kind: 'fixed', ms } });
const pause = (atMs) => ({ atMs, action: { type: 'pause', node: 1 } });

/** Values whose words lie within one another's. */
const usualChanges = fc.tuple(
  setting('nodes', ['3', '5', '13', '15']),
  setting('electionTimeout', ['150-300', '150-3000', '1150-3000', '300-600', '50-300']),
  setting('preVote', ['on', 'off']),
  setting('checkQuorum', ['on', 'off']),
  setting('latency', ['5', '15', '0.5', 'uniform:5:15', 'lognormal:5:0.5', '5.001']),
  setting('persist', ['0', '0', '5', '15', 'lognormal:5:0.5']),
);

const rareChange = fc.oneof(
  {
    weight: 3,
    arbitrary: fc.oneof(
      ...SETTING_IDS.map((id) => setting(id, expandValues(SETTINGS[id].example, SETTINGS[id].accepts))),
    ),
  },
  fc.constantFrom<Change>(
    ({ cluster: { nodes } }) => ({ system: 'etcd', cluster: { ...usualSettings('etcd'), nodes } }),
    (experiment) => ({ ...experiment, engine: 'simulation' }),
    (experiment) => ({ ...experiment, fast: true }),
    (experiment) => SETTINGS.failure.apply('leader-crash', experiment),
    ...['a+b+c@70', 'a+a+b@70', 'a+b+c@a:b=80@a:c=95@b:c=17'].map(
      (places): Change =>
        (experiment) =>
          SETTINGS.places.apply(places, SETTINGS.nodes.apply('3', experiment)),
    ),
    ...[[slow(1, 5)], [slow(2, 5)], [slow(1, 5), slow(2, 5)]].map((slowDisks) => conditions({ slowDisks })),
    ...[[2], [3], [2, 3]].map((down) => conditions({ down })),
    ...[[pause(500)], [pause(600)]].map((timeline) => conditions({ timeline })),
    conditions({ links: [{ from: 1, to: 2, cut: true }] }),
    conditions({ links: [{ from: 2, to: 1, cut: true }] }),
  ),
);

/** Applies the changes that leave the experiment valid. */
function changed(changes: readonly Change[]): Experiment {
  return changes.reduce((experiment, change) => {
    try {
      return experimentSchema.parse(change(experiment));
    } catch {
      return experiment;
    }
  }, experimentSchema.parse({}));
}

/** The experiment and labels of a run, drawn so that many runs have labels which are easily mistaken for one another. */
export const variedRun = fc.record({
  experiment: fc
    .tuple(usualChanges, fc.array(rareChange, { maxLength: 3 }), fc.constantFrom(1, 3, 5, 13, 150))
    .map(([usual, rare, seed]) => ({ ...changed([...usual, ...rare]), seed })),
  name: fc.option(
    fc.constantFrom('Narrow', 'Narrow 2', 'Ann’s plan', 'Größe (alt)', '基准', 'try 1', 'try 10'),
    {
      nil: undefined,
      freq: 2,
    },
  ),
  tags: fc.subarray(['lan', 'vlan', 'lan-2', 'slow disk', 'c', 'c++', 'todo', 'todo?', '🔥'], {
    maxLength: 2,
  }),
  note: fc.constantFrom('', '', 'Repeat with 3 nodes and PreVote on the lan.'),
  pinned: fc.boolean(),
});
