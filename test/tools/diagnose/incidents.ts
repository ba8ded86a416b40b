import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { readFindings } from '../../../src/tools/diagnose/diagnosis/readFindings';
import type { Cause, Findings } from '../../../src/shared/diagnosis/findings';
import { fixturePath } from '../../testData';

/** By file name. */
export type Logs = Readonly<Record<string, string | Uint8Array>>;

export interface Incident {
  readonly name: string;
  /** What was done to the cluster. */
  readonly cause: Cause | 'none';
  /** By member. */
  readonly logs: Readonly<Record<string, string>>;
  readonly truth: {
    readonly system: string;
    readonly leaders?: readonly { readonly term: number; readonly member: string }[];
    readonly elections?: readonly {
      readonly term: number;
      readonly leader: string;
      readonly cause: Cause;
      readonly mayBeUnknown?: boolean;
      readonly leaderlessMs?: readonly [number, number];
    }[];
    readonly electionsAfterStartup?: number;
    readonly target?: { readonly member: string } | null;
    readonly leaderBefore?: string;
    readonly leaderAfter?: string;
    readonly killed?: readonly string[];
    readonly killedAt?: string;
    readonly restarted?: string;
    readonly restartedAt?: string;
  };
}

function incidentsIn(folder: string): Incident[] {
  const root = fixturePath(`diagnose/${folder}`);
  return readdirSync(root).map((name) => {
    const read = (file: string): string => readFileSync(join(root, name, file), 'utf8');
    const truth = JSON.parse(read('truth.json')) as Incident['truth'] & Pick<Incident, 'cause'>;
    const files = readdirSync(join(root, name)).filter((file) => file.endsWith('.log'));
    const logs = Object.fromEntries(files.map((file) => [file.replace('.log', ''), read(file)]));
    return { name, cause: truth.cause, logs, truth };
  });
}

export const INCIDENTS = readdirSync(fixturePath('diagnose/incidents')).flatMap((system) =>
  incidentsIn(`incidents/${system}`),
);
/** Incidents with one cause, whose truth lists every won term. */
export const WITH_WON_TERMS = INCIDENTS.filter(({ truth }) => truth.leaders && !truth.elections);
/** Incidents with one cause, whose truth names only the leaders before and after. */
export const WITH_LEADERS_ONLY = INCIDENTS.filter(({ truth }) => !truth.leaders && !truth.elections);
export const WITH_ONE_CAUSE = [...WITH_WON_TERMS, ...WITH_LEADERS_ONLY];
/** Incidents whose truth gives each election its own cause. */
export const WITH_CAUSE_PER_ELECTION = INCIDENTS.filter(({ truth }) => truth.elections);
/** etcd 3.4 without a majority for over a minute, until one member restarts. */
export const OUTAGES = incidentsIn('outages');

export function incident(name: string): Incident {
  return INCIDENTS.find((one) => one.name === name)!;
}

export function asFiles(
  logs: Incident['logs'],
  change: (text: string, member: string) => string = (text) => text,
): Logs {
  return Object.fromEntries(
    Object.entries(logs).map(([member, text]) => [`${member}.log`, change(text, member)]),
  );
}

export function readLogs(logs: Logs): ReturnType<typeof readFindings> {
  return readFindings(
    Object.entries(logs).map(([name, content]) => ({ name, chunks: Readable.from([Buffer.from(content)]) })),
  );
}

export async function findingsOf(logs: Logs): Promise<Findings> {
  return (await readLogs(logs)).findings;
}

/** "2:m1 startup" for each election. */
export function inShort({ elections }: Findings): string[] {
  return elections.map(({ term, leader, cause }) => `${term ?? '?'}:${leader} ${cause}`);
}

export function linesOf(text: string): string[] {
  return text.trimEnd().split('\n');
}

const TIME = /(\d{4})([-/])(\d\d)[-/](\d\d)([T ])(\d\d:\d\d:\d\d)/g;

/** The log of a member whose clock is ahead by whole seconds. */
export function skewed(text: string, seconds: number): string {
  let last = { stamp: '', moved: '' };
  return text.replaceAll(TIME, (stamp, year, dash, month, day, gap, clock) => {
    if (stamp === last.stamp) return last.moved;
    const time = new Date(Date.parse(`${year}-${month}-${day}T${clock}Z`) + 1000 * seconds).toISOString();
    last = { stamp, moved: `${time.slice(0, 10).replaceAll('-', dash)}${gap}${time.slice(11, 19)}` };
    return last.moved;
  });
}

/** The time of each line, or of the last before it that has one. */
export function timesOf(lines: readonly string[]): string[] {
  const firstTime = new RegExp(`(?<!built )${TIME.source}`);
  const own = lines.map((line) => firstTime.exec(line)?.slice(1));
  let last = own.find((found) => found !== undefined)!;
  return own.map((found) => {
    last = found ?? last;
    return `${last[0]}-${last[2]}-${last[3]}T${last[5]}`;
  });
}
