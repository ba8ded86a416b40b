import type { Action } from '../cluster/action';
import type { OwnConditions } from './ownConditions';

export function actionsFor({ slowDisks, links, down }: OwnConditions): Action[] {
  const cuts = links.filter(({ cut }) => cut);
  return [
    ...slowDisks.map((own): Action => ({ type: 'slowDisk', ...own })),
    ...links.flatMap(({ from, to, loss = null, delay = null, duplicate = null }): Action[] =>
      (loss ?? delay ?? duplicate) === null ? [] : [{ type: 'condition', from, to, loss, delay, duplicate }],
    ),
    ...cuts.flatMap(({ from, to }): Action[] => {
      const both = cuts.some((other) => other.from === to && other.to === from);
      return both && from > to ? [] : [{ type: 'cut', from, to, both }];
    }),
    ...down.map((node): Action => ({ type: 'crash', node })),
  ];
}
