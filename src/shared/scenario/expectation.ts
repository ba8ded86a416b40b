import { z } from 'zod';
import type { NodeId } from '../basics/ids';
import { roleSchema } from '../cluster/facts';
import { namedNodeSchema, nodeKeySchema, onNodes, type OnNodes } from './naming';

/** This file defines a scenario's assertions about a cluster. Field names follow Figure 2 of the Raft paper. */

const keySchema = z.string().min(1).max(200);
const termSchema = z.int().min(0);
const indexSchema = z.int().min(0);

/** A log entry in a scenario file: just its term, or its term with the key and value that its command sets. */
export const writtenEntrySchema = z.union(
  [
    z
      .int()
      .min(1)
      .transform((term) => ({ term, set: null })),
    z
      .strictObject({ term: z.int().min(1), key: keySchema, value: z.string().max(2000) })
      .transform(({ term, key, value }) => ({ term, set: { key, value } })),
  ],
  { error: 'an entry is its term, such as 2, or { term: 2, key: x, value: 1 }' },
);
export type WrittenEntry = Readonly<z.infer<typeof writtenEntrySchema>>;

export const writtenLogSchema = z.array(writtenEntrySchema).max(100);

const nobody = z.union([z.null(), z.literal('nobody').transform(() => null)]);
const nodeOrNobody = z.union([namedNodeSchema, nobody], {
  error: 'expected a node (a letter from A, or its number) or nobody',
});

/** The status of a client's command: `waiting` until there is a response, then a status of `CommandOutcome`. */
export const clientStatusSchema = z.enum(['waiting', 'committed', 'refused', 'unknown']);
export type ClientStatus = z.infer<typeof clientStatusSchema>;

const expectationShape = {
  /** The expected leader of the highest term. Null expects no leader, and `anybody` accepts any leader. */
  leader: z
    .union([nodeOrNobody, z.literal('anybody')], {
      error: 'expected a node (a letter from A, or its number), nobody or anybody',
    })
    .optional(),
  role: onNodes(roleSchema, roleSchema.options.join(', '), 'follower').optional(),
  term: onNodes(termSchema, 'a term', '2').optional(),
  votedFor: onNodes<NodeId | null>(nodeOrNobody, 'a node', 'B').optional(),
  commitIndex: onNodes(indexSchema, 'an index', '2').optional(),
  /** The expected matchIndex of each follower, by leader: `{ A: { B: 2 } }`. */
  matchIndex: z
    .record(nodeKeySchema, z.record(nodeKeySchema, indexSchema), {
      error: 'expected the match index of each follower by leader, such as { A: { B: 2 } }',
    })
    .transform((known) =>
      Object.entries(known).flatMap(([leader, of]) =>
        Object.entries(of).map(([node, index]) => ({ leader: Number(leader), node: Number(node), index })),
      ),
    )
    .optional(),
  /** The expected complete log of each node. */
  log: onNodes(writtenLogSchema, 'a list of entries such as [1, 1, 2]', '[1, 1, 2]').optional(),
  /** The expected state machine value of each key. Null expects the key to be absent. */
  value: z
    .record(keySchema, onNodes<string | null>(z.nullable(z.string()), 'a value', '5'))
    .transform((values) => Object.entries(values).map(([key, on]) => ({ key, on })))
    .optional(),
  /** The nodes whose latest vote request is expected to have been rejected by a majority. */
  loses: z.union([namedNodeSchema.transform((node) => [node]), z.array(namedNodeSchema).min(1)]).optional(),
  /** The expected status of the latest command, or of commands by name. */
  client: z
    .union(
      [
        clientStatusSchema.transform((status) => [{ name: null, status }]),
        z
          .record(z.string(), clientStatusSchema)
          .transform((own) => Object.entries(own).map(([name, status]) => ({ name, status }))),
      ],
      {
        error: `expected one of ${clientStatusSchema.options.join(', ')}, or { NAME: committed } for a named command`,
      },
    )
    .optional(),
};

export const expectationSchema = z.strictObject(expectationShape);
export type Expectation = Readonly<z.infer<typeof expectationSchema>>;

/** A scenario action that waits until the given expectation holds, before the step's next action. */
export const awaitSchema = z.strictObject({ type: z.literal('await'), ...expectationShape });

export function nodesExpected(expectation: Expectation): NodeId[] {
  const { leader, role, term, votedFor, commitIndex, matchIndex, log, value, loses } = expectation;
  const on = (all: OnNodes<unknown> | undefined): (NodeId | null)[] => (all ?? []).map(({ node }) => node);
  const voted = (votedFor ?? []).map((each) => each.value);
  return [
    typeof leader === 'number' ? leader : null,
    ...[role, term, votedFor, commitIndex, log].flatMap(on),
    ...(value ?? []).flatMap((each) => on(each.on)),
    ...voted,
    ...(matchIndex ?? []).flatMap((known) => [known.leader, known.node]),
    ...(loses ?? []),
  ].filter((node) => node !== null);
}
