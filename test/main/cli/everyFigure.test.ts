// @module-tag slow
import { describe, expect, it } from 'vitest';
import { COMMANDS } from '../../../src/main/cli/commands';
import { typedName } from '../../../src/terminal/commandLine/words';
import { folderForSuite } from '../../folders';
import { raftLab } from './raftLab';

const folder = folderForSuite();

/** Per flag, a value and any other flags without which that value cannot matter. */
const TRIED = {
  arrivals: ['poisson', '--load 50'],
  candidateTimeout: ['30-60'],
  checkQuorum: ['', '--loss 20%'],
  clients: ['2'],
  crash: ['pause'],
  down: ['1'],
  durability: ['os'],
  electionTimeout: ['200-400'],
  failure: ['leader-deaf'],
  goalP99: ['500'],
  heartbeat: ['20'],
  jitter: ['5'],
  transport: ['tcp', '--loss 5%'],
  blockingWrites: ['', '--persist 10'],
  keySkew: ['0.5', '--load 50'],
  kind: ['cold-start'],
  latency: ['9'],
  leader: ['C'],
  leaseReads: ['', '--loss 20%'],
  load: ['50'],
  loss: ['5%'],
  maxHeartbeats: ['10'],
  maxSplit: ['1%'],
  maxSpuriousPerDay: ['5'],
  nodes: ['7'],
  nodeTimeout: ['B=160-170'],
  observe: ['900'],
  outage: ['900'],
  persist: ['3'],
  places: ['us-east+london+tokyo'],
  preVote: [''],
  reads: ['50%', '--load 50'],
  roundTrip: ['9'],
  roundTripP99: ['9'],
  seed: ['99'],
  stall: ['900'],
  stallsPerDay: ['1000', '--stall 900'],
  system: ['etcd'],
  timerNoise: ['2'],
  timerPhase: ['own', '--timer-quantum 10'],
  timerQuantum: ['10'],
  trialCap: ['400'],
  valueSize: ['200', '--load 50'],
  writeRate: ['50', '--check-quorum --persist lognormal:15:1'],
};
/** The flags that choose how to run or report, and describe no cluster. */
const NO_INPUTS =
  'binary concurrency engine failIf fast json name out precision stretch strict target trials'.split(' ');

describe.each([
  // Ranges per node spare each prediction its recommendation.
  ['predict', '--nodes 5 --places a+a+b+b+c@30 --node-timeout E=200-300'],
  ['measure', `--nodes 5 --places a+a+b+b+c@30 --engine simulation --concurrency 1 --out ${folder}`],
])('%s', (command, mode) => {
  async function said(flags) {
    const replaced = flags.split(' ', 1)[0];
    const base = `${mode} --latency 1`.replace(new RegExp(`${replaced} \\S+`), (own) =>
      replaced ? '' : own,
    );
    const { code, out, err } = await raftLab(`${command} --json --trials 200 ${base} ${flags}`);
    if (code === 2) return { err, figures: 'refused' };
    const { simulated, spurious, ...summary } = JSON.parse(out);
    const { downtimeMs, splitVoteRate } = simulated ?? summary;
    const perDay = spurious?.perDay ?? summary.calculatedSpuriousPerDay;
    return { err, figures: JSON.stringify([downtimeMs, splitVoteRate, perDay]) };
  }

  it('lets every input change a figure, refuses it, or says that it has no effect', async () => {
    const { flags } = await COMMANDS[command].load();
    const silent = [];
    for (const key of Object.keys(flags).filter((one) => !NO_INPUTS.includes(one))) {
      const [value, needed = ''] = TRIED[key];
      const [without, { err, figures }] = [
        await said(needed),
        await said(`${typedName(key)} ${value} ${needed}`),
      ];
      expect(without.figures, key).not.toBe('refused');
      if (figures === without.figures && !err.includes(`${typedName(key)} has no effect`)) silent.push(key);
    }
    expect(silent).toEqual([]);
  });
});
