import { closeAll, findCluster } from '../etcdDiscovery';
import { adviseCommandOf } from '../watchAdvice';
import { DEFAULT_EVERY_MS, DEFAULT_METRICS_EVERY_MS, watchEtcd } from '../watchEtcd';
import { sourceInWords, unwatchedMembersInWords } from '../watchWords';
import { LabError } from '../../../shared/basics/errors';
import { command, type Operands } from '../../../terminal/commandLine/command';
import {
  choice,
  describeDefault,
  grouped,
  milliseconds,
  withDefault,
  type Values,
} from '../../../terminal/commandLine/flag';
import { ETCDCTL_FLAGS, etcdTargetOf } from './etcdctl';
import { json } from '../../../terminal/flags/output';
import { watchEventInWords, watchedAsText } from './printed';
import { onInterrupt } from '../../../terminal/io/interrupt';
import { note, print } from '../../../terminal/io/output';

const LONGEST_MS = 30 * 24 * 3_600_000;

const FLAGS = {
  ...grouped('Connection', {
    system: withDefault(choice(['etcd'], 'The system to watch', '<name>'), 'etcd'),
    ...ETCDCTL_FLAGS,
  }),
  ...grouped('Polling', {
    every: withDefault(milliseconds({ min: 10, max: 60_000 }, 'Polling interval, ms'), DEFAULT_EVERY_MS),
    metricsEvery: describeDefault(
      '1000, or --every if that is longer',
      milliseconds({ min: 100, max: 60_000 }, 'Polling interval where only /metrics is available, ms'),
    ),
    for: describeDefault(
      'until Ctrl+C',
      milliseconds({ min: 1, max: LONGEST_MS }, 'Watch duration, such as 10m'),
    ),
  }),
  json,
};

/** Rejects operands without echoing them, unlike the default error, because a stray word may be a password. */
const onlyFlags: Operands<null> = {
  usage: '',
  read(words) {
    if (words.length === 0) return null;
    throw new LabError(
      'bad-argument',
      'watch accepts only flags. Separate endpoints with commas, and quote values with spaces. See raft-lab help watch.',
    );
  },
};

export const watch = command({
  takes: onlyFlags,
  flags: FLAGS,
  examples: [
    'watch --endpoints http://127.0.0.1:2379 --cluster --for 10m',
    'watch --endpoints 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379 --cacert ca.crt --cert client.crt --key client.key',
  ],
  run: watchUntilInterrupted,
});

async function watchUntilInterrupted(flags: Values<typeof FLAGS>): Promise<number> {
  const cluster = await findCluster(etcdTargetOf(flags), note);
  const metricsEveryMs = flags.metricsEvery ?? Math.max(DEFAULT_METRICS_EVERY_MS, flags.every);
  const stop = new AbortController();
  const takeOff = onInterrupt(() => {
    stop.abort();
  });
  const watched = await watchEtcd(cluster, {
    everyMs: flags.every,
    metricsEveryMs,
    forMs: flags.for,
    signal: stop.signal,
    onEvent: (event) => {
      if (!flags.json) print(watchEventInWords(event));
    },
    onSource: (endpoint) => {
      note(sourceInWords(endpoint, metricsEveryMs));
    },
    onNote: note,
  }).finally(() => {
    takeOff();
    closeAll(cluster.endpoints);
  });
  if (watched.environment.members > cluster.endpoints.length) note(unwatchedMembersInWords());
  const advise = adviseCommandOf(watched);
  print(flags.json ? JSON.stringify({ ...watched, advise }, null, 2) : watchedAsText(watched, advise));
  return 0;
}
