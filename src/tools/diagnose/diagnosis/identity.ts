import type { Sign } from '../logs/dialect';
import { TRAITS } from '../systemTraits';
import { Aliases, isAnonymous, kindsOf, type AliasGroup } from './aliases';
import { NEARBY_MS } from './episode';
import { placeAfter } from './member';
import { mentionsIn, type Mention } from './mentions';
import { DISORDER_MS, type StreamLines } from './streamLines';
import { namesOfStream } from './streamNames';
import { overlap, partsOf, type Part } from './writers';

const ROTATION = /(?:[.-]\d[\d-]*)?(?:\.gz)?$/;

/**
 * Decides who is who. Two references are the same server if they share an `AliasGroup`, and different servers if
 * `areDistinct`. Otherwise the logs do not say, and nothing may be concluded from their being two.
 */
export class Identity {
  readonly #aliases = new Aliases();
  readonly #mentions: ReadonlyMap<Part, readonly Mention[]>;
  /** For each log, the aliases that cannot be its writer's. */
  readonly #others: ReadonlyMap<Part, readonly string[]>;
  readonly #parts: readonly Part[];
  readonly #roles = new Map<AliasGroup, { readonly atMs: number; readonly isLearner: boolean }[]>();

  constructor(streams: readonly StreamLines[]) {
    const aliases = this.#aliases;
    for (const sign of streams.flatMap(({ lines }) => lines.flatMap(({ signs }) => signs))) {
      if (sign.type === 'aliases') aliases.join(sign.aliases, sign.name);
      else if (sign.type === 'self') aliases.of(sign.alias);
      else if ('peer' in sign && sign.peer !== undefined) aliases.of(sign.peer);
    }
    aliases.joinHosts();
    this.#parts = streams.flatMap((stream) => partsOf(stream, aliases));
    this.#mentions = new Map(this.#parts.map((part) => [part, mentionsIn(part)]));
    this.#others = new Map(
      [...this.#mentions].map(([part, mentions]) => {
        // The excerpts of an unnamed paste may have different writers, who name each other, so only the last counts.
        const sinceMs = part.stream.source === '' ? (part.cuts.at(-1)?.toMs ?? 0) : 0;
        const others = mentions.filter(({ isOther, atMs }) => isOther && atMs >= sinceMs);
        return [part, [...new Set(others.map(({ alias }) => alias))]];
      }),
    );
    this.#joinSequels();
    this.#joinByStreamName();
    this.#joinLeaders();
    this.#joinLostLeaders();
    for (const { signs, atMs } of streams.flatMap(({ lines }) => lines).sort((a, b) => a.atMs - b.atMs))
      for (const { alias, isLearner, isHint } of signs.filter((sign) => sign.type === 'role')) {
        const known = this.#roles.get(this.of(alias)) ?? [];
        if (known.length === 0 || !isHint) known.push({ atMs, isLearner });
        this.#roles.set(this.of(alias), known);
      }
  }

  of(alias: string): AliasGroup {
    return this.#aliases.of(alias);
  }

  inGossip(sign: Extract<Sign, { type: 'gossip' }>): AliasGroup | undefined {
    return this.#aliases.findInGossip(sign);
  }

  /** Whether the last line on a server's role by `ms`, or else the first, gives it no vote. */
  isLearnerAt(group: AliasGroup, ms: number): boolean {
    const all = this.#roles.get(group) ?? [];
    return all[Math.max(0, placeAfter(all, ms) - 1)]?.isLearner === true;
  }

  /** The logs of each server that has any. */
  get logs(): Map<AliasGroup, Part[]> {
    return Map.groupBy(this.#parts, ({ writer }) => this.of(writer));
  }

  /** The servers that the logs show to be Raft members, each with the time of its first appearance. */
  get voters(): Map<AliasGroup, number> {
    const since = new Map<AliasGroup, number>();
    const add = (group: AliasGroup, ms: number): void => {
      since.set(group, Math.min(ms, since.get(group) ?? Infinity));
    };
    // A server may run for a while before it joins, so its log counts from its first line about any server.
    for (const [{ writer, span }, own] of this.#mentions)
      add(this.of(writer), own[0]?.atMs ?? span?.toMs ?? 0);
    const mentions = [...this.#mentions.values()].flat();
    const voting = new Set(mentions.flatMap(({ alias, isVoter }) => (isVoter ? this.of(alias) : [])));
    for (const { alias, atMs } of mentions) {
      const group = this.of(alias);
      if (voting.has(group) || group.name !== null || group.aliases.length > 1) add(group, atMs);
    }
    return since;
  }

  /** Whether two groups are certainly different servers: they have different IDs, names, addresses or logs. */
  areDistinct(a: AliasGroup, b: AliasGroup): boolean {
    if (a === b) return false;
    const kinds = kindsOf(a);
    if (kindsOf(b).some((kind) => kinds.includes(kind))) return true;
    const [ofA, ofB] = [this.#partsOf(a), this.#partsOf(b)];
    const names = (parts: readonly Part[], other: AliasGroup): boolean =>
      parts.some((part) => this.#others.get(part)?.some((alias) => this.of(alias) === other));
    return names(ofA, b) || names(ofB, a) || ofA.some((one) => ofB.some((other) => areOfTwo(one, other)));
  }

  #partsOf(group: AliasGroup): Part[] {
    return this.#parts.filter(({ writer }) => this.of(writer) === group);
  }

  #joinUnlessDistinct(a: string, b: string): void {
    if (this.of(a) !== this.of(b) && !this.areDistinct(this.of(a), this.of(b))) this.#aliases.join([a, b]);
  }

  /** Joins an anonymous log to the other rotated files, or excerpts, of the same origin. */
  #joinSequels(): void {
    const whole = this.#parts.filter(({ isShared }) => !isShared);
    for (const part of whole.filter(({ writer }) => isAnonymous(writer))) {
      const siblings = whole.filter((other) => other !== part && originOf(other) === originOf(part));
      const sibling = siblings.find(({ writer }) => !isAnonymous(writer)) ?? siblings[0];
      if (sibling !== undefined && siblings.every((other) => !overlap(part, other)))
        this.#aliases.join([sibling.writer, part.writer]);
    }
  }

  /** Joins a log to the server that its file, host or caption is named after. */
  #joinByStreamName(): void {
    for (const { stream, writer } of this.#parts.filter(({ isShared }) => !isShared)) {
      const own = this.of(writer);
      const [group] = namesOfStream(stream).flatMap((name) => {
        const named = this.#aliases.findOnHost(name);
        const fits = named && (!this.areDistinct(own, named) || (isAnonymous(writer) && named.name === name));
        return fits === true ? named : [];
      });
      if (group !== undefined) this.#aliases.join([writer, ...group.aliases]);
    }
  }

  /** Joins the names that different lines give to the leader of one term or, without terms, of one moment. */
  #joinLeaders(): void {
    const claims = [...this.#mentions]
      .flatMap(([{ span }, mentions]) => (span === null ? [] : mentions))
      .filter(({ leadsTerm }) => leadsTerm !== undefined)
      .sort((a, b) => a.atMs - b.atMs);
    const hasTerms = this.#parts.every(
      ({ stream }) => TRAITS[stream.dialect.system].leaderLoggedBy === 'all',
    );
    if (hasTerms) claims.sort((a, b) => (a.leadsTerm ?? 0) - (b.leadsTerm ?? 0));
    const tried = new Set<string>();
    for (const [at, { alias, atMs, leadsTerm }] of claims.entries()) {
      const last = claims[at - 1];
      if (last === undefined || (hasTerms ? last.leadsTerm !== leadsTerm : atMs - last.atMs > DISORDER_MS))
        continue;
      const pair = `${last.alias} ${alias}`;
      if (!tried.has(pair)) this.#joinUnlessDistinct(last.alias, alias);
      tried.add(pair);
    }
  }

  /** Joins an anonymous leader that steps down to the peer whose loss the followers log at about the same time. */
  #joinLostLeaders(): void {
    const signs = ({ lines }: Part) =>
      lines.flatMap(({ signs: own, atMs }) => own.map((sign) => ({ sign, atMs })));
    for (const part of this.#parts) {
      if (part.span === null || !this.of(part.writer).aliases.every(isAnonymous)) continue;
      const exit = signs(part).find(({ sign }) => sign.type === 'quorumLost' || sign.type === 'deposed');
      if (exit === undefined) continue;
      const lost = this.#parts
        .flatMap(signs)
        .filter(({ atMs }) => Math.abs(atMs - exit.atMs) < NEARBY_MS)
        .flatMap(({ sign }) => (sign.type === 'leaderLost' ? (sign.peer ?? []) : []));
      if (lost[0] !== undefined && new Set(lost.map((alias) => this.of(alias))).size === 1)
        this.#joinUnlessDistinct(lost[0], part.writer);
    }
  }
}

/** Whether two logs have different writers. An unnamed excerpt may continue another log of the same paste. */
function areOfTwo(a: Part, b: Part): boolean {
  const isUnnamed = a.stream.file === b.stream.file && [a, b].some(({ stream }) => stream.source === '');
  return (a.stream !== b.stream && !isUnnamed) || overlap(a, b);
}

/** Returns a key shared by the rotated files of one log, or by excerpts of one pod's log. */
function originOf({ stream }: Part): string {
  return stream.source === '' ? stream.file.replace(ROTATION, '') : stream.source;
}
