import { charactersOf, inRoom } from '../basics/characters';
import { plural } from '../basics/format';
import type { ClientEvent, ClientOperation } from './clientEvent';
import type { EntryMarks, EventOrigin, RaftEvent } from './raftEvent';

/** Maximum length of a key or value in an event's description. Longer text is shortened. */
const MAX_CHARACTERS = 40;

/** Describes an event as a sentence without a final period: "B votes for A in term 3". */
export function eventInWords(event: RaftEvent | ClientEvent): string {
  return 'node' in event ? `${event.node} ${raftWords(event)}` : `${event.client} ${clientWords(event)}`;
}

/** Formats an event's location, such as "n1.jsonl, line 5", or a range up to `until`. Empty if it has no line. */
export function originInWords({ file, line }: EventOrigin, until: EventOrigin | null = null): string {
  if (line === undefined) return '';
  const name = file === undefined ? '' : `${file}, `;
  if (until?.line === undefined || (until.file === file && until.line === line)) return `${name}line ${line}`;
  if (until.file === file) return `${name}lines ${line}–${until.line}`;
  return `${name}line ${line} to ${originInWords(until)}`;
}

export function undecidedInWords(undecided: number): string {
  return `Linearizability is undecided for ${plural(undecided, 'operation')}: too many overlap to search every order. A violation among them would go unnoticed.`;
}

function raftWords(event: RaftEvent): string {
  switch (event.type) {
    case 'started':
      return event.log === undefined ? 'starts' : `starts with ${logInWords(event.log)}`;
    case 'crashed':
      return 'crashes';
    case 'voted':
      return `votes for ${event.candidate} in term ${event.term}`;
    case 'becameLeader':
      return `becomes leader of term ${event.term}`;
    case 'steppedDown':
      return 'stops being leader';
    case 'wrote':
      return event.terms.length === 0
        ? `truncates its log from index ${event.fromIndex}`
        : `writes ${entriesInWords(event.fromIndex, event)}`;
    case 'applied':
      return `has applied its log up to ${event.index}`;
    case 'installedSnapshot':
      return `installs a snapshot up to ${event.index}`;
  }
}

function logInWords({ afterIndex, ...marks }: EntryMarks & { readonly afterIndex: number }): string {
  const snapshot = afterIndex === 0 ? [] : [`the common prefix up to ${afterIndex}`];
  const entries = marks.terms.length === 0 ? [] : [entriesInWords(afterIndex + 1, marks)];
  return [...snapshot, ...entries].join(' and ') || 'an empty log';
}

function entriesInWords(from: number, { terms, digests }: EntryMarks): string {
  const last = from + terms.length - 1;
  const digest = digests[0] ?? 0;
  const command = digest === 0 ? 'no command' : `command #${(digest >>> 0).toString(16).padStart(8, '0')}`;
  if (last === from) return `entry ${from} of term ${terms[0] ?? 0}, ${command}`;
  const [first = 0, end = 0] = [terms[0], terms.at(-1)];
  return `entries ${from} to ${last} of ${first === end ? `term ${first}` : `terms ${first} to ${end}`}`;
}

function clientWords(event: ClientEvent): string {
  switch (event.type) {
    case 'called':
      return `calls ${operationInWords(event.operation)}`;
    case 'answered':
      return event.value === undefined ? 'gets a response' : `reads ${valueInWords(event.value)}`;
    case 'refused':
      return 'is refused';
    case 'gaveUp':
      return 'gives up';
  }
}

export function operationInWords(operation: ClientOperation): string {
  const key = inRoom(operation.key, MAX_CHARACTERS);
  switch (operation.type) {
    case 'get':
    case 'delete':
      return `${operation.type} ${key}`;
    case 'put':
      return `put ${key} = ${valueInWords(operation.value)}`;
    case 'append':
      return `append ${valueInWords(operation.value)} to ${key}`;
    case 'cas':
      return `cas ${key} from ${valueInWords(operation.from)} to ${valueInWords(operation.to)}`;
  }
}

/** Formats a value in quotes. A long value is shortened in the middle, because appended values differ at the end. */
export function valueInWords(value: string | null): string {
  if (value === null) return 'no value';
  if (inRoom(value, MAX_CHARACTERS) === value) return JSON.stringify(value);
  const half = MAX_CHARACTERS / 2;
  const end = charactersOf(value.slice(-10 * MAX_CHARACTERS)).slice(-half);
  return JSON.stringify(inRoom(value, half) + end.join(''));
}
