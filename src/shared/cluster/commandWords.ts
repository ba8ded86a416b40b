import { inSeries } from '../basics/format';
import { nodeLetter } from '../basics/ids';
import { plainLine } from '../basics/plainLine';
import type { Operation } from './clientCommand';
import { isLoadKey } from './loadKeys';
import type { EntryView } from './logView';

type Command = EntryView['command'];

/** Entries without a key: in a cell, and in words. */
const OTHERS: Readonly<Record<string, { readonly short: string; readonly words: string }>> = {
  load: { short: 'load', words: 'a background load command, which changes nothing' },
  leader: { short: '·', words: 'the no-op that a new leader appends first (§8)' },
  snapshot: { short: '', words: 'compacted: its effect is in a snapshot' },
  unknown: {
    short: '?',
    words: 'an unknown command: its node has crashed, and no other node has it',
  },
};

/** Whether it came from the steady load, which sets keys of its own at times. */
export function isOfLoad(command: Command): boolean {
  return 'key' in command ? isLoadKey(command.key) : command.type === 'load';
}

/** As short as it can be told, for a cell: "x←5", "x?", "x←∅", a dot for a leader's no-op, "ABC+D" for who is in the cluster. */
export function shortCommand(command: Command): string {
  if (command.type === 'servers') return serversInShort(command);
  if (!('key' in command)) return OTHERS[command.type]?.short ?? '';
  if (isOfLoad(command)) return 'load';
  switch (command.type) {
    case 'set':
      return `${plainLine(command.key)}←${plainLine(command.value)}`;
    case 'get':
      return `${plainLine(command.key)}?`;
    case 'delete':
      return `${plainLine(command.key)}←∅`;
  }
}

/** In words: "set x to 5". */
export function commandInWords(command: Command): string {
  if (command.type === 'servers') return serversInWords(command);
  if (!('key' in command)) return OTHERS[command.type]?.words ?? '';
  switch (command.type) {
    case 'set':
      return `set ${plainLine(command.key)} to ${command.value === '' ? 'an empty value' : plainLine(command.value)}`;
    case 'get':
    case 'delete':
      return `${command.type} ${plainLine(command.key)}`;
  }
}

/** Whether an entry has this operation; values may be cut there. */
export function isOperation(command: Command, operation: Operation): boolean {
  if (command.type !== operation.type || !('key' in command) || command.key !== operation.key) return false;
  return command.type !== 'set' || operation.type !== 'set' || isCutOf(command.value, operation.value);
}

/** A long value is cut at an ellipsis. */
function isCutOf(shown: string, value: string): boolean {
  return shown === value || (shown.endsWith('…') && value.startsWith(shown.slice(0, -1)));
}

type Servers = Extract<Command, { type: 'servers' }>;

function serversInShort({ voters, learners }: Servers): string {
  const learning = learners.length === 0 ? '' : `+${learners.map(nodeLetter).join('')}`;
  return `${voters.map(nodeLetter).join('')}${learning}`;
}

/** "A, B and C vote from here on, and D learns". */
function serversInWords({ voters, learners }: Servers): string {
  const vote = `${inSeries(voters.map(nodeLetter))} ${voters.length === 1 ? 'votes' : 'vote'} from this entry on`;
  if (learners.length === 0) return vote;
  return `${vote}, and ${inSeries(learners.map(nodeLetter))} ${learners.length === 1 ? 'is a learner' : 'are learners'}`;
}
