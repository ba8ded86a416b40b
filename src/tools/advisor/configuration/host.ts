import { LimitError, MAX_CONFIGURATION_READING } from '../../../shared/basics/limits';

/** A host, service or command that a configuration lists. It need not run the system in question. */
export interface Host {
  readonly name: string;
  /**
   * A `machine` of an inventory may run several systems. A `template` may stand for any number of servers. A `file`
   * configures the system in question unless its kinds name only another.
   */
  readonly form?: 'machine' | 'template' | 'file';
  /** The names of the host's images, programs, roles or groups, as far as the text gives them. */
  readonly kinds: readonly string[];
  /** The words of the host's command and environment, which tell a server from a client. */
  readonly command?: string;
  /** The sections that apply to this host in particular. An earlier layer overrides a later one. */
  readonly layers: readonly (readonly string[])[];
  /** The sections that apply unless the host overrides them. They do not show that it runs the system. */
  readonly shared: readonly string[];
}

/** The fixed cost of reading one host, in the characters of `MAX_CONFIGURATION_READING`. */
export const HOST_COST = 5000;

/** @throws LimitError if reading a configuration once for each host takes too many characters */
export function checkReading(characters: number): void {
  if (characters > MAX_CONFIGURATION_READING)
    throw new LimitError(
      'This text lists too many hosts for its length. Provide only the servers that differ.',
    );
}

/** Returns a name without the numbers or the last letter that tell like hosts apart: `etcd-` for `etcd-2`. */
export function stemOf(name: string): string {
  return name.replaceAll(/\d+|(?<![a-z])[a-z]$/gi, '');
}
