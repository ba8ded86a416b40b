import type { Sign } from '../logs/dialect';
import type { AliasGroup, Aliases } from './aliases';
import { NEARBY_MS } from './episode';
import { DISORDER_MS } from './streamLines';
import { namesOfStream } from './streamNames';
import type { Part } from './writers';

const ROTATION = /(?:[.-]\d[\d-]*)?(?:\.gz)?$/;

/** Matches logs that do not identify their writer to the members that other logs name. */
export function nameAnonymous(all: readonly Part[], aliases: Aliases): void {
  const leaders = new Map(
    all
      .flatMap((part) => signsIn(part, 'leads'))
      .flatMap(({ term, alias }) => (alias === undefined ? [] : [[term, alias]])),
  );
  const parts = all.filter(({ isShared }) => !isShared);
  for (const part of parts.filter(({ isAnonymous }) => isAnonymous)) {
    const siblings = parts.filter((other) => other !== part && originOf(other) === originOf(part));
    const isSequel = siblings.every((other) => !overlap(part, other));
    const [sibling] = siblings.sort((a, b) => Number(a.isAnonymous) - Number(b.isAnonymous));
    if (isSequel && sibling !== undefined) aliases.join([sibling.writer, part.writer]);
    const [leader] = signsIn(part, 'leads').flatMap(({ term, alias }) =>
      alias === undefined ? (leaders.get(term) ?? []) : [],
    );
    if (leader !== undefined) aliases.join([leader, part.writer]);
  }
  const taken = new Set(parts.map(({ writer }) => aliases.of(writer)));
  const claim = (part: Part, group: AliasGroup | undefined): void => {
    if (group !== undefined) taken.add(aliases.join([part.writer, ...group.aliases]) ?? group);
  };
  const isFree = (part: Part, group: AliasGroup | undefined): boolean =>
    group !== undefined &&
    !taken.has(group) &&
    !signsIn(part, 'peerLost').some(({ peer }) => peer !== undefined && aliases.of(peer) === group);
  for (const part of parts) {
    const named = namesOfStream(part.stream).flatMap((name) => {
      const group = aliases.findOnHost(name);
      return isFree(part, group) || (part.isAnonymous && group?.name === name) ? [group] : [];
    });
    claim(part, named[0]);
  }
  const unmatched = parts.filter(({ writer }) =>
    aliases.of(writer).aliases.every((one) => one.startsWith('\0')),
  );
  const losses = unmatched.length === 0 ? [] : all.flatMap((part) => signsIn(part, 'leaderLost'));
  for (const part of unmatched) {
    // Identify a leader that steps down as the peer whose loss the followers log at about the same time.
    const [exit] = signsIn(part, 'quorumLost', 'deposed');
    const lost = losses.filter(({ atMs }) => exit !== undefined && Math.abs(atMs - exit.atMs) < NEARBY_MS);
    const [leader, other] = new Set(lost.flatMap(({ peer }) => (peer === undefined ? [] : aliases.of(peer))));
    if (part.span !== null && other === undefined && isFree(part, leader)) claim(part, leader);
  }
}

function signsIn<T extends Sign['type']>(
  { lines }: Part,
  ...types: T[]
): (Extract<Sign, { type: T }> & { atMs: number })[] {
  const isWanted = (sign: Sign): sign is Extract<Sign, { type: T }> =>
    types.some((type) => type === sign.type);
  return lines.flatMap(({ signs, atMs }) => signs.filter(isWanted).map((sign) => ({ ...sign, atMs })));
}

/** Returns a key shared by the rotated files of one log, or by excerpts of one pod's log. */
function originOf({ stream }: Part): string {
  return stream.source === '' ? stream.file.replace(ROTATION, '') : stream.source;
}

export function overlap({ span: a }: Part, { span: b }: Part): boolean {
  return a === null || b === null || Math.min(a.toMs, b.toMs) - Math.max(a.fromMs, b.fromMs) > DISORDER_MS;
}
