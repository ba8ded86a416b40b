// @module-tag slow
import { expect, it } from 'vitest';
import { linkDelays } from '../../../src/shared/delays/places';
import { describeAdvised } from '../../../src/shared/predict/adviceEnvironment';
import { describeExperiment } from '../../../src/shared/predict/description';
import { SYSTEMS, systemIdSchema } from '../../../src/shared/systems';
import { experimentsOf } from '../../../src/terminal/flags/sweep';
import { useSmallSamples } from '../../tools/advisor/smallSamples';
import { experimentIn, raftLab, sweepIn } from './raftLab';

const COST = 'a deaf leader blocks every write';
const PING = 'test/fixtures/predict/ping';
const FIO = 'empirical:test/fixtures/advise/disk/fio-hdd.txt';
const PAIRS = `oslo+riga+rome@oslo:riga=empirical:${PING}/oslo-riga.txt,oslo:rome=empirical:${PING}/oslo-rome.txt,riga:rome=80`;

async function printed(line) {
  useSmallSamples();
  const { out, err } = await raftLab(line);
  expect(out, err).not.toBe('');
  return out;
}

const flagsIn = (out) => /^ {2}raft-lab sweep (.*)$/m.exec(out)![1]!.replaceAll("'", '');

function withoutVaried(cluster) {
  const { nodes, electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs, nodeTimeouts, down, leader } =
    cluster;
  const { places, loss, transport, blockingWrites, persist } = cluster;
  const { candidateTimeout, timerNoise, timerQuantumMs, timerPhase } = cluster;
  return [
    { nodes, electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs, nodeTimeouts, down, leader },
    { links: linkDelays(cluster), places, loss, transport, blockingWrites, persist },
    { candidateTimeout, timerNoise, timerQuantumMs, timerPhase },
  ];
}
const sweptIn = (out) => withoutVaried(describeExperiment(experimentsOf(sweepIn(flagsIn(out)))[0]!));

it.each(['predict --trials 100', 'predict --trials 0', 'advise'])(
  '%s says what a deaf leader costs without CheckQuorum, and gives the command for the table',
  async (command) => {
    expect(await printed(`${command} --nodes 5 --latency 15 --pre-vote`)).toContain(
      `Without CheckQuorum, ${COST} for good. To see it, run:
  raft-lab sweep --engine simulation --nodes 5 --latency 15 --persist 1 --vary failure=all --vary pre-vote=off,on --vary check-quorum=off,on\n`,
    );
  },
);

it.each(['predict --check-quorum --trials 100', 'advise --check-quorum', 'advise --for etcd'])(
  '%s has CheckQuorum, and so says nothing of a deaf leader',
  async (line) => {
    expect(await printed(line)).not.toMatch(/deaf leader|raft-lab sweep/);
  },
);

it('of the other systems, only one whose leader never steps down is warned, and gets no command', async () => {
  const warned: string[] = [];
  for (const id of systemIdSchema.options) {
    const { out } = await raftLab(`predict --system ${id} --trials 0`);
    expect(out).toContain(`advise --for ${id}`);
    expect(out).not.toContain('raft-lab sweep');
    if (out.includes(`${SYSTEMS[id].name} is modelled without CheckQuorum, so ${COST}`)) warned.push(id);
  }
  expect(warned).toEqual(['rabbitmq']);
  expect(await printed('advise --for rabbitmq')).toContain(COST);
});

it.each([
  '--nodes 7 --down 2 --leader A --candidate-timeout 200-400 --node-timeout D=150-200 --persist 0',
  '--places us-east+london+india --jitter 2 --election-timeout 600-1200 --heartbeat 10% --persist lognormal:4:0.6',
  '--election-timeout 400-900 --latency 3 --persist 1',
  '--election-timeout 150-500 --persist 1',
  '--loss 1% --transport tcp --blocking-writes --timer-noise 1 --timer-quantum 10 --timer-phase own --persist 2',
  `--latency empirical:${PING}/ping-with-loss.txt --persist ${FIO}`,
  `--latency empirical:${PING}/ping-with-loss.txt --loss 0 --no-blocking-writes --persist 1`,
  `--places ${PAIRS} --jitter 1 --latency 2 --persist 1`,
])('the command describes the predicted cluster, without its load: %s', async (flags) => {
  const out = await printed(`predict --trials 0 --load 10 --lease-reads ${flags}`);
  expect(sweptIn(out)).toEqual(
    withoutVaried(describeExperiment(experimentIn(`--engine simulation ${flags}`))),
  );
  expect(flagsIn(out)).not.toMatch(/--load|empirical:\d/);
  expect(flagsIn(out)).toContain('--lease-reads');
});

it.each(['--round-trip 4 --round-trip-p99 20', `--places ${PAIRS} --persist ${FIO}`])(
  'the command describes the advised cluster: %s',
  async (flags) => {
    const line = `advise --no-check-quorum ${flags}`;
    const { environment } = JSON.parse(await printed(`${line} --json`));
    expect(sweptIn((await raftLab(line)).out)).toEqual(withoutVaried(describeAdvised({ environment })));
  },
);

it('many samples that are in no file become a delay with their median and p99', async () => {
  const samples = Array.from({ length: 101 }, (_, i) => 1 + i / 10).join('/');
  expect(flagsIn(await printed(`predict --trials 0 --latency empirical:${samples}`))).toMatch(
    /--latency lognormal:6:0\.2\d+ /,
  );
});

it.each(['predict', 'advise --no-check-quorum'])(
  '%s gives the command with the recommended timeouts if the current ones elect no leader',
  async (command) => {
    const out = await printed(`${command} --nodes 3 --latency 160`);
    const [, minMs, maxMs] = /Recommended {2}(\d+)–(\d+) ms/.exec(out)!;
    expect(flagsIn(out)).toContain(`--election-timeout ${minMs}-${maxMs} `);
  },
);
