import { describe, expect, it } from 'vitest';
import { itemsIn } from '../../../src/terminal/commandLine/flag';
import { clusterIn, experimentIn, raftLab, sweepIn } from './raftLab';

describe('a list whose commas PowerShell turned into spaces', () => {
  it.each([
    ['', 'heartbeat=20ms 50ms', ['20', '50']],
    ['', 'latency=1..3/1 10', ['1', '2', '3', '10']],
    ['', 'election-timeout=150-300 1s-2s', ['150-300', '1000-2000']],
    ['--system etcd', 'election-timeout=1s 2s', ['1000', '2000']],
    ['', 'election-timeout=150 to 300', ['150-300']],
    ['', 'heartbeat=20 ms', ['20']],
    ['', 'latency=1s 500ms,20', ['1500', '20']],
  ])('is read by %s --vary %j', (flags, axis, values) => {
    expect(sweepIn(`${flags} --vary`, axis).axes[0]?.values).toEqual(values);
  });

  it.each([
    ['latency=1s 500ms', /could be one value or 2.*quote/],
    ['heartbeat=1s 0ms', /could be one value or 2.*quote/],
    ['heartbeat=20ms fast', /fast.*quote/],
  ])('is refused by --vary %j', (axis, words) => {
    expect(() => sweepIn('--vary', axis)).toThrow(words);
  });

  it.each([
    ['--places', 'a+b+c@a:b=25,a:c=45 ms,b:c=uniform:50:52'],
    ['--places', 'New York+York@New York:York=70'],
    ['--node-timeout', 'A,B=150-200'],
    ['--node-timeout', 'A=150-200,2,3=160-300'],
    ['--down', 'B,E'],
  ])('means the same to %s as %j', (flag, list) => {
    expect(experimentIn(`--seed 1 ${flag}`, list.replaceAll(',', ' '))).toEqual(
      experimentIn(`--seed 1 ${flag}`, list),
    );
  });

  it('is not seen in the name of a site', () => {
    expect(
      clusterIn('--places', 'New York+York+b@b:York=1,New York:b=2@New York:York=3').places,
    ).toMatchObject({
      roundTrips: { 'New York': { b: { ms: 2 }, York: { ms: 3 } } },
    });
  });

  it.each(['us-east london', 'a b c@1', 'a a b@rtt.csv'])('is refused by --places %j', (sites) => {
    expect(() => clusterIn('--places', sites)).toThrow(/only one site.*quote/);
  });

  it('is one tag, and label says so', async () => {
    expect((await raftLab('label no-such-run --tags', 'lan quiet')).err).toMatch(/one tag.*quote/);
  });

  it('has the same items, and an item keeps its spaces beside a comma', () => {
    expect(itemsIn('n1 n2 n3')).toEqual(['n1', 'n2', 'n3']);
    expect(itemsIn('node 1, node 2')).toEqual(['node 1', 'node 2']);
  });
});
