import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFile, readlink } from 'node:fs/promises';
import { hostname } from 'node:os';
import { promisify } from 'node:util';
import { systemCodeOf } from './inputFile';

/** Identifies a process even if its pid is reused. The strings are short hexadecimal hashes. */
export interface ProcessIdentity {
  readonly pid: number;
  /**
   * Process start time. On Linux, clock ticks since boot, unaffected by clock changes; elsewhere, Unix time in seconds.
   */
  readonly started: number;
  /** Hash of the host name and, on Linux, the machine ID, which the clones of an image may share. */
  readonly machine: string;
  /** Hash of a Mac's hardware UUID, since a Mac's host name changes with the network. Empty if unknown. */
  readonly hardware: string;
  /** Hash of the Linux boot ID. On other systems, the same as `machine`. */
  readonly boot: string;
  /** Hash of the Linux pid namespace, as one container cannot see the processes of another. */
  readonly namespace: string;
}

/** Whether a process exists. A suspended process is `running`; one on another machine or container is `unknown`. */
export type Liveness = 'running' | 'ended' | 'unknown';

const IS_LINUX = process.platform === 'linux';
const QUERY_TIMEOUT_MS = 10_000;

let own: ProcessIdentity | undefined;

/** Returns this process's identity, cached. @throws the system's error, such as too many open files */
export async function ownIdentity(): Promise<ProcessIdentity> {
  if (own !== undefined) return own;
  const { pid } = process;
  const machine = hash(hostname() + (await linuxFact(readFile, '/etc/machine-id')));
  const bootId = await linuxFact(readFile, '/proc/sys/kernel/random/boot_id');
  own = {
    pid,
    started: IS_LINUX ? ((await linuxStatus(pid))?.started ?? 0) : Math.ceil(performance.timeOrigin / 1000),
    machine,
    hardware: await macHardware(),
    boot: bootId === '' ? machine : hash(bootId),
    namespace: hash(await linuxFact(readlink, '/proc/self/ns/pid')),
  };
  return own;
}

export async function livenessOf(other: ProcessIdentity): Promise<Liveness> {
  const { pid, machine, hardware, boot, namespace, started } = await ownIdentity();
  if (hardware !== '' && other.hardware !== '') {
    if (other.hardware !== hardware) return 'unknown';
  } else if (other.boot !== boot) return other.machine === machine ? 'ended' : 'unknown';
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

/** True if the pid now belongs to a zombie or to a newer process. False if the system cannot tell. */
async function hasEndedUnderItsPid({ pid, started }: ProcessIdentity): Promise<boolean> {
  if (!IS_LINUX) return (await startTimeOf(pid).catch(() => NaN)) > started;
  const status = await linuxStatus(pid);
  return status !== null && (status.isZombie || status.started !== started);
}

/**
 * Reads a process's state and start time: fields 3 and 22 of proc_pid_stat(5). Field 2, the name, may contain anything.
 */
async function linuxStatus(pid: number): Promise<{ isZombie: boolean; started: number } | null> {
  const text = await linuxFact(readFile, `/proc/${pid}/stat`);
  const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
  return text === '' ? null : { isZombie: fields[0] === 'Z', started: Number(fields[19]) };
}

/** Returns a process's start time on Windows or macOS, as Unix time in seconds. */
async function startTimeOf(pid: number): Promise<number> {
  const onWindows = `(Get-Process -Id ${pid}).StartTime.ToUniversalTime().ToString('r')`;
  const [program, words] =
    process.platform === 'win32'
      ? ['powershell.exe', ['-NoProfile', '-Command', onWindows]]
      : ['ps', ['-o', 'lstart=', '-p', `${pid}`]];
  return Date.parse(`${(await outputOf(program, words)).replace('GMT', '').trim()} GMT`) / 1000;
}

async function macHardware(): Promise<string> {
  if (process.platform !== 'darwin') return '';
  const device = await outputOf('/usr/sbin/ioreg', ['-rd1', '-c', 'IOPlatformExpertDevice']).catch(() => '');
  const uuid = /"IOPlatformUUID" = "([^"]+)"/.exec(device)?.[1];
  return uuid === undefined ? '' : hash(uuid);
}

async function outputOf(program: string, words: readonly string[]): Promise<string> {
  const env = { ...process.env, TZ: 'UTC', LC_ALL: 'C' };
  const { stdout } = await promisify(execFile)(program, words, {
    env,
    windowsHide: true,
    timeout: QUERY_TIMEOUT_MS,
  });
  return stdout;
}

/** Reads a Linux system file or link. Returns an empty string on other systems, or if it is missing or inaccessible. */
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
