import type { Sign } from '../logs/dialect';
import type { Aliases } from './aliases';
import { DISORDER_MS } from './streamLines';
import { namesOfStream } from './streamNames';
import type { Part } from './writers';

const ROTATION = /(?:[.-]\d[\d-]*)?(?:\.gz)?$/;

/** Connects logs that do not say who wrote them with the members that other logs name. */
export function nameAnonymous(all: readonly Part[], aliases: Aliases): void {
  const leaders = new Map(
    all.flatMap(leadsIn).flatMap(({ term, alias }) => (alias === undefined ? [] : [[term, alias]])),
  );
  const parts = all.filter(({ isShared }) => !isShared);
  for (const part of parts.filter(({ isAnonymous }) => isAnonymous)) {
    const siblings = parts.filter((other) => other !== part && originOf(other) === originOf(part));
    const isSequel = siblings.every((other) => !overlap(part, other));
    const [sibling] = siblings.sort((a, b) => Number(a.isAnonymous) - Number(b.isAnonymous));
    if (isSequel && sibling !== undefined) aliases.join([sibling.writer, part.writer]);
    const [leader] = leadsIn(part).flatMap(({ term, alias }) =>
      alias === undefined ? (leaders.get(term) ?? []) : [],
    );
    if (leader !== undefined) aliases.join([leader, part.writer]);
  }
  const taken = new Set(parts.map(({ writer }) => aliases.of(writer)));
  for (const { stream, writer, isAnonymous } of parts) {
    const name = namesOfStream(stream).find((one) => {
      const group = aliases.find(one);
      return group !== undefined && (!taken.has(group) || (isAnonymous && group.name === one));
    });
    if (name !== undefined) aliases.join([writer, name]);
  }
}

function leadsIn({ lines }: Part): Extract<Sign, { type: 'leads' }>[] {
  return lines.flatMap(({ signs }) => signs.filter((sign) => sign.type === 'leads'));
}

/** The same for rotated files, and for excerpts of one pod. */
function originOf({ stream }: Part): string {
  return stream.source === '' ? stream.file.replace(ROTATION, '') : stream.source;
}

export function overlap({ span: a }: Part, { span: b }: Part): boolean {
  return a === null || b === null || Math.min(a.toMs, b.toMs) - Math.max(a.fromMs, b.fromMs) > DISORDER_MS;
}
