import type { LoggedSystem } from '../../../shared/diagnosis/findings';

/** The parties to a complaint, as a remedy names them. */
export interface Parties {
  readonly system: LoggedSystem;
  /** The members that logged the complaint, such as "m1 and m2". */
  readonly members: string;
  /** The other ends that the lines name, or "its peers". */
  readonly peers: string;
}

/** A fault that a log states outright. No timeout cures one. */
export interface StatedCause {
  readonly id: string;
  /** Completes "m1 reports …" and "the election followed …". */
  readonly what: string;
  /**
   * `elections`: the fault can cost a leader or keep a member out of the cluster. `service`: the fault needs fixing, but
   * explains no election. `none`: the message is harmless, or only a symptom of what other lines show.
   */
  readonly harms: 'elections' | 'service' | 'none';
  /** Searched for in a warning or an error, from the start of its message. */
  readonly words: RegExp;
  /** A regular expression without groups for the start of such a message at level info. `words` must match too. */
  readonly notice?: string;
  /** One or two sentences that begin with the step to take. Absent if `harms` is `none`. */
  readonly remedy?: (parties: Parties) => string;
}

/** The first match counts. */
export const STATED_CAUSES: readonly StatedCause[] = [
  {
    id: 'cluster-id',
    what: 'a cluster ID mismatch',
    harms: 'elections',
    words: /cluster ID mismatch/i,
    remedy: ({ members, peers }) =>
      `Find out whether ${members} or ${peers} was bootstrapped as another cluster. Remove that member, move its data directory away, and add it again with --initial-cluster-state=existing.`,
  },
  {
    id: 'certificate',
    what: 'a rejected certificate',
    harms: 'elections',
    words: /x509: |tls: bad certificate/,
    remedy: ({ members, peers }) => `Check the peer certificates of ${members} and ${peers}.`,
  },
  {
    id: 'removed',
    what: 'a member that is not in the configuration',
    harms: 'elections',
    words: /node is not in configuration/,
    remedy: ({ peers }) => `Stop ${peers}, which was removed, or clear its data and join it again.`,
  },
  {
    id: 'refused',
    what: 'refused connections',
    harms: 'elections',
    words: /connection refused/i,
    remedy: ({ peers }) =>
      `Start ${peers}, and find out from the end of the log why it stopped: nothing listens on the peer port.`,
  },
  {
    id: 'slow-route',
    what: 'a route that was closed as a slow consumer',
    harms: 'elections',
    words: /rid:\d+ - .*Slow Consumer/,
    notice: String.raw`\S+ - rid:\d+ - Slow Consumer`,
    remedy: ({ members, peers }) => `Check the bandwidth from ${members} to ${peers}.`,
  },
];
