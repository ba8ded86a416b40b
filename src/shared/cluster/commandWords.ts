import { inSeries } from '../basics/format';
import { nodeLetter } from '../basics/ids';
import { plainLine } from '../basics/plainLine';
import type { Operation } from './clientCommand';
import { isLoadKey } from './loadKeys';
import type { EntryView } from './logView';

type Command = EntryView['command'];

/** Short label and description for each type of log entry that has no key. */
const OTHERS: Readonly<Record<string, { readonly short: string; readonly words: string }>> = {
  load: { short: 'load', words: 'a background load command, which changes nothing' },
  leader: { short: '·', words: 'the no-op that a new leader appends first (§8)' },
  snapshot: { short: '', words: 'compacted: its effect is in a snapshot' },
  unknown: {
    short: '?',
    words: 'an unknown command: its node has crashed, and no other node has it',
  },
};

/** Whether a command came from the background load, including the load's operations on its own keys. */
export function isOfLoad(command: Command): boolean {
  return 'key' in command ? isLoadKey(command.key) : command.type === 'load';
}

/** Abbreviates a command for a log cell: "x←5", "x?", "x←∅", a dot for a no-op, "ABC+D" for voters and learners. */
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

/** Describes a command as a phrase: "set x to 5". */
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

/** Whether a log entry's command matches an operation, allowing for a truncated value. */
export function isOperation(command: Command, operation: Operation): boolean {
  if (command.type !== operation.type || !('key' in command) || command.key !== operation.key) return false;
  return command.type !== 'set' || operation.type !== 'set' || isCutOf(command.value, operation.value);
}

function isCutOf(shown: string, value: string): boolean {
  return shown === value || (shown.endsWith('…') && value.startsWith(shown.slice(0, -1)));
}

type Servers = Extract<Command, { type: 'servers' }>;

function serversInShort({ voters, learners }: Servers): string {
  const learning = learners.length === 0 ? '' : `+${learners.map(nodeLetter).join('')}`;
  return `${voters.map(nodeLetter).join('')}${learning}`;
}

/** Describes a membership entry: "A, B and C vote from this entry on, and D is a learner". */
function serversInWords({ voters, learners }: Servers): string {
  const vote = `${inSeries(voters.map(nodeLetter))} ${voters.length === 1 ? 'votes' : 'vote'} from this entry on`;
  if (learners.length === 0) return vote;
  return `${vote}, and ${inSeries(learners.map(nodeLetter))} ${learners.length === 1 ? 'is a learner' : 'are learners'}`;
}
