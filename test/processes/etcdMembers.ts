import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { onTestFinished } from 'vitest';
import { etcd } from '../../src/lab/systems/etcd';
import { freePort } from '../../src/lab/systems/freePort';
import { findProgram } from '../../src/lab/systems/program';
import { SyncGate, type GateCommand } from '../../src/lab/systems/syncGate';
import { seededRandom } from '../../src/node/random';
import { NO_DELAY } from '../../src/shared/delays/distribution';
import { until } from './support';

export interface EtcdMember {
  /** Host and port for clients. */
  readonly address: string;
  /** Starts it, also after a crash, and waits until it serves clients. It ends with the test. */
  readonly start: (changed?: Record<string, unknown>) => Promise<void>;
  /** Since it last started. */
  readonly log: () => string;
  /** Needs the cluster's `gate`. */
  readonly delaySyncs: (ms: number) => void;
  readonly signal: (signal: 'SIGSTOP' | 'SIGCONT') => void;
  readonly crash: () => Promise<void>;
}

/** A cluster with one member for each set of options, which are keys of etcd's configuration file. */
export async function etcdMembers(
  folder: string,
  options: readonly Record<string, unknown>[],
  scheme = 'http',
  gate?: GateCommand,
): Promise<EtcdMember[]> {
  const { path } = await findProgram(etcd);
  const ports = new Set<number>();
  while (ports.size < 2 * options.length) ports.add(await freePort());
  const addressAt = (i: number): string => `127.0.0.1:${[...ports][i]!}`;
  const peerUrl = (i: number): string => `http://${addressAt(options.length + i)}`;
  return options.map((own, i): EtcdMember => {
    const address = addressAt(i);
    const file = join(folder, `m${i}.json`);
    const config = {
      name: `m${i}`,
      'data-dir': join(folder, `m${i}`),
      'listen-client-urls': `${scheme}://${address}`,
      'advertise-client-urls': `${scheme}://${address}`,
      'listen-peer-urls': peerUrl(i),
      'initial-advertise-peer-urls': peerUrl(i),
      'initial-cluster': options.map((_, other) => `m${other}=${peerUrl(other)}`).join(),
      'enable-grpc-gateway': true,
      'pre-vote': true,
      logger: 'zap',
      ...own,
    };
    let log = '';
    let syncs: SyncGate | undefined;
    let child: ChildProcess | undefined;
    const crash = async (): Promise<void> => {
      if (child?.kill('SIGKILL')) await once(child, 'exit');
    };
    onTestFinished(crash);
    const start = async (changed = {}): Promise<void> => {
      await writeFile(file, JSON.stringify({ ...config, ...changed }));
      log = '';
      const [program, ...words] = [...(gate ?? []), path, '--config-file', file];
      child = spawn(program, words, {
        env: {},
        stdio: ['ignore', 'ignore', 'pipe', gate ? 'pipe' : 'ignore'],
      });
      syncs = gate && new SyncGate(child, NO_DELAY, seededRandom(1));
      child.stderr!.on('data', (text) => (log += String(text)));
      await until(`${address} serves clients`, () => log.includes('serving client traffic'));
    };
    return {
      address,
      start,
      crash,
      log: () => log,
      delaySyncs: (ms) => {
        syncs!.setDelay({ kind: 'fixed', ms });
      },
      signal: (signal) => child!.kill(signal),
    };
  });
}

/** Writes NAME.crt and NAME.key for 127.0.0.1, signed by ca.crt. The name `ca` makes that one. */
export async function makeCertificate(
  folder: string,
  name: string,
  usage = 'serverAuth,clientAuth',
): Promise<void> {
  const signed = `-CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE -addext subjectAltName=IP:127.0.0.1 -addext extendedKeyUsage=${usage}`;
  const words = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=${name} -keyout ${name}.key -out ${name}.crt`;
  await promisify(execFile)('openssl', (name === 'ca' ? words : `${words} ${signed}`).split(' '), {
    cwd: folder,
  });
}
