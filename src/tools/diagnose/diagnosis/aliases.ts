/** Masked in a paste, or the same on every host. */
const NOT_UNIQUE = /xx|x\.x|\*|<|0\.0\.0\.0|\[::\]|redacted/i;

/** The IDs, names and addresses that stand for one member. */
export interface AliasGroup {
  readonly aliases: string[];
  name: string | null;
}

export class Aliases {
  readonly #groups = new Map<string, AliasGroup>();

  find(alias: string): AliasGroup | undefined {
    return this.#groups.get(alias);
  }

  /** The group of an alias, which is new if the alias is. */
  of(alias: string): AliasGroup {
    const group = this.#groups.get(alias) ?? { aliases: [alias], name: null };
    this.#groups.set(alias, group);
    return group;
  }

  /** Members with different names stay apart, because addresses are reused. */
  join(aliases: readonly string[], name?: string): AliasGroup | undefined {
    let joined: AliasGroup | undefined;
    for (const alias of name === undefined ? aliases : [name, ...aliases]) {
      if (alias !== name && NOT_UNIQUE.test(alias)) continue;
      const group = this.of(alias);
      if (alias === name) group.name ??= name;
      joined ??= group;
      if (group === joined || (group.name !== null && joined.name !== null)) continue;
      joined.name ??= group.name;
      for (const other of group.aliases) {
        joined.aliases.push(other);
        this.#groups.set(other, joined);
      }
    }
    return joined;
  }
}
