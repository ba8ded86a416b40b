import { describe, expect, it } from 'vitest';
import { parseEither, parseExperiment } from '../../../src/shared/sweep/experimentFile';
import { LabError } from '../../../src/shared/basics/errors';
import { IDEAL } from '../../../src/shared/experiment/environment';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';

describe('an experiment file', () => {
  it('may omit settings that have their defaults', () => {
    const seed = expect.any(Number) as number;
    expect(parseExperiment('{}', 'a.yaml')).toEqual({ ...experimentSchema.parse({}), seed });
    expect(parseExperiment('name: usual', 'a.yaml')).toEqual({
      ...experimentSchema.parse({ name: 'usual' }),
      seed,
    });
    expect(parseExperiment('trials: 20', 'a.yaml').trials).toBe(20);
  });

  it('is refused if empty, since it was probably not saved', () => {
    for (const text of ['', '\n', '# nothing yet\n', '---\n']) {
      expect(() => parseExperiment(text, 'a.yaml')).toThrow(/^a\.yaml is empty: .* or \{\} for none\.$/);
    }
  });

  it('takes delays in their short form and half the minimum timeout as heartbeat', () => {
    const { cluster } = parseExperiment(
      'cluster:\n  electionTimeoutMinMs: 100\n  electionTimeoutMaxMs: 200\n  latency: uniform:30:40\n',
      'a.yaml',
    );
    expect(cluster).toEqual({
      ...DEFAULT_SETTINGS,
      electionTimeoutMinMs: 100,
      electionTimeoutMaxMs: 200,
      heartbeatMs: 50,
      latency: { kind: 'uniform', minMs: 30, maxMs: 40 },
    });
  });

  it('takes the delays of single disks and links in their short form, too', () => {
    const { conditions } = parseExperiment(
      'conditions:\n  slowDisks: [{ node: 3, delay: 40 }]\n  links: [{ from: 2, to: 3, delay: uniform:30:40 }]\n',
      'a.yaml',
    );
    expect(conditions).toMatchObject({
      slowDisks: [{ node: 3, delay: { kind: 'fixed', ms: 40 } }],
      links: [{ from: 2, to: 3, cut: false, delay: { kind: 'uniform', minMs: 30, maxMs: 40 } }],
    });
  });

  it('may describe a simulation and its environment', () => {
    const { engine, environment } = parseExperiment(
      'engine: simulation\nenvironment:\n  persist: exponential:5\n  extraEntries: [3, 3, 2, 1, 0]\n',
      'a.yaml',
    );
    expect(engine).toBe('simulation');
    expect(environment).toEqual({
      ...IDEAL,
      persist: { kind: 'exponential', meanMs: 5 },
      extraEntries: [3, 3, 2, 1, 0],
    });
  });

  it('may be JSON: the experiment.json of a run repeats it', () => {
    const experiment = experimentSchema.parse({ name: 'again', trials: 7, seed: 9 });
    expect(parseExperiment(JSON.stringify(experiment, null, 2), 'experiment.json')).toEqual(experiment);
  });

  it.each<[string, string, string]>([
    ['trials: 0', 'a.yaml:1:9: trials', 'range'],
    ['name: x\ntrials: many', 'a.yaml:2:9: trials', 'type'],
    ['name: x\n\ntrails: 5', 'a.yaml:3:1: ', 'unknown key'],
    ['cluster:\n  nodes: 5\n  nodez: 3', 'a.yaml:3:3: cluster', 'unknown key inside'],
    [
      'cluster:\n  electionTimeoutMinMs: 300\n  electionTimeoutMaxMs: 150',
      'a.yaml:3:25: cluster.electionTimeoutMaxMs: the minimum election timeout must not exceed',
      'reversed range',
    ],
    ['cluster:\n  nodes: 3\n  latency: gamma:1', 'a.yaml:3:12: cluster.latency', 'distribution'],
    [
      'engine: simulation\nenvironment:\n  persist: soon',
      'a.yaml:3:12: environment.persist',
      'delay of a simulation',
    ],
    [
      'trials: 5\nenvironment:\n  timerNoise: 5',
      'a.yaml:3:3: environment: base latency, processing delay, timer noise',
      'real nodes with',
    ],
    ['cluster: five', 'a.yaml:1:10: cluster', 'no mapping'],
    ['- 1\n- 2', 'a.yaml:1:1: ', 'a list'],
    ['trials: 5\n  seed: 3: 4', 'a.yaml:', 'no YAML'],
    ['{"trials": 5,\n "seed": }', 'a.yaml:', 'no JSON'],
    ['trials: 5\ntrials: 6', 'a.yaml:2:1: ', 'a key twice'],
  ])('names the line and column of what is wrong: %j', (text, start) => {
    expect(() => parseExperiment(text, 'a.yaml')).toThrow(LabError);
    expect(() => parseExperiment(text, 'a.yaml')).toThrow(start);
  });

  it.each([parseExperiment, parseEither])('refuses undefined and endless aliases: %o', (parse) => {
    expect(() => parse('trials: *many', 'a.yaml')).toThrow(LabError);
    expect(() => parse('trials: *many', 'a.yaml')).toThrow('a.yaml: an alias such as *name');
    const levels = ['a', 'b', 'c', 'd', 'e'].map(
      (name, i, all) =>
        `${name}: &${name} [${Array(9)
          .fill(i === 0 ? '1' : `*${all[i - 1]}`)
          .join(', ')}]`,
    );
    expect(() => parse(levels.join('\n'), 'a.yaml')).toThrow(LabError);
  });

  it('takes numbers with their units, ranges and switches as people write them', () => {
    const text = [
      'cluster:',
      '  electionTimeout: 100–200',
      '  latency: 15ms',
      '  loss: 5%',
      '  preVote: yes',
      'conditions:',
      '  candidateTimeout: 50-60',
      'trialCapMs: 20s',
    ].join('\n');
    expect(parseExperiment(text, 'a.yaml')).toMatchObject({
      cluster: {
        electionTimeoutMinMs: 100,
        electionTimeoutMaxMs: 200,
        heartbeatMs: 50,
        latency: { kind: 'fixed', ms: 15 },
        loss: 0.05,
        preVote: true,
      },
      conditions: { candidateTimeout: { minMs: 50, maxMs: 60 } },
      trialCapMs: 20_000,
    });
    const sweep =
      'base: {cluster: {latency: 15ms}}\naxes: [{parameter: loss, values: 0%..10%/5}]\nstop: {halfWidth: 1%}';
    expect(parseEither(sweep, 'a.yaml')).toMatchObject({ sweep: { stop: { halfWidth: 0.01 } } });
  });

  it('accepts quoted numbers, and the whitespace and line endings of other programs', () => {
    expect(parseExperiment('trials: "20"\rseed:\u00A03', 'a.yaml')).toMatchObject({ trials: 20, seed: 3 });
  });

  it.each(['1.10', '007', '1e3', 'true', '"x"'])('keeps a name as it was typed: %s', (name) => {
    expect(parseExperiment(`name: ${name}`, 'a.yaml').name).toBe(name.replaceAll('"', ''));
  });

  it.each([
    [
      'cluster:\n  latency: 15 apples',
      /^a\.yaml:2:12: cluster\.latency: expected a delay: .*; got "15 apples"$/,
    ],
    ['cluster:\n  latency: [1]', /^a\.yaml:2:12: cluster\.latency: expected a delay: /],
    [
      'cluster:\n  latency: {kind: gamma}',
      /^a\.yaml:2:19: cluster\.latency\.kind: expected fixed, uniform, .* or spikes$/,
    ],
    ['cluster:\n  loss: lots', /expected a fraction from 0 to 1, or a percentage such as 5%; got "lots"$/],
    [
      'cluster:\n  heartbeatMs: fast',
      /expected a number of ms, or a time such as 150ms or 0\.15s; got "fast"$/,
    ],
    ['cluster:\n  heartbeatMs: 99s', /^a\.yaml:2:16: cluster\.heartbeatMs: at most 60000$/],
    [
      'axes: [{parameter: loss, values: [0, 1]}]\nstop: {foo: 1}',
      /^a\.yaml:2:7: stop: .*unknown field "foo"/,
    ],
    [
      'trials: 5\n---\ntrials: 6',
      /^a\.yaml:2:1: a second document begins here; .* split it into two files\.$/,
    ],
    ['trials: 5\n\tseed: 3', /^a\.yaml:2:1: the line is indented with a tab/],
    ['nodes: 3', /^a\.yaml:1:1: unknown field "nodes"; write nodes in cluster$/],
    ['cluster: {heart_beat: 5}', /unknown field "heart_beat"; write heartbeatMs$/],
    ['name: "x', /^a\.yaml:1:9: a quote, bracket, comma or colon is missing here\.$/],
  ])('gets an error in plain words that states what a field accepts: %j', (text, words) => {
    expect(() => parseEither(text, 'a.yaml')).toThrow(words);
  });

  it('assigns each node a site, and has as many nodes as listed sites', () => {
    const placesIn = (places: string) => parseExperiment(`cluster: { places: ${places} }`, 'a.yaml').cluster;
    const { nodes, places } = placesIn('us-east+us-east+london');
    expect(nodes).toBe(3);
    expect(placesIn('{ sites: [us-east, us-east, london] }').places).toEqual(places);
    expect(
      placesIn('{ sites: [us-east, us-east, london], roundTrips: { london: { us-east: 80 } } }').places,
    ).toEqual(places);
    expect(() => placesIn('{ sites: [a, b, c], roundTrips: { a: { b: far } } }')).toThrow(
      /^a\.yaml:1:\d+: cluster\.places\.roundTrips\.a\.b: expected a delay/,
    );
    expect(() => placesIn('{ sites: [a, b, c] }')).toThrow('there is no round trip between a and b');
  });

  it('gets one error line per problem', () => {
    expect(() => parseExperiment('trials: 0\nseed: -1', 'a.yaml')).toThrow(
      /^a\.yaml:1:9: trials.*\na\.yaml:2:7: seed/,
    );
  });
});
