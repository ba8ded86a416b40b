import { z } from 'zod';
import { MAX_NODES, nodeIdSchema, nodeLetter, type NodeId } from '../basics/ids';

/** Nodes as scenario files name them: by the letter that people see, or by number. */

const LAST = nodeLetter(MAX_NODES);
const WORDS = `a node is a letter from A to ${LAST}, or its number`;

const letterSchema = z
  .string()
  .regex(new RegExp(`^[A-${LAST}]$`, 'i'))
  .transform((letter): NodeId => letter.toUpperCase().charCodeAt(0) - 64);

export const namedNodeSchema = z.union([letterSchema, nodeIdSchema], { error: WORDS });

/** Who leads at that time may be meant, too. */
export const namedTargetSchema = z.union([letterSchema, nodeIdSchema, z.literal('leader')], {
  error: `${WORDS}; or leader`,
});

/** What is so on single nodes, or on all that run. */
export type OnNodes<T> = readonly {
  /** Null: on each that runs. */
  readonly node: NodeId | null;
  readonly value: T;
}[];

/** The same as the key of a field. */
export const nodeKeySchema = z.union([
  letterSchema,
  z.string().regex(/^\d+$/).transform(Number).pipe(nodeIdSchema),
]);

/**
 * One value for all nodes that run, or those of single nodes: `2`, or `{ A: 2, B: 1 }`.
 *
 * @param takes what a value is, in words
 * @param example one that can be written
 */
export function onNodes<T>(value: z.ZodType<T>, takes: string, example: string): z.ZodType<OnNodes<T>> {
  const forAll = value.transform((one): OnNodes<T> => [{ node: null, value: one }]);
  const forEach = z
    .record(nodeKeySchema, value)
    .transform((own): OnNodes<T> =>
      Object.entries(own).map(([id, one]) => ({ node: Number(id), value: one })),
    );
  return z.union([forAll, forEach], {
    error: `expected ${takes}, or a value per node, such as { A: ${example} }`,
  });
}
