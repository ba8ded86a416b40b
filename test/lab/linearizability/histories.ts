import { ClientHistory, type ClientHistoryOptions } from '../../../src/lab/safety/clientHistory';
import type { ClientEvent, ClientOperation } from '../../../src/shared/safety/clientEvent';

const KEY = 'x';

/**
 * A history as lines, one for each client: `|-- put 1 --|   |- get=1 -|`. An operation lasts from bar to bar; one without
 * its second bar has no answer, and one that ends with `!` is refused. `get=` reads no value; `cas 1>2` changes 1 to 2.
 */
export function drawn(picture: string): readonly ClientEvent[] {
  const lines = picture.split('\n').filter((line) => line.includes('|'));
  const events = lines.flatMap((line, number) => {
    const client = `c${number + 1}`;
    return [...line.matchAll(/\|-+ (\w+)[ =]?([\w>]*) -+([|!]?)/g)].flatMap(
      ({ index, 0: all, 1: type, 2: value, 3: end }) => {
        const operation = operationOf(type ?? '', value ?? '');
        const read = operation.type === 'get' ? { value: value === '' ? null : (value ?? null) } : {};
        const called: ClientEvent = { type: 'called', client, operation };
        const ended: ClientEvent =
          end === '!' ? { type: 'refused', client } : { type: 'answered', client, ...read };
        return [
          { at: index, event: called },
          ...(end === '' ? [] : [{ at: index + all.length - 1, event: ended }]),
        ];
      },
    );
  });
  return events.sort((a, b) => a.at - b.at).map(({ event }) => event);
}

function operationOf(type: string, value: string): ClientOperation {
  if (type === 'get' || type === 'delete') return { type, key: KEY };
  if (type === 'put' || type === 'append') return { type, key: KEY, value };
  const [from = '', to = ''] = value.split('>');
  if (type === 'cas') return { type, key: KEY, from, to };
  throw new Error(`no such operation: ${type}`);
}

/** Checks events to their end. @throws at one that contradicts the others */
export function clientsChecked(
  events: Iterable<ClientEvent>,
  options: ClientHistoryOptions = {},
): ClientHistory {
  const history = new ClientHistory(options);
  for (const event of events) {
    const problem = history.contradiction(event);
    if (problem !== null) throw new Error(problem);
    history.take(event);
  }
  history.end();
  return history;
}

export function answersIn(events: readonly ClientEvent[]): number {
  return events.filter(({ type }) => type === 'answered').length;
}

/** The events of the first violation. */
export function evidenceOf({ violations }: ClientHistory): ClientEvent[] {
  return violations[0]?.events.filter((event) => 'client' in event) ?? [];
}
