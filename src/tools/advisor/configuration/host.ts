/** A host, service or command that a configuration lists. It need not run the system in question. */
export interface Host {
  readonly name: string;
  /** The names of the host's images, programs, roles or groups, as far as the text gives them. */
  readonly kinds: readonly string[];
  /** The words of the host's command and environment, which tell a server from a client. */
  readonly command?: string;
  /** The sections that apply to this host in particular. An earlier layer overrides a later one. */
  readonly layers: readonly (readonly string[])[];
  /** The sections that apply to every host unless it overrides them. */
  readonly shared: readonly string[];
}
