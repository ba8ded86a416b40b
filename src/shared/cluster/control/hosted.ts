import * as z from 'zod/mini';

/**
 * The control channel between the lab and a host: a process that runs one node of many clusters. Each start of a node is
 * an instance with a number of its own. Messages travel in arrays, because a send costs more than its content.
 */

/** How punctual a host must be. */
export interface Hosting {
  /**
   * A node may wait this long for the processor and the disk without effect, ms: its clock counts from the deadline,
   * and what it sends still arrives on time, because no link is faster than this.
   */
  readonly absorbedMs: number;
  /** A host may let a deadline wait this long, to handle several in one turn, ms. */
  readonly slackMs: number;
}

/**
 * About the longest that a node with a process of its own takes for one step and its write on a fast disk, ms. A hosted
 * node that takes longer is taken to be waiting for other nodes.
 */
export const COUNTED_ACTION_MS = 1;

const HOST_ARGUMENT = '--host';

/** The arguments that make the node's program a host. */
export function hostArguments({ absorbedMs, slackMs }: Hosting): string[] {
  return [HOST_ARGUMENT, String(absorbedMs), String(slackMs)];
}

/** Null for the arguments of a single node. */
export function hostingIn(argv: readonly string[]): Hosting | null {
  const at = argv.indexOf(HOST_ARGUMENT);
  return at < 0 ? null : { absorbedMs: Number(argv[at + 1]), slackMs: Number(argv[at + 2]) };
}

export const toHostSchema = z.array(
  z.discriminatedUnion('type', [
    /** `message` is a `ToNode`. A `start` creates the instance. */
    z.object({ type: z.literal('node'), instance: z.int(), message: z.unknown() }),
    /** Crashes the instance at that time (monotonic ms), or at once if the time has passed. */
    z.object({ type: z.literal('drop'), instance: z.int(), atMs: z.number() }),
  ]),
);
export type ToHost = z.infer<typeof toHostSchema>[number];

export const fromHostSchema = z.array(
  z.discriminatedUnion('type', [
    /** `message` is a `ToLab`. */
    z.object({ type: z.literal('node'), instance: z.int(), message: z.unknown() }),
    /** The instance stopped running at `atMs`, and has released its port and log. */
    z.object({ type: z.literal('ended'), instance: z.int(), atMs: z.number() }),
  ]),
);
export type FromHost = z.infer<typeof fromHostSchema>[number];
