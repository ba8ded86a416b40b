import { z } from 'zod';
import { MAX_NODES, nodeIdSchema, nodeLetter, type NodeId } from '../basics/ids';

/** This file defines how scenario files refer to nodes: by letter (A, B, …) or by number. */

const LAST = nodeLetter(MAX_NODES);
const WORDS = `a node is a letter from A to ${LAST}, or its number`;

const letterSchema = z
  .string()
  .regex(new RegExp(`^[A-${LAST}]$`, 'i'))
  .transform((letter): NodeId => letter.toUpperCase().charCodeAt(0) - 64);

export const namedNodeSchema = z.union([letterSchema, nodeIdSchema], { error: WORDS });

/** A node by letter or number, or `leader` for the node that is leader when the action runs. */
export const namedTargetSchema = z.union([letterSchema, nodeIdSchema, z.literal('leader')], {
  error: `${WORDS}; or leader`,
});

export type OnNodes<T> = readonly {
  /** The node that the value applies to, or null for every running node. */
  readonly node: NodeId | null;
  readonly value: T;
}[];

/** A node's letter or number when used as an object key, as in `{ A: 2 }`. */
export const nodeKeySchema = z.union([
  letterSchema,
  z.string().regex(/^\d+$/).transform(Number).pipe(nodeIdSchema),
]);

/**
 * Builds a schema that accepts one value for all running nodes (`2`) or a value per node (`{ A: 2, B: 1 }`).
 *
 * @param takes description of a valid value, for the error message
 * @param example a valid value, for the error message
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
