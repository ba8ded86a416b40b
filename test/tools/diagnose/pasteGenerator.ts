import { seededRandom } from '../../../src/node/random';
import { RECORDINGS } from './recordedTruth';

const CAPTIONS = [
  (member) => `--- ${member}.log`,
  (member) => `==> ${member}.log <==`,
  (member) => `${member}:`,
  (member) => `### Logs from ${member}`,
  (member) => `$ docker logs ${member}`,
  () => '...',
];
const OMISSION = { text: '...', time: null };

const each = (change) => (lines, paste) =>
  lines.map((line) => (line === OMISSION ? line : { ...line, text: change(line.text, line.time, paste) }));
const folded = (cut) => (lines, paste) =>
  lines.flatMap((line) => cut(line.text, paste.width).map((text) => ({ ...line, text })));
const atWidth = (text, width) => text.match(new RegExp(`.{1,${width}}`, 'g')) ?? [''];
const atSpaces = (text, width) =>
  text.match(new RegExp(`.{1,${width}}$|.{0,${width - 1}} |.{${width}}`, 'g')) ?? [''];

/** Each shape changes one member's lines. A shape is applied after those above it. */
const SHAPES = {
  'newest first': (lines) => lines.toReversed(),
  journal: each(
    (text, time, { member, program }) =>
      `Dec ${time.slice(8, 10)} ${time.slice(11)} ${member} ${program}[811]: ${text}`,
  ),
  kubectl: each((text, _, { member, program }) => `[pod/${member}/${program}] ${text}`),
  wrapped: folded(atWidth),
  'wrapped and trimmed': folded((text, width) => atWidth(text, width).map((piece) => piece.trimEnd())),
  'wrapped at spaces': folded(atSpaces),
  indented: each((text) => `    ${text}`),
  quoted: each((text) => `> ${text}`),
};
/** A paste has at most one shape of each group. */
const GROUPS = [
  ['newest first', null, null, null],
  ['journal', 'kubectl', null, null],
  ['wrapped', 'wrapped', 'wrapped and trimmed', 'wrapped at spaces', null, null, null, null],
  ['indented', 'quoted', null, null],
];

/** Cuts some members' logs near a fault, and returns them pasted plainly and in a random shape. */
export function pasteFor(seed: number) {
  const random = seededRandom(seed, 0);
  const pick = <T>(items: readonly T[]): T => items[Math.floor(random() * items.length)]!;
  const recording = pick(RECORDINGS);
  const all = Object.keys(recording.lines);
  const members = pick([[pick(all)], [pick(all)], all.toSpliced(all.indexOf(pick(all)), 1), all]);
  const faultMs = pick<number>(recording.faultsMs);
  const parts = members.map((member) => {
    const lines: { ms: number }[] = recording.lines[member];
    const fault = lines.findIndex(({ ms }) => ms >= faultMs - 1000);
    const from = Math.max(0, (fault < 0 ? lines.length - 5 : fault) + pick([-30, -10, -3, 0, 0, 5, 15, 40]));
    const [start, length] = [Math.min(from, lines.length - 3), pick([8, 15, 30, 60, 120])];
    const first = lines.slice(start, start + length);
    const second = random() < 0.25 ? lines.slice(start + length + pick([3, 10, 40])).slice(0, 20) : [];
    return { member, lines: second.length === 0 ? first : [...first, OMISSION, ...second] };
  });
  const caption = pick(CAPTIONS);
  const hasNames = members.length > 1 && caption('m') !== '...';
  // A prefix names the member, which is more than a shape unless a caption does too.
  const shapes = GROUPS.flatMap((group) => pick(group) ?? []);
  const hasPrefixes = shapes.includes('journal') || shapes.includes('kubectl');
  const isCaptioned = hasNames || hasPrefixes;
  const heading = isCaptioned ? (hasNames ? caption : CAPTIONS[1]) : members.length > 1 ? caption : null;
  const width = pick([80, 100, 120, 132, 160, 200, 70 + Math.floor(random() * 150)]);
  const program = { nats: 'nats-server', ovsdb: 'ovsdb-server' }[recording.system] ?? recording.system;
  const textIn = (names) =>
    parts
      .flatMap(({ member, lines }) => [
        ...(heading === null ? [] : [heading(member)]),
        ...names
          .reduce((shaped, name) => SHAPES[name](shaped, { member, program, width }), lines)
          .map(({ text }) => text),
      ])
      .join('\n')
      .concat('\n');
  const shown = parts.map(({ member, lines }) => ({
    member,
    lines: lines.filter((line) => line !== OMISSION),
  }));
  return {
    recording,
    parts: shown,
    shapes,
    hasPrefixes,
    hasCaptions: isCaptioned || members.length === 1,
    plain: textIn([]),
    shaped: textIn(shapes),
  };
}
