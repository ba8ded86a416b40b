import { expect, it } from 'vitest';
import { FIRST_ENVIRONMENT, inputsOf, withRoundTrip } from '../../../src/renderer/state/advisor/environment';
import { ASSUMED_CONDITIONS, oneWay } from '../../../src/shared/predict/adviceInputs';

it('with nothing entered, the Advisor assumes the network and disk of advise --for, and plain Raft', () => {
  expect(inputsOf(FIRST_ENVIRONMENT).environment).toEqual({
    ...ASSUMED_CONDITIONS,
    nodes: 5,
    preVote: false,
    checkQuorum: false,
  });
});

it.each([0.4, 2, 40])('a median round trip of %f ms gets the tail that --round-trip gives it', (ms) => {
  expect(inputsOf(withRoundTrip(FIRST_ENVIRONMENT, ms)).environment.latency).toEqual(oneWay(ms));
});
