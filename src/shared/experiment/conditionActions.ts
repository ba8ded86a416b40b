import { serverIds } from '../basics/ids';
import type { Action } from '../cluster/action';
import { partitionOf, partsOf } from '../cluster/partition';
import type { OwnConditions } from './ownConditions';

/**
 * Returns the actions that give a new cluster the faults. An isolation or a partition is restored as such, because a
 * node that is added later would bridge single cuts.
 */
export function actionsFor({ slowDisks, links, down }: OwnConditions, nodes: number): Action[] {
  const partition = partitionOf(links, serverIds(nodes));
  const { isolated, sides } = partsOf(partition);
  const cuts = links.filter(
    ({ from, to, cut }) => cut && partition.some((side) => side.includes(from) && side.includes(to)),
  );
  const groups = sides.map((side) => [...side]);
  return [
    ...slowDisks.map((own): Action => ({ type: 'slowDisk', ...own })),
    ...links.flatMap(({ from, to, loss = null, delay = null, duplicate = null }): Action[] =>
      (loss ?? delay ?? duplicate) === null ? [] : [{ type: 'condition', from, to, loss, delay, duplicate }],
    ),
    ...(groups.length === 0 ? [] : [{ type: 'partition', groups } as const]),
    ...isolated.map((node): Action => ({ type: 'isolate', node })),
    ...cuts.flatMap(({ from, to }): Action[] => {
      const both = cuts.some((other) => other.from === to && other.to === from);
      return both && from > to ? [] : [{ type: 'cut', from, to, both }];
    }),
    ...down.map((node): Action => ({ type: 'crash', node })),
  ];
}
