import type { ClientEvent, ClientOperation } from '../../../src/shared/safety/clientEvent';

type Value = string | null;

interface Entry {
  readonly operation: ClientOperation;
  readonly call: Placed;
  end: Placed | null;
}
type Placed = ClientEvent & { readonly place: number };

/** By line within a file, by time between files. */
function precedes({ end }: Entry, { call }: Entry): boolean {
  if (end?.type !== 'answered') return false;
  return end.file === call.file ? end.place < call.place : end.atMs! < call.atMs!;
}

/** Undefined where the operation does not fit. */
export function valueAfter(operation: ClientOperation, value: Value): Value | undefined {
  switch (operation.type) {
    case 'get':
      return value;
    case 'delete':
      return null;
    case 'put':
      return operation.value;
    case 'append':
      return (value ?? '') + operation.value;
    case 'cas':
      return value === operation.from ? operation.to : undefined;
  }
}

/** Is the history of one key linearizable? The definition, with no shortcut but to try no point twice. */
export function someOrderExplains(events: readonly ClientEvent[]): boolean {
  const all: Entry[] = [];
  const open = new Map<string, Entry>();
  for (const [place, event] of events.entries()) {
    if (event.type === 'called') {
      all.push({ operation: event.operation, call: { ...event, place }, end: null });
      open.set(event.client, all.at(-1)!);
    } else open.get(event.client)!.end = { ...event, place };
  }
  const entries = all.filter(
    ({ operation, end }) => end?.type === 'answered' || (end?.type !== 'refused' && operation.type !== 'get'),
  );
  const tried = new Set<string>();
  const explains = (left: readonly Entry[], value: Value): boolean => {
    if (left.every(({ end }) => end?.type !== 'answered')) return true;
    const point = `${left.map(({ call }) => call.place).join()} ${JSON.stringify(value)}`;
    if (tried.has(point)) return false;
    tried.add(point);
    return left.some((next) => {
      if (left.some((other) => precedes(other, next))) return false;
      if (next.operation.type === 'get' && next.end?.type === 'answered' && next.end.value !== value)
        return false;
      const after = valueAfter(next.operation, value);
      return (
        after !== undefined &&
        explains(
          left.filter((other) => other !== next),
          after,
        )
      );
    });
  };
  return explains(entries, null);
}
