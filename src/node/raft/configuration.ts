import type { LogIndex, NodeId } from '../../shared/basics/ids';
import type { Configuration, Entry, ServerChange } from './types';

export interface ConfigurationAt {
  readonly index: LogIndex;
  readonly configuration: Configuration;
}

/** Encoded size of a configuration in an AppendEntries, in an InstallSnapshot and on disk, bytes. */
export const CONFIGURATION_BYTES = 8;

export function isMember({ voters, learners }: Configuration, server: NodeId): boolean {
  return voters.includes(server) || learners.includes(server);
}

export function changed({ voters, learners }: Configuration, { type, server }: ServerChange): Configuration {
  const others = (servers: readonly NodeId[]): NodeId[] => servers.filter((other) => other !== server);
  return {
    voters: others(voters),
    learners: type === 'add' ? inOrder([...learners, server]) : others(learners),
  };
}

function inOrder(servers: readonly NodeId[]): NodeId[] {
  return servers.toSorted((a, b) => a - b);
}

export function promoted({ voters, learners }: Configuration, learner: NodeId): Configuration {
  return { voters: inOrder([...voters, learner]), learners: learners.filter((other) => other !== learner) };
}

/**
 * Tracks the configurations in a log. The latest is in effect, committed or not (thesis §4.1). If its entry is
 * overwritten, the previous configuration takes effect again.
 */
export class Configurations {
  /** The log's configurations, oldest first and never empty. The first precedes all entries that can be overwritten. */
  #all: ConfigurationAt[];

  /**
   * @param first the configuration in effect at `first.index`; configuration entries up to that index are skipped
   * @param base the log index just before the first of `entries`
   */
  constructor(first: ConfigurationAt, base: LogIndex, entries: readonly Entry[]) {
    this.#all = [first];
    entries.forEach((entry, place) => {
      const index = base + place + 1;
      if (index > first.index) this.appended(index, entry);
    });
  }

  get latest(): ConfigurationAt {
    return found(this.#all.at(-1));
  }

  /** Returns the last configuration at or before `commitIndex`, followed by all later, uncommitted ones. */
  open(commitIndex: LogIndex): readonly ConfigurationAt[] {
    const committed = this.#before(commitIndex);
    return this.#all.filter(({ index }) => index >= committed.index);
  }

  /** Returns the configuration in effect at log index `index`, which must not precede the log's base. */
  at(index: LogIndex): Configuration {
    return this.#before(index).configuration;
  }

  appended(index: LogIndex, { configuration }: Entry): void {
    if (configuration !== undefined) this.#all.push({ index, configuration });
  }

  truncatedFrom(index: LogIndex): void {
    if (this.latest.index >= index) this.#all = this.#all.filter((one) => one.index < index);
  }

  /** Drops the configurations that are obsolete after compacting the log up to `index`. */
  compactedTo(index: LogIndex): void {
    this.#all = [...this.open(index)];
  }

  #before(index: LogIndex): ConfigurationAt {
    return found(this.#all.findLast((one) => one.index <= index) ?? this.#all[0]);
  }
}

function found(one: ConfigurationAt | undefined): ConfigurationAt {
  if (one === undefined) throw new Error('a log has no configuration at all');
  return one;
}
