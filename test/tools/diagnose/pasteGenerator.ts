import { seededRandom } from '../../../src/node/random';
import { RECORDINGS } from './recordedTruth';

const CAPTIONS = [
  (member) => `--- ${member}.log`,
  (member) => `==> ${member}.log <==`,
  (member) => `${member}:`,
  (member) => `### Logs from ${member}`,
  (member) => `$ docker logs ${member}`,
  (member) => `$ docker logs -f --tail 200 ${member} 2>&1 | grep -v "debug|trace"`,
  (member) => `ops@laptop:~$ kubectl -n prod-1 logs ${member} -c main --since 1h`,
  (member) => `kubectl logs --namespace kube-system -p pod/${member} >out.txt`,
  (member) => `$ ssh -i key1 -t ops@${member} sudo journalctl -u raft`,
  (member) => `[root@${member} ~]# tail -n 50 /var/log/server.log`,
  (member) => `root@bastion1:/tmp# grep -v debug logs/${member}.log`,
];
/** Lines between logs that name no member. */
const SEPARATORS = [
  '...',
  '...',
  '### Log output',
  '**Attempt 2**',
  '=== after upgrading to v1.2.3 ===',
  '$ kubectl logs -n prod-1 -l app=raft --tail 50',
  '$ docker logs $(docker ps -q) 2>&1',
  'ops@laptop:~$ cat output.txt',
];
/** Text before a line that names no member. */
const JUNK = [
  (at) => `Line ${at}: `,
  (at) => `\tLine ${at}: `,
  (at) => `log.go:${100 + (at % 3)}: `,
  (at) => `${at}→`,
  (at) => `${at} | `,
  (at) => `[thread-${at % 2}] `,
  (at) => ['stdout: ', 'Error: ', '[main] '][at % 3],
  (at) => (at % 7 === 3 ? '^C' : ''),
];
/** Error pages that a proxy returns, as they continue the log line that quotes them. */
const PAGES = [
  ['<html>', '<head><title>502 Bad Gateway</title></head>', '<body>', 'nginx', '</body>', '</html>'],
  [
    '<!DOCTYPE html>',
    '<style>',
    '#header {',
    '  width:',
    '  100% ;',
    '}',
    '</style>',
    '### Error ###',
    '$ 0 due',
  ],
  ['<html><body>', '=== Access denied ===', 'Details:', '**Contact your administrator**', '</body></html>'],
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
  'one line late': (lines, { place }) => {
    const at = Math.floor(place * (lines.length - 6)) + 1;
    const few = lines.slice(at, at + 4);
    // Lines with the same timestamp could not be put back in order.
    const isDistinct = lines.filter(({ ms }) => Math.abs(ms - few[0]?.ms) < 1).length === 1;
    const canMove = at > 0 && isDistinct && lines.slice(at, at + 5).every((line) => line.isDated);
    return canMove ? lines.toSpliced(at, 4, ...few.slice(1), few[0]) : lines;
  },
  'newest first': (lines) => lines.toReversed(),
  journal: each(
    (text, time, { member, program }) =>
      `Dec ${time.slice(8, 10)} ${time.slice(11)} ${member} ${program}[811]: ${text}`,
  ),
  kubectl: each((text, _, { member, program }) => `[pod/${member}/${program}] ${text}`),
  junk: (lines, { junk }) =>
    lines.map((line, at) => (line === OMISSION ? line : { ...line, text: `${junk(at)}${line.text}` })),
  wrapped: folded(atWidth),
  'wrapped and trimmed': folded((text, width) => atWidth(text, width).map((piece) => piece.trimEnd())),
  'wrapped at spaces': folded(atSpaces),
  'wrapped, with a space after each piece': folded((text, width) =>
    atWidth(text, width).map((piece) => `${piece} `),
  ),
  'wrapped and padded to the width': folded((text, width) =>
    atWidth(text, width).map((piece) => piece.padEnd(width)),
  ),
  'padded beyond the width': folded((text, width) =>
    atWidth(text, width).map((piece) => piece.padEnd(Number(width) + 2)),
  ),
  'a quoted page': (lines, { place, page }) => {
    const at = Math.floor(place * (lines.length - 1)) + 1;
    return lines[at - 1] === OMISSION ? lines : lines.toSpliced(at, 0, ...page.map((text) => ({ text })));
  },
  indented: each((text) => `    ${text}`),
  quoted: each((text) => `> ${text}`),
};
/** A paste has at most one shape of each group. */
const GROUPS = [
  ['newest first', null, null, null],
  ['journal', 'kubectl', 'junk', null, null],
  [...Object.keys(SHAPES).filter((name) => /wrapped|padded/.test(name)), ...Array<null>(5).fill(null)],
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
  const [caption, separator, junk] = [pick(CAPTIONS), pick(SEPARATORS), pick(JUNK)];
  const hasNames = random() < (members.length > 1 ? 0.8 : 0.2);
  // A prefix names the member, which is more than a shape unless a caption does too.
  const shapes = GROUPS.flatMap((group) => pick(group) ?? []);
  const hasPrefixes = shapes.includes('journal') || shapes.includes('kubectl');
  const isCaptioned = hasNames || hasPrefixes;
  const heading = isCaptioned ? caption : members.length > 1 || random() < 0.5 ? () => separator : null;
  const width = pick([80, 100, 120, 132, 160, 200, 70 + Math.floor(random() * 150)]);
  const program = { nats: 'nats-server', ovsdb: 'ovsdb-server' }[recording.system] ?? recording.system;
  const [place, page] = [random(), pick(PAGES)];
  // Wrapping is detected from the lines that follow full ones, so a page is not combined with it.
  const mayHavePage = !shapes.some((name) => /wrapped|padded/.test(name));
  shapes.push(...pick([['one line late'], mayHavePage ? ['a quoted page'] : [], [], []]));
  shapes.sort((a, b) => Object.keys(SHAPES).indexOf(a) - Object.keys(SHAPES).indexOf(b));
  const textIn = (names) =>
    parts
      .flatMap(({ member, lines }) => [
        ...(heading === null ? [] : [heading(member)]),
        ...names
          .reduce(
            (shaped, name) => SHAPES[name](shaped, { member, program, width, junk, place, page }),
            lines,
          )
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
