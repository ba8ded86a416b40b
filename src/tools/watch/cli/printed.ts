import type { TimedEvent, Watched } from '../watchEtcd';
import { entryOfEvent, watchedRows } from '../watchWords';
import type { AdviseCommand } from '../../../shared/contract/watching';
import { watchedBlocks } from '../../../shared/blocks/diagnosisBlocks';
import { blocksAsText } from '../../../terminal/io/blockLines';
import { colors } from '../../../terminal/io/colours';

export function watchEventInWords(event: TimedEvent): string {
  const { text } = entryOfEvent(event);
  return `${colors.dim(event.at)}  ${event.type === 'lost' ? colors.bold(text) : text}`;
}

export function watchedAsText(watched: Watched, advise: AdviseCommand): string {
  return blocksAsText(watchedBlocks({ rows: watchedRows(watched), advise }));
}
