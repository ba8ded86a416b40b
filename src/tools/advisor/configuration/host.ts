/** A host, service or command that a configuration lists. It need not run the system in question. */
export interface Host {
  readonly name: string;
  /** What the host runs, as far as the text says: the names of its images, programs, roles or groups. */
  readonly kinds: readonly string[];
  /** The words of the host's command and environment, which tell a server from a client. */
  readonly command?: string;
  /** The sections that apply to this host in particular. An earlier layer overrides a later one. */
  readonly layers: readonly (readonly string[])[];
  /** The sections that apply to every host unless it overrides them. */
  readonly shared: readonly string[];
}
