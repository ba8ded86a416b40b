import { FIRST_EPHEMERAL_PORT, type Sign } from '../logs/dialect';

/** Matches aliases that identify no member: redacted values and wildcard addresses. */
const NOT_UNIQUE = /xx|x\.x|\*|<|0\.0\.0\.0|\[::\]|redacted/i;
export const UUID = /^[\da-f]{8}-[\da-f-]{27}$/;
const ADDRESS = /^(?:\w+:\/\/|tcp:|ssl:)?(.*?)(?::(\d+))?$/;

const hostOf = (alias: string): string => ADDRESS.exec(alias)?.[1] ?? alias;
const isIp = (host: string): boolean => /^[\d.]+$|:/.test(host);
const shortHostOf = (alias: string): string => hostOf(alias).replace(/(?<=^[a-z][^.]*)\..*/i, '');

/** The IDs, names and addresses that refer to the same member. */
export interface AliasGroup {
  readonly aliases: string[];
  name: string | null;
}

/** Whether the alias stands for a log that does not name its writer. */
export const isAnonymous = (alias: string): boolean => alias.startsWith('\0');

/** Lists the kinds of alias that a group has. A server has one alias per kind, so two that differ are two servers. */
export function kindsOf({ aliases, name }: AliasGroup): string[] {
  return aliases.flatMap((alias) => {
    if (isAnonymous(alias) || NOT_UNIQUE.test(alias)) return [];
    const port = ADDRESS.exec(alias)?.[2];
    if (port === undefined) return alias === name ? 'name' : UUID.test(alias) ? 'uuid' : 'id';
    if (Number(port) >= FIRST_EPHEMERAL_PORT && /^(?:tcp|ssl):/.test(alias)) return [];
    return isIp(hostOf(alias)) ? 'ip' : 'host';
  });
}

export class Aliases {
  readonly #groups = new Map<string, AliasGroup>();

  of(alias: string): AliasGroup {
    const group = this.#groups.get(alias) ?? { aliases: [alias], name: null };
    this.#groups.set(alias, group);
    return group;
  }

  /** Finds the group with this alias, or else the group of the only member on the host of that name. */
  findOnHost(name: string): AliasGroup | undefined {
    const same = [...this.#groups.keys()].filter((alias) => shortHostOf(alias) === shortHostOf(name));
    const isOnlyOne = !this.#groups.has(name) && isOneEndpoint([name, ...same]);
    return this.#groups.get(isOnlyOne ? (same[0] ?? name) : name);
  }

  /**
   * Finds the server that gossips under `name` from `ip`. Adds no alias, because the agent may be a client on a server's
   * host, or a server's namesake in another datacenter.
   */
  findInGossip({ name, ip, isServer }: Extract<Sign, { type: 'gossip' }>): AliasGroup | undefined {
    const named = this.#groups.get(name);
    if (named !== undefined) return named;
    const isThere = (group: AliasGroup | undefined): group is AliasGroup => {
      const ips = group?.aliases.map(hostOf).filter(isIp) ?? [];
      return ips.length > 0 && ips.every((one) => one === ip || one === `[${ip}]`);
    };
    const local = this.#groups.get(name.replace(/\.[^.]+$/, ''));
    if (isThere(local)) return local;
    // The servers of a test cluster share the loopback address.
    if (!isServer || /^127\.|^::1$/.test(ip)) return undefined;
    const [only, other] = [...new Set(this.#groups.values())].filter(isThere);
    return other === undefined && only?.name === null ? only : undefined;
  }

  /** Joins `db1`, `db1.example.net` and `db1.example.net:8201`, unless another domain or port makes them ambiguous. */
  joinHosts(): void {
    for (const keyOf of [hostOf, shortHostOf])
      for (const same of Map.groupBy(this.#groups.keys(), keyOf).values())
        if (isOneEndpoint(same)) this.join(same);
  }

  /** Merges the aliases into one group. Groups with different names stay separate, because addresses are reused. */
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

function isOneEndpoint(aliases: readonly string[]): boolean {
  const ports = aliases.flatMap((alias) => ADDRESS.exec(alias)?.[2] ?? []);
  const domains = aliases.map(hostOf).filter((host) => host.includes('.'));
  return new Set(ports).size <= 1 && new Set(domains).size <= 1;
}
