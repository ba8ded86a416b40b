import { describe, expect, it } from 'vitest';
import { readDelayFile } from '../../../src/shared/delays/delayFile';
import { sampleInput } from '../../testData';
import { lossy, ONE_WAY_LOSS, pings, steady } from './pings';

const [NEAR, FAR] = ['192.0.2.1', '192.0.2.2'];
const read = (text: string, host?: string) => readDelayFile(text, 'latency', host, true);

describe('pings to several hosts', () => {
  it.each([
    ['64 bytes from HOST: icmp_seq=1 ttl=57 time=MS ms', NEAR, FAR],
    ['[1700000000.1] 64 bytes from peer.example (HOST): icmp_seq=1 ttl=57 time=MS ms', NEAR, FAR],
    ['16 bytes from HOST, icmp_seq=1 hlim=57 time=MS ms', '2001:db8::1', '2001:db8::2'],
    ['Reply from HOST: bytes=32 time=MSms TTL=57', NEAR, FAR],
    ['12:00:01 Antwort von HOST: Bytes=32 Zeit=MSms TTL=57', NEAR, FAR],
    ['Antwort von HOST: Zeit=MSms', '2001:db8::1', '2001:db8::2'],
    ['HOST : [0], 64 bytes, MS ms (1 avg, 0% loss)', 'near', 'far'],
    ['HOST : MS.0 -', 'near', 'far'],
    ['Probing HOST - Port is open - time=MSms', 'near:80/tcp', 'far:80/tcp'],
  ])('count as the slowest in the form %s', (form, near, far) => {
    const line = (host: string, ms: string) => form.replace('HOST', host).replace('MS', ms);
    expect(read(`${line(near, '2')}\n${line(far, '90')}\n`)).toMatchObject({
      delay: { samplesMs: [90] },
      choices: [{ value: far }, { value: near }],
    });
  });

  it('keep the loss and the episode of a nearer host', () => {
    const file = read(
      pings(NEAR, [...lossy(2).slice(0, 10), ...Array(9).fill(null), ...steady(2), ...steady(2), 2]) +
        pings(FAR, steady(90)),
    );
    expect(file).toMatchObject({ delay: { samplesMs: steady(90) }, episode: { lost: 9 } });
    expect(file.facts.loss).toBeCloseTo(ONE_WAY_LOSS, 9);
  });

  it('give one host as its own file would', () => {
    const text = pings(NEAR, lossy(2)) + pings(FAR, steady(90));
    const { delay, facts } = read(pings(NEAR, lossy(2)));
    expect(read(text, NEAR)).toMatchObject({ delay, facts });
    expect(read(text, FAR).facts).toEqual({ count: 40, loss: 0 });
    expect(() => read(text, 'other')).toThrow(`Available hosts: ${FAR}, ${NEAR}.`);
  });

  it('are pooled, and say so, if the hosts are alike', () => {
    expect(read(pings(NEAR, steady(20)) + pings(FAR, steady(22))).readAs).toMatch(
      /^80 ping responses from 2 hosts; .*pooled/,
    );
  });

  it.each([pings(NEAR, steady(2)) + pings(FAR, [null, null]), `${NEAR} : 2.0 2.0\n${FAR} : - -\n`])(
    'name a host that never answered, instead of counting it as loss (%#)',
    (text) => {
      expect(read(text)).toMatchObject({
        facts: { loss: 0 },
        readAs: expect.stringContaining(`${FAR}: no response`),
      });
    },
  );

  it('are not seen in two runs to one host, or in the error of a router', () => {
    const text = `${pings(NEAR, [2])}From ${FAR} icmp_seq=2 Destination Host Unreachable\n${pings(NEAR, [90])}`;
    expect(read(text).readAs).toMatch(/^2 ping responses;/);
  });
});

it.each([
  ['ping', 'write', pings(NEAR, [2])],
  ['ping', 'stall', pings(NEAR, [2])],
  ['fio', 'latency', sampleInput('fio-usec.txt')],
  ['ioping', 'latency', '4 KiB <<< . (ext4 /dev/sda1): request=2 time=417.5 us'],
] as const)('the output of %s is refused as a %s', (tool, role, text) => {
  expect(() => readDelayFile(text, role)).toThrow(`This is ${tool} output, which measures a`);
});
