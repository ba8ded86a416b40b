import colors from 'picocolors';
import type { TimedEvent, Watched } from '../watchEtcd';
import { entryOfEvent, watchedRows } from '../watchWords';
import type { AdviseCommand } from '../../../shared/contract/watching';
import { row } from '../../../terminal/io/rows';

export function watchEventInWords(event: TimedEvent): string {
  const { text } = entryOfEvent(event);
  return `${colors.dim(event.at)}  ${event.type === 'lost' ? colors.bold(text) : text}`;
}

export function watchedAsText(watched: Watched, advise: AdviseCommand): string {
  return [
    '',
    ...watchedRows(watched).map(([name, value]) => row(name, value)),
    '',
    'To check your timeouts against this:',
    `  ${advise.command}`,
    '',
    ...advise.notes.map((note) => `  - ${note}`),
  ].join('\n');
}
