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

  const spiky = (ms: number, spikeMs: number) => lossy(ms).map((time) => time ?? spikeMs);
  const several = (...hosts: (number | null)[][]) =>
    hosts.map((times, at) => pings(`192.0.2.${at + 1}`, times)).join('');

  it.each([
    ['spikes', spiky(2, 300), 'p99 300 ms, 0% lost'],
    ['loss', lossy(2), '10.0% lost'],
  ])('need a choice between a far host and a near one with %s', (_, near, words) => {
    expect(() => read(several(near, steady(80)))).toThrow(
      new RegExp(`FILE#${FAR}.*${FAR}: median 80.*${NEAR}: median 2.*${words}`),
    );
  });

  it.each([
    ['loses pings', lossy(2), steady(2.2), ONE_WAY_LOSS],
    ['loses pings, and is nearer by too little to matter', lossy(1), steady(3), ONE_WAY_LOSS],
    ['has spikes', spiky(2, 300), steady(2.2), 0],
    ['is farther than the spikes of the others', steady(80), spiky(2, 70), 0],
    ['is far, while the others lose a ping by chance', steady(80), [2, null, ...steady(2)], 0],
  ])('count as the one of four that %s', (_, worst, other, loss) => {
    const file = read(several(other, worst, other, other));
    expect(file).toMatchObject({ delay: read(several(worst)).delay, facts: { loss } });
    expect(file.choices?.[0]?.value).toBe(FAR);
  });

  it('are pooled in a LAN with a stray spike, a stray loss and a host that is down', () => {
    const file = read(several([...steady(0.2), 90], [...steady(0.4), null], spiky(0.9, 8), [null, null]));
    expect(file.facts).toEqual({ count: 121, loss: 1 - Math.sqrt(1 - 1 / 122) });
  });

  it('keep the episode of a nearer host', () => {
    expect(read(several(steady(2).fill(2002, 20, 22), steady(90))).episode?.pauseMs).toBe(2000);
  });

  it('need a choice if a host with only averages lost pings', () => {
    const quiet = pings(FAR, lossy(2)).replaceAll(/^64 .*\n/gm, '');
    expect(() => read(pings(NEAR, steady(2)) + quiet)).toThrow(`${FAR}: only averages, 10.0% lost`);
  });

  it('are chosen by name too', () => {
    const text = several([2], [90]).replace(`PING ${NEAR}`, 'PING near.example');
    expect(read(text, 'near.example').delay).toMatchObject({ samplesMs: [2] });
  });

  it('give one host as its own file would', () => {
    const text = pings(NEAR, lossy(2)) + pings(FAR, steady(90));
    const { delay, facts } = read(pings(NEAR, lossy(2)));
    expect(read(text, NEAR)).toMatchObject({ delay, facts });
    expect(read(text, FAR).facts).toEqual({ count: 40, loss: 0 });
    expect(() => read(text, 'other')).toThrow(`Available hosts: ${NEAR}, ${FAR}.`);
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
  ['fio', 'latency', sampleInput('advise/disk/fio-usec.txt')],
  ['fio', 'stall', sampleInput('advise/disk/fio-usec.txt')],
  ['ioping', 'stall', '4 KiB >>> . (ext4 /dev/sda1): request=2 time=417.5 us'],
  ['ioping', 'latency', '4 KiB <<< . (ext4 /dev/sda1): request=2 time=417.5 us'],
] as const)('the output of %s is refused as a %s', (tool, role, text) => {
  expect(() => readDelayFile(text, role)).toThrow(`This is ${tool} output, which measures a`);
});

it.each([
  ['one host', 'latency', pings(NEAR, [2])],
  ['no host', 'latency', 'icmp_seq=1 ttl=57 time=2 ms'],
  ['numbers', 'latency', '2\n3\n'],
  ['one column', 'latency', 'rtt_ms\n2\n3\n'],
  ['ioping', 'write', '4 KiB >>> . (ext4 /dev/sda1): request=2 time=417.5 us'],
] as const)('a file of %s is refused with a host that it lacks', (_, role, text) => {
  expect(() => readDelayFile(text, role, FAR)).toThrow(FAR);
});
