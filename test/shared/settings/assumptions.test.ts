import { expect, it } from 'vitest';
import { summarise } from '../../../src/lab/trial/summary';
import { assumptionsInWords } from '../../../src/shared/settings/assumptions';
import { sweepAssumptions } from '../../../src/shared/sweep/baseFacts';
import { experimentIn, sweepIn } from '../../main/cli/raftLab';

it.each([
  ['--engine simulation', 'write 1 ms · PreVote off · CheckQuorum off'],
  ['--engine simulation --persist 5 --pre-vote', 'write 5 ms · PreVote on · CheckQuorum off'],
  [
    '--engine simulation --down 1 --timer-quantum 10',
    'write 1 ms · PreVote off · CheckQuorum off · timer tick 10 ms · A down',
  ],
  ['--check-quorum', 'write with fsync · PreVote off · CheckQuorum on'],
  ['--fast', 'write 1 ms · PreVote off · CheckQuorum off'],
  ['--durability os --persist 5', 'write at least 5 ms without fsync · PreVote off · CheckQuorum off'],
  ['--system etcd', 'write to the real disk · PreVote on · CheckQuorum on'],
])('a result names the write time, PreVote and CheckQuorum: %s', (line, words) => {
  expect(assumptionsInWords(experimentIn(line)).join(' · ')).toBe(words);
});

it('a result of real nodes names the write time that they measured', () => {
  const summary = { ...summarise([], null), machine: { roundTripMs: 0.2, persistMs: 2.567 } };
  expect(assumptionsInWords(experimentIn(''), [], summary)[0]).toBe('write 2.57 ms with fsync');
});

it('an imported run names no write time that its CSV lacks', () => {
  expect(assumptionsInWords(experimentIn(''), ['environment'])).toEqual(['PreVote off', 'CheckQuorum off']);
});

it.each([
  ['--engine simulation --down 1 --vary pre-vote=off,on', ['write 1 ms', 'CheckQuorum off', 'A down']],
  ['--engine simulation --vary persist=1,2', ['PreVote off', 'CheckQuorum off']],
  ['--engine simulation --vary durability=os,fsync', ['PreVote off', 'CheckQuorum off']],
  [
    '--engine simulation --persist 0 --vary durability=os,fsync',
    ['write 0 ms', 'PreVote off', 'CheckQuorum off'],
  ],
  ['--persist 5 --vary durability=os,fsync', ['PreVote off', 'CheckQuorum off', 'disk 5 ms']],
])('a sweep names only what holds in every cell: %s', (line, words) => {
  expect(sweepAssumptions(sweepIn(line))).toEqual(words);
});
