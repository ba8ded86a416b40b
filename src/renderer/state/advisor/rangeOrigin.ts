import { configuredTimeoutMs, type ElectionRules } from '../../../shared/systems/elections';
import type { SystemSetting } from '../../../shared/systems/system';

const span = (min: number, max: number): string => (min === max ? `${min}` : `${min}–${max}`);

/** Explains how a system's setting maps to a timeout range of the built-in nodes. The cases follow `nearestTiming`. */
export function rangeOrigin(systemName: string, { elections, timing }: SystemSetting): string {
  const range = span(timing.electionTimeoutMinMs, timing.electionTimeoutMaxMs);
  const apart = elections.heartbeatsApart ? ', and its followers hear the leader at different moments' : '';
  return `${systemName} ${waitInWords(elections)}${apart}, so the built-in nodes use ${range} ms.`;
}

function waitInWords(rules: ElectionRules): string {
  const wait = rules.follower;
  switch (wait.kind) {
    case 'timer':
      return `waits ${span(wait.minMs, wait.maxMs)} ms for a silent leader`;
    case 'ticks':
      return `counts a ${configuredTimeoutMs(rules)} ms timeout as ${span(wait.min, wait.max)} ticks of ${wait.tickMs} ms. The first tick can come at once`;
    case 'looks':
      return `checks every ${span(wait.everyMinMs, wait.everyMaxMs)} ms whether the leader has been silent for ${wait.silentMs} ms`;
  }
}
