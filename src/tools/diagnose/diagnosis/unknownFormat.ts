import { byAudience } from '../../../shared/basics/audience';
import { LabError } from '../../../shared/basics/errors';
import { plainLine } from '../../../shared/basics/plainLine';
import { isMetricsPage } from '../../../shared/delays/prometheus';
import { SYSTEMS, type SystemId } from '../../../shared/systems';
import { DIALECTS } from '../logs/lineFormats';
import type { LogFile } from '../logs/logFile';
import { MANUALS } from '../logs/recovery';

const HEAD_LENGTH = 200_000;
const DAMAGED_NAMED = 10;

/** Says how to ask the advisor: with these flags, or on its screen. */
const advise = (flags: string, inWindow: string): string =>
  byAudience({ terminal: `raft-lab advise ${flags}`, window: `open the Advisor, and ${inWindow}` });

const adviseFor = (system: SystemId): string => {
  const how = advise(`--for ${system} --elections-per-day N`, 'enter the elections that you observe');
  return `This looks like ${SYSTEMS[system].name}, whose logs are not diagnosed. To check its timeouts, ${run(how)}.`;
};

const run = (how: string): string => byAudience({ terminal: `run: ${how}`, window: how });

/** Patterns for input that is not a supported log, each with a hint on what to do instead. The first match wins. */
const pointers = (): (readonly [Pick<RegExp, 'test'>, string])[] => [
  [
    { test: isMetricsPage },
    `Metrics show no single election, but the advisor reads them: ${advise('--for SYSTEM --persist empirical:FILE', 'load the file as Disk')}.`,
  ],
  [
    /\bdockerd\b|\bswarm\b/,
    'This looks like Docker Swarm, which is not supported. Its managers elect as etcd does: look for a slow disk or an unreachable manager (docker node ls).',
  ],
  [
    /not a member of the etcd cluster/,
    `This server’s address is not the one that etcd has stored. Restore it, or ${MANUALS.k3s.recover}.`,
  ],
  [/\bkafka\.|RaftManager|QuorumState/, adviseFor('kafka')],
  [/\bcockroach|kv\/kvserver/i, adviseFor('cockroachdb')],
  [/\.rs:\d+\]|\btikv\b/i, adviseFor('tikv')],
  [/\bredpanda\b|\[shard +\d/i, adviseFor('redpanda')],
  [/\brabbit(?:mq|@)|<0\.\d+\.\d+>/i, adviseFor('rabbitmq')],
  [
    /leaderelection\.go/,
    "Lines from leaderelection.go are about a Kubernetes lease, not a Raft election: provide etcd's logs for that time.",
  ],
  [
    /icmp_seq=/,
    `The advisor reads ping output: ${advise('--for SYSTEM --latency empirical:FILE', 'load the file as Network')}.`,
  ],
  [
    /\bfio-\d/,
    `The advisor reads fio output: ${advise('--for SYSTEM --persist empirical:FILE', 'load the file as Disk')}.`,
  ],
  [
    /election.?(?:timeout|timer)|heartbeat.?interval|_multiplier/i,
    `To check a configuration without logs, ${run(advise('--for SYSTEM --present FILE', 'paste it into Current configuration'))}.`,
  ],
];

/** @param ownExports the number of further files, which Raft Lab wrote */
export function unknownFormat(files: readonly LogFile[], ownExports: number): LabError {
  const [first] = files;
  const lines = files.reduce((sum, file) => sum + file.lines, 0);
  const subject = files.length === 1 && first !== undefined ? plainLine(first.name) : 'The input';
  const damaged = files.flatMap(({ name, damage }) =>
    damage === null ? [] : [plainLine(`${name} ${damage}.`)],
  );
  const lookalike = files.find((file) => file.lookalike !== undefined)?.lookalike;
  const pointer = pointers().find(([sign]) =>
    files.some(({ text }) => sign.test(text?.slice(0, HEAD_LENGTH) ?? '')),
  );
  const sentences = [
    lines > 0
      ? `${subject} has no log in a known format.`
      : damaged.length + ownExports > 0
        ? 'No log could be read.'
        : `${subject} is empty.`,
    ...damaged.slice(0, DAMAGED_NAMED),
    damaged.length > DAMAGED_NAMED ? `In all, ${damaged.length} files could not be read.` : undefined,
    ownExports > 0 ? 'Raft Lab’s own exports are not read as logs.' : undefined,
    pointer?.[1],
    lookalike &&
      `Some lines look like those of ${lookalike.name}, but other programs write similar lines: include more of the log, with its Raft lines.`,
    `Supported logs: ${DIALECTS.map(({ name }) => name).join('; ')}.`,
  ];
  return new LabError('bad-file', sentences.filter((sentence) => sentence !== undefined).join(' '));
}
