import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFile, readlink } from 'node:fs/promises';
import { hostname } from 'node:os';
import { promisify } from 'node:util';
import { systemCodeOf } from './inputFile';

/** Tells a process from any other that has or had its pid. The strings are short hexadecimal hashes. */
export interface ProcessIdentity {
  readonly pid: number;
  /** On Linux, clock ticks since boot, which setting the clock does not change. Elsewhere, Unix time in seconds. */
  readonly started: number;
  readonly machine: string;
  /** Linux's boot id. Elsewhere the same as `machine`. */
  readonly boot: string;
  /** Linux's pid namespace: a container cannot see the processes of another. */
  readonly namespace: string;
}

/** A stopped or suspended process is `running`. One on another machine or in another container is `unknown`. */
export type Liveness = 'running' | 'ended' | 'unknown';

const IS_LINUX = process.platform === 'linux';
const QUERY_TIMEOUT_MS = 10_000;

let own: ProcessIdentity | undefined;

/** @throws the system's error, such as too many open files */
export async function ownIdentity(): Promise<ProcessIdentity> {
  if (own !== undefined) return own;
  const { pid } = process;
  const machine = hash(hostname() + (await linuxFact(readFile, '/etc/machine-id')));
  const bootId = await linuxFact(readFile, '/proc/sys/kernel/random/boot_id');
  own = {
    pid,
    started: IS_LINUX ? ((await linuxStatus(pid))?.started ?? 0) : Math.ceil(performance.timeOrigin / 1000),
    machine,
    boot: bootId === '' ? machine : hash(bootId),
    namespace: hash(await linuxFact(readlink, '/proc/self/ns/pid')),
  };
  return own;
}

export async function livenessOf(other: ProcessIdentity): Promise<Liveness> {
  const { pid, machine, boot, namespace, started } = await ownIdentity();
  if (other.boot !== boot) return other.machine === machine ? 'ended' : 'unknown';
  if (other.namespace !== namespace) return 'unknown';
  if (other.pid === pid) return other.started === started ? 'running' : 'ended';
  return isPidInUse(other.pid) && !(await hasEndedUnderItsPid(other)) ? 'running' : 'ended';
}

export function isPidInUse(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return systemCodeOf(error) === 'EPERM';
  }
}

/** Is the pid now a zombie's, or a later process's? False where the system does not say. */
async function hasEndedUnderItsPid({ pid, started }: ProcessIdentity): Promise<boolean> {
  if (!IS_LINUX) return (await startTimeOf(pid).catch(() => NaN)) > started;
  const status = await linuxStatus(pid);
  return status !== null && (status.isZombie || status.started !== started);
}

/** Fields 3 and 22 of proc_pid_stat(5). Field 2, the name in parentheses, may contain anything. */
async function linuxStatus(pid: number): Promise<{ isZombie: boolean; started: number } | null> {
  const text = await linuxFact(readFile, `/proc/${pid}/stat`);
  const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
  return text === '' ? null : { isZombie: fields[0] === 'Z', started: Number(fields[19]) };
}

/** Unix time in seconds, on Windows and macOS. */
async function startTimeOf(pid: number): Promise<number> {
  const onWindows = `(Get-Process -Id ${pid}).StartTime.ToUniversalTime().ToString('r')`;
  const [program, words] =
    process.platform === 'win32'
      ? ['powershell.exe', ['-NoProfile', '-Command', onWindows]]
      : ['ps', ['-o', 'lstart=', '-p', `${pid}`]];
  const env = { ...process.env, TZ: 'UTC', LC_ALL: 'C' };
  const { stdout } = await promisify(execFile)(program, words, {
    env,
    windowsHide: true,
    timeout: QUERY_TIMEOUT_MS,
  });
  return Date.parse(`${stdout.replace('GMT', '').trim()} GMT`) / 1000;
}

/** Empty on other systems, and where it is missing or hidden. */
async function linuxFact(
  read: (path: string, encoding: 'utf8') => Promise<string>,
  path: string,
): Promise<string> {
  if (!IS_LINUX) return '';
  return read(path, 'utf8').catch((error: unknown) => {
    if (['ENOENT', 'ESRCH', 'EACCES', 'EPERM'].includes(systemCodeOf(error))) return '';
    throw error;
  });
}

function hash(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 8);
}
