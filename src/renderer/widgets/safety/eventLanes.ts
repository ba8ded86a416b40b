import type { ClientEvent } from '../../../shared/safety/clientEvent';
import {
  eventInWords,
  operationInWords,
  originInWords,
  valueInWords,
} from '../../../shared/safety/eventWords';
import type { RaftEvent } from '../../../shared/safety/raftEvent';
import type { TraceEvent } from '../../../shared/safety/traceView';

/** Maximum number of concurrent client operations drawn, one per lane. Further operations are hidden. */
const MAX_CLIENT_LANES = 8;

/** A bar in one lane of the event diagram, between two zero-based event indexes. */
export interface LaneSpan {
  readonly lane: number;
  readonly from: number;
  /** Exclusive end of the span, as an event index. At most the number of events. */
  readonly to: number;
  readonly look: 'follower' | 'leader' | 'down' | 'operation' | 'unanswered';
  readonly label: string;
  readonly words: string;
}

export interface LaneMark {
  readonly lane: number;
  readonly at: number;
  readonly look: 'vote' | 'write' | 'apply' | 'snapshot' | 'crash' | 'start' | 'lead';
  readonly label: string;
}

export interface EventLanes {
  readonly nodes: readonly string[];
  readonly clientLanes: number;
  readonly spans: readonly LaneSpan[];
  readonly marks: readonly LaneMark[];
  /** Number of client operations not drawn because all client lanes were in use. */
  readonly hidden: number;
}

/** Returns the names of the nodes that appear in the events, in natural sort order. */
export function nodesIn(events: readonly TraceEvent[]): readonly string[] {
  return [...new Set(events.flatMap((event) => ('node' in event ? [event.node] : [])))].sort((a, b) =>
    a.localeCompare(b, 'en', { numeric: true }),
  );
}

export function lanesOf(events: readonly TraceEvent[]): EventLanes {
  const nodes = nodesIn(events);
  const placed = events.map((event, at) => ({ event, at }));
  const clients = clientSpans(placed, nodes.length, events.length);
  return {
    nodes,
    ...clients,
    spans: [...nodes.flatMap((node, lane) => nodeSpans(placed, node, lane, events.length)), ...clients.spans],
    marks: placed.flatMap(({ event, at }) => {
      if (!('node' in event)) return [];
      const mark = markOf(event);
      return mark === null ? [] : [{ ...mark, at, lane: nodes.indexOf(event.node) }];
    }),
  };
}

interface Placed {
  readonly event: TraceEvent;
  readonly at: number;
}

function nodeSpans(placed: readonly Placed[], node: string, lane: number, end: number): LaneSpan[] {
  const spans: LaneSpan[] = [];
  let look: LaneSpan['look'] = 'follower';
  let term = 0;
  let from = 0;
  const close = (to: number): void => {
    if (to <= from) return;
    const words = look === 'down' ? 'down' : look === 'leader' ? `leader of term ${term}` : 'follower';
    spans.push({
      lane,
      from,
      to,
      look,
      label: look === 'leader' ? `leads ${term}` : '',
      words: `${node}: ${words}`,
    });
    from = to;
  };
  for (const { event, at } of placed) {
    if (!('node' in event) || event.node !== node) continue;
    const next = lookAfter(event, look);
    if (next === look && event.type !== 'becameLeader') continue;
    close(at);
    look = next;
    if (event.type === 'becameLeader') term = event.term;
  }
  close(end);
  return spans;
}

function lookAfter({ type }: RaftEvent, look: LaneSpan['look']): LaneSpan['look'] {
  if (type === 'becameLeader') return 'leader';
  if (type === 'crashed') return 'down';
  return type === 'steppedDown' || type === 'started' || look === 'down' ? 'follower' : look;
}

function markOf(event: RaftEvent): Pick<LaneMark, 'look' | 'label'> | null {
  switch (event.type) {
    case 'voted':
      return { look: 'vote', label: `${event.candidate} · ${event.term}` };
    case 'wrote': {
      const last = event.fromIndex + event.terms.length - 1;
      const terms = [...new Set(event.terms)].join(', ');
      const which = last > event.fromIndex ? `${event.fromIndex}–${last}` : `${event.fromIndex}`;
      return { look: 'write', label: terms === '' ? `−${which}` : `${which} · ${terms}` };
    }
    case 'applied':
      return { look: 'apply', label: `≤ ${event.index}` };
    case 'installedSnapshot':
      return { look: 'snapshot', label: `≤ ${event.index}` };
    case 'crashed':
      return { look: 'crash', label: '' };
    case 'started':
      return { look: 'start', label: '' };
    case 'becameLeader':
      return { look: 'lead', label: '' };
    case 'steppedDown':
      return null;
  }
}

/** Lays out client operations as spans, assigning each to the first lane that is free when it is called. */
function clientSpans(
  placed: readonly Placed[],
  firstLane: number,
  end: number,
): Pick<EventLanes, 'spans' | 'clientLanes' | 'hidden'> {
  const spans: LaneSpan[] = [];
  const taken: (string | null)[] = [];
  const open = new Map<string, { readonly lane: number; readonly at: number; readonly words: string }>();
  let hidden = 0;
  const close = (client: string, to: number, ending: string | null): void => {
    const operation = open.get(client);
    if (operation === undefined) return;
    open.delete(client);
    taken[operation.lane] = null;
    const { lane, at, words } = operation;
    const label = `${client} ${words}${ending ?? ''}`;
    const look = ending === null ? 'unanswered' : 'operation';
    spans.push({
      lane: firstLane + lane,
      from: at,
      to,
      look,
      label,
      words: ending === null ? `${label}, no response` : label,
    });
  };
  for (const { event, at } of placed) {
    if ('node' in event) continue;
    const { client } = event;
    if (event.type !== 'called') {
      close(client, at + 1, endingOf(event));
      continue;
    }
    close(client, at, null);
    const free = taken.findIndex((who) => who === null);
    const lane = free < 0 ? taken.length : free;
    if (lane >= MAX_CLIENT_LANES) {
      hidden += 1;
      continue;
    }
    taken[lane] = client;
    open.set(client, { lane, at, words: operationInWords(event.operation) });
  }
  for (const client of [...open.keys()]) close(client, end, null);
  return { spans, clientLanes: taken.length, hidden };
}

function endingOf(event: Exclude<ClientEvent, { type: 'called' }>): string | null {
  switch (event.type) {
    case 'answered':
      return event.value === undefined ? '' : ` → ${valueInWords(event.value)}`;
    case 'refused':
      return ', refused';
    case 'gaveUp':
      return null;
  }
}

/** Describes an event with its source and time, e.g. "n1.jsonl, line 12 · n1 votes for n2 in term 3". */
export function placeInWords(event: TraceEvent, fromMs: number | null): string {
  const place = [
    ...(event.line === undefined ? [] : [originInWords(event)]),
    ...(event.atMs === undefined || fromMs === null ? [] : [`${(event.atMs - fromMs).toFixed(1)} ms`]),
  ];
  return [...place, eventInWords(event)].join(' · ');
}
