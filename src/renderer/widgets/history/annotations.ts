import type { LabEvent } from '../../../shared/cluster/labEvent';
import type { ColourName } from '../../../shared/figures/look';
import { rangeInWords } from '../../basics/format';
import { fitting, placeLabels, textWidth, type Interval, type LabelWish, type PlacedLabel } from './labels';
import { markWords } from './markWords';
import type { Outage } from '../../state/cluster/outages';
import { outageLabels, splitWords } from './outageWords';
import type { Scene } from './scene';
import { isMeasured, secondsAgo, timeTicks, type Piece } from './timeAxis';

export interface Note extends LabelWish {
  readonly colour: ColourName;
  /** The outage that the note describes, if any. */
  readonly outage?: Outage;
}

/** The consecutive pieces of one fast measurement. */
export interface MeasuredPart extends Interval {
  readonly pieces: readonly Piece[];
}

export interface Annotations {
  /** The faults and changes of settings that are not the start of an outage. */
  readonly marks: readonly Note[];
  readonly above: readonly PlacedLabel<Note>[];
  readonly between: readonly PlacedLabel<Note>[];
  readonly below: readonly PlacedLabel<Note>[];
}

/** Distance of a label between the panels from the line that it names, which runs through that row. */
const BESIDE_PX = 4;
const REPAIR = /^(heal|restart|start|resume|rejoin|mend|reset|add|no partition)\b/;

/**
 * Labels the outages, faults, measurements and times. Outages have the first claim to the row above the lanes, and
 * labels that find no room there move to the row between the panels.
 *
 * @param caption the part of the row between the panels that names the lower panel
 */
export function annotationsOf(
  pieces: readonly Piece[],
  { isTimed }: Scene,
  row: Interval,
  caption: Interval,
): Annotations {
  const live = pieces.filter((piece) => !isMeasured(piece));
  const parts = partsOf(pieces, ({ section }) => section.measured?.sinceMs);
  const noteOf = (piece: Piece, outage: Outage, texts: readonly string[]): Note => ({
    x: piece.x(outage.fromMs),
    texts,
    colour: 'bad',
    outage,
  });
  const outages = live
    .flatMap((piece) => piece.outages.map((outage) => noteOf(piece, outage, outageLabels(outage, isTimed))))
    .reverse();
  const splits = parts
    .flatMap((part) => part.pieces)
    .flatMap((piece) =>
      piece.outages
        .filter(({ splitVotes }) => splitVotes > 0)
        .map((outage) => noteOf(piece, outage, [splitWords(outage)])),
    );
  const marks = live.flatMap(marksOf).reverse();

  const above = [...parts.flatMap((part) => centred(measurementTitles(part), part))];
  const titled = parts.map(({ left, right }) => ({ left, right }));
  const between: PlacedLabel<Note>[] = [];
  const isFault = ({ colour }: Note) => colour === 'bad' || colour === 'good';
  for (const notes of [outages, marks.filter(isFault), marks.filter((note) => !isFault(note)), splits]) {
    // Above the lanes, a measurement's title would push its split votes over the live cluster.
    const first = notes === splits ? [] : placeLabels(notes, row, [...titled, ...above]);
    above.push(...first);
    const rest = notes.filter((note) => !first.some(({ wish }) => wish === note));
    between.push(
      ...placeLabels(
        rest.map((note) => ({ ...note, x: note.x + BESIDE_PX })),
        row,
        [caption, ...between],
      ),
    );
  }

  const ranges = partsOf(pieces, ({ section }) => section.measured && rangeInWords(section.cluster.settings));
  const below = ranges.flatMap((part) => centred(rangeTitles(part), part));
  for (const piece of live.toReversed())
    for (const atMs of timeTicks(piece, piece.nowMs)) {
      const words = secondsAgo((atMs - piece.nowMs) / 1000);
      const half = textWidth(words) / 2;
      const left = Math.min(piece.x(atMs) - half, row.right - 2 * half);
      const label = centred([words], { left, right: left + 2 * half + 1 }, 'soft');
      if (below.every((other) => other.right + 6 < left || other.left - 6 > left + 2 * half))
        below.push(...label);
    }
  return { marks, above, between, below };
}

function marksOf({ section, outages, fromMs, x }: Piece): Note[] {
  const causes = new Set(outages.map(({ cause }) => cause));
  return section.marks
    .filter((event) => event.atMs >= fromMs && !causes.has(event))
    .map((event) => ({ x: x(event.atMs), texts: markWords(event), colour: colourOf(event) }));
}

function colourOf({ kind, marker }: LabEvent): ColourName {
  if (kind === 'fault') return REPAIR.test(marker ?? '') ? 'good' : 'bad';
  return kind === 'retune' ? 'accent' : 'soft';
}

/** Groups consecutive pieces that have the same key. Pieces without a key belong to no group. */
export function partsOf(
  pieces: readonly Piece[],
  keyOf: (piece: Piece) => string | number | null | undefined,
): readonly MeasuredPart[] {
  const parts: MeasuredPart[] = [];
  let lastKey: ReturnType<typeof keyOf>;
  for (const piece of pieces) {
    const key = keyOf(piece);
    if (key !== null && key !== undefined) {
      const open = key === lastKey ? parts.pop() : undefined;
      parts.push({
        left: open?.left ?? piece.left,
        right: piece.right,
        pieces: [...(open?.pieces ?? []), piece],
      });
    }
    lastKey = key;
  }
  return parts;
}

function measurementTitles({ pieces }: MeasuredPart): readonly string[] {
  const [first, last] = [pieces[0], pieces.at(-1)];
  if (first === undefined || last === undefined) return [];
  const { stretch, measured } = last.section;
  const firstMs = stretch.clusterMs(first.section.stretch.realMs(first.fromMs));
  const seconds = (fromMs: number) => Math.round((last.toMs - fromMs) / 1000);
  const [shown, whole] = [seconds(firstMs), seconds(stretch.clusterMs(measured?.sinceMs ?? 0))];
  const title = `a separate, measured cluster${stretch.factor > 1 ? `, in ${stretch.factor}× slow motion` : ''}`;
  const excerpt = shown < whole ? [`${title}: last ${shown} s of ${whole}`] : [];
  return [...excerpt, title, 'a separate, measured cluster', 'measured cluster', 'measured'];
}

function rangeTitles({ pieces }: MeasuredPart): readonly string[] {
  return pieces.slice(0, 1).flatMap(({ section }) => {
    const range = rangeInWords(section.cluster.settings);
    return [`timeout ${range}`, range];
  });
}

function centred(
  texts: readonly string[],
  { left, right }: Interval,
  colour: ColourName = 'accent',
): PlacedLabel<Note>[] {
  const text = fitting(texts, right - left);
  if (text === undefined) return [];
  const [x, half] = [(left + right) / 2, textWidth(text) / 2];
  return [{ wish: { x, texts, colour }, text, left: x - half, right: x + half }];
}
