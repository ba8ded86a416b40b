import { Readable } from 'node:stream';
import { headlineOf } from '../../../src/shared/diagnosis/headline';
import { diagnose } from '../../../src/tools/diagnose/remedy/diagnose';

export const [A, B, C] = ['5d1e07c2a9b34f60', '7ac3e91b04d2f855', 'c20f6b8d71e4a913'];
export const at = (second) => new Date(Date.UTC(2026, 2, 9, 14, 2) + 1000 * second).toISOString();
export const etcd = (second, msg, more = {}, level = 'info') =>
  JSON.stringify({ level, ts: at(second), caller: 'etcdserver/a.go:1', msg, ...more });
export const probe = (second, peer, error) =>
  etcd(second, 'prober detected unhealthy status', { 'remote-peer-id': peer, error }, 'warn');
export const consul = (second, message, level = 'INFO') =>
  `${at(second)} [${level}]  agent.server.raft: ${message}`;
export const nats = (second, message) =>
  `[1] ${at(second).replaceAll('-', '/').replace('T', ' ').slice(0, -1)} [INF] ${message}`;

/** Diagnoses logs, each given as its lines, and adds the first two sentences of the answer. */
export const told = (...logs) => toldWith({}, ...logs);

export async function toldWith(settings, ...logs) {
  const diagnosis = await diagnose(
    logs.map((lines, place) => ({
      name: `${'abc'[place]}.log`,
      chunks: Readable.from([Buffer.from(lines.join('\n'))]),
    })),
    settings,
  );
  return { ...diagnosis, headline: headlineOf(diagnosis), step: diagnosis.remedy.headline };
}
