import { EtcdEndpoint, type Credentials } from '../../../lab/systems/etcdEndpoint';
import type { WatchEvent } from '../../../lab/systems/leadershipWatch';
import { etcdEnvironment, watchEtcd } from '../../../lab/systems/watchEtcd';
import { LabError, messageOf } from '../../../shared/basics/errors';
import { plainLine } from '../../../shared/basics/plainLine';
import { command, nothing } from '../commandLine/command';
import {
  choice,
  describeDefault,
  milliseconds,
  text,
  texts,
  withDefault,
  type Values,
} from '../commandLine/flag';
import { json } from '../flags/output';
import { watchEventInWords, watchedAsText, type Watched } from '../printed/watch';
import { onInterrupt } from '../terminal/interrupt';
import { note, print } from '../terminal/output';
import { readTextFile } from '../terminal/textFile';

const LONGEST_MS = 30 * 24 * 3_600_000;

const FLAGS = {
  system: withDefault(choice(['etcd'], 'Whose members are watched', '<name>'), 'etcd'),
  endpoints: texts('<urls>', 'Client URLs of all members, with commas between them'),
  every: withDefault(
    milliseconds({ min: 10, max: 60_000 }, 'How often each member is asked, ms: outages are known that well'),
    100,
  ),
  for: describeDefault(
    'until Ctrl+C',
    milliseconds({ min: 1, max: LONGEST_MS }, 'Stop after this long, such as 10m'),
  ),
  cacert: text('<file>', 'Certificate of who signed the members’, PEM'),
  cert: text('<file>', 'Your own certificate, PEM'),
  key: text('<file>', 'Its key, PEM'),
  json,
};

export const watch = command({
  takes: nothing,
  flags: FLAGS,
  examples: ['watch --system etcd --endpoints http://127.0.0.1:2379 --for 10m'],
  run: watchUntilInterrupted,
});

async function watchUntilInterrupted(flags: Values<typeof FLAGS>): Promise<number> {
  const credentials = await credentialsOf(flags);
  const endpoints = urlsIn(flags.endpoints).map((url) => new EtcdEndpoint(url, credentials));
  const names = await namesOf(endpoints);
  const stop = new AbortController();
  const takeOff = onInterrupt(() => {
    stop.abort();
  });
  const startedMs = Date.now();
  const events: (WatchEvent & { readonly at: string })[] = [];
  const stillWaitingMs = await watchEtcd({
    endpoints,
    everyMs: flags.every,
    forMs: flags.for,
    signal: stop.signal,
    onEvent: (event) => {
      const at = new Date().toISOString();
      events.push({ ...event, leader: names.get(event.leader) ?? event.leader, at });
      if (!flags.json) print(watchEventInWords(event, at, names));
    },
  }).finally(takeOff);
  const watched: Watched = {
    watchedMs: Date.now() - startedMs,
    everyMs: flags.every,
    events,
    stillWaitingMs,
    environment: await etcdEnvironment(endpoints),
  };
  if (watched.environment.members > endpoints.length) {
    note(
      'Give --endpoints of all members: where a leader is not watched itself, clients wait an election timeout longer than is seen.',
    );
  }
  print(flags.json ? JSON.stringify(watched, null, 2) : watchedAsText(watched));
  return 0;
}

/** The address of each member by its id. @throws LabError when none answers */
async function namesOf(endpoints: readonly EtcdEndpoint[]): Promise<ReadonlyMap<string, string>> {
  const names = new Map<string, string>();
  const problems: string[] = [];
  await Promise.all(
    endpoints.map(async (endpoint) => {
      try {
        names.set((await endpoint.status()).id, endpoint.url.host);
      } catch (error) {
        problems.push(`${endpoint.url.href} is not there, or is no etcd (${plainLine(messageOf(error))})`);
      }
    }),
  );
  if (names.size === 0) throw new LabError('bad-argument', `No member answers: ${problems.join('; ')}.`);
  for (const problem of problems) note(`${problem}. The others are watched.`);
  return names;
}

/** @throws LabError `bad-argument` */
function urlsIn(given: readonly string[]): URL[] {
  const urls = given.flatMap((each) => each.split(',')).filter((each) => each.trim() !== '');
  if (urls.length === 0) {
    throw new LabError(
      'bad-argument',
      'watch needs --endpoints with the members’ client URLs, such as http://127.0.0.1:2379.',
    );
  }
  return urls.map((each) => {
    const whole = each.includes('://') ? each.trim() : `http://${each.trim()}`;
    const url = URL.canParse(whole) ? new URL(whole) : null;
    if (url?.protocol === 'http:' || url?.protocol === 'https:') return url;
    throw new LabError(
      'bad-argument',
      `"${each}" is no URL: --endpoints takes http://HOST:PORT or https://HOST:PORT.`,
    );
  });
}

async function credentialsOf({ cacert, cert, key }: Values<typeof FLAGS>): Promise<Credentials> {
  return {
    ...(cacert !== undefined && { ca: await readTextFile(cacert) }),
    ...(cert !== undefined && { cert: await readTextFile(cert) }),
    ...(key !== undefined && { key: await readTextFile(key) }),
  };
}
