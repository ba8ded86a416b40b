import { expect, it } from 'vitest';
import {
  changedOnLive,
  ENVIRONMENTS,
  withChange,
  withPreset,
} from '../../../src/renderer/state/advisor/environment';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { ASSUMED_CONDITIONS, oneWay } from '../../../src/shared/predict/adviceInputs';
import { inputsOf } from '../../../src/shared/predict/statedEnvironment';

const fixed = (ms) => ({ kind: 'fixed', ms });
const file = (role, samplesMs, facts = {}) => ({
  role,
  delay: { kind: 'empirical', samplesMs },
  facts,
  readAs: '',
});
const sourcesOf = (stated) => inputsOf(stated).evidence.sources;

it('with nothing stated, the Advisor assumes the network and disk of advise --for', () => {
  expect(inputsOf({}).environment).toEqual({ ...ASSUMED_CONDITIONS, nodes: 5 });
  expect(new Set(Object.values(sourcesOf({})))).toEqual(new Set(['assumed']));
});

it('a preset replaces typed values with assumptions, and leaves a file', () => {
  const disk = file('write', [2, 9]);
  const before = withChange({ latency: fixed(4), loss: 0.1 }, { persist: disk.delay }, [disk]);
  const after = withPreset(before, ENVIRONMENTS[2]);
  expect(inputsOf(after).environment).toMatchObject({
    latency: oneWay(70, 110),
    loss: 0.001,
    persist: disk.delay,
  });
  expect(sourcesOf(after)).toMatchObject({ latency: 'assumed', loss: 'assumed', persist: 'measured' });
});

it('the rate of a file counts as measured until another is typed or the file is replaced', () => {
  const disk = file('write', [2, 9], { count: 500, spanMs: 10_000 });
  const loaded = withChange({}, { persist: disk.delay, writesPerSecond: 50 }, [disk]);
  expect(sourcesOf(loaded).writeRate).toBe('measured');
  expect(sourcesOf(withChange(loaded, { writesPerSecond: 60 })).writeRate).toBe('entered');
  const replaced = withChange(loaded, { persist: fixed(3) });
  expect([replaced.files, sourcesOf(replaced).writeRate]).toEqual([[], 'entered']);
});

it('the loss of a ping file replaces a typed one, and a later typed one takes precedence', () => {
  const pings = file('latency', [2, 9], { loss: 0.02 });
  const loaded = withChange({ loss: 0.1 }, { latency: pings.delay }, [pings]);
  expect([inputsOf(loaded).environment.loss, sourcesOf(loaded).loss]).toEqual([0.02, 'measured']);
  expect(inputsOf(withChange(loaded, { loss: 0 })).environment.loss).toBe(0);
});

it('Live’s first latency is taken only beside sites', () => {
  const places = parsePlaces('a+b+c@107');
  expect(changedOnLive(FIRST_SETTINGS)).toEqual({});
  expect(changedOnLive({ ...FIRST_SETTINGS, places })).toEqual({ places, latency: FIRST_SETTINGS.latency });
});
