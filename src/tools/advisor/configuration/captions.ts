import { stemOf } from './host';

/** This file finds the lines at which a paste may pass from one file to the next. */

export interface Part {
  /** The host or the file that the part's caption names. Empty if the caption names neither. */
  readonly label: string;
  /** The part's captions without their hosts. The parts of like hosts have a shape in common. */
  readonly shapes: readonly string[];
  readonly text: string;
  /** Set if the caption cannot be a mere comment, as with a prompt or `# host 1`. */
  readonly isPlain: boolean;
}

interface Caption {
  readonly label?: string;
  readonly shape?: string;
  /** Set if the label is a host, whose parts all belong together. */
  readonly isHost?: true;
  readonly isPlain?: boolean;
  /** The part of the line that is configuration. */
  readonly kept?: string;
}

/** Recognises one kind of line that starts a part. */
type Boundary = (line: string) => Caption | null;

const LONGEST_CAPTION = 300;
const LONGEST_HEADING_WORDS = 5;
/** Captures the host and the command of a shell prompt: `root@n1:~# cat f`, `[root@n1 ~]$ cat f`, `$ cat f`. */
const PROMPT = /^(?:\[?[\w.-]+@([\w.-]+)[^$#%]{0,100}[$#%]|([\w.-]+)(?::\S{1,100})? ?\$|\$)(?: (.*))?$/;
const SSH_HOST = /^ssh (?:[\w.-]+@)?(\w[\w.-]*)/;
/** Captures the host in a heading of Ansible or parallel-ssh. */
const REMOTE_OUTPUT = /^(?:([\w.-]+) \| [A-Z]+ \| rc=\d+ >>|\[\d+\] [\d:]+ \[[A-Z]+\] (\S+))/;
/** Captures the words of a comment, or of a line between decorations: `# n1`, `==> n1 <==`, `n1:`. */
const HEADING =
  /^(?:(?:#|\/\/|[-=*]{2})[-=*#> ]*(?<!^--)(?![-=*#> ])(.*[^-=*#<: ])[-=*#<: ]*|(\w[\w. /-]*):)$/;
const NUMBERED_HOST =
  /(?<![\w./-])(?:(?:node|host|server|member|master|machine|controller|broker)[ -](?:\d+|[a-z])(?![\w.])|\d+(?:\.\d+){3})|^(?:on )?(?!ipv\d|v\d)[a-z][\w-]*\d(?:\.[a-z][\w-]*){2,}$|^(?:on )?(?!ipv\d|v\d)[a-z][\w-]*\d(?=$|:| [(/])/i;
const ALL_HOSTS = /^(?:(?:on|for) )?(?:all|every|each) (?:node|host|server|member|machine)s?$/i;
const PATH =
  /^(?:(?:file|source):? |(?:sudo )?(?:systemctl )?cat )?([\w.~@-]*\/[\w./@~-]+|[\w.@-]+\.(?:ya?ml|conf|(?:hcl|json)[\w.~-]*|toml|env|service|properties|sh|txt))$/i;
const DROP_IN = /\.service\.d\//;

function headingIn(line: string): string {
  if (line.length > LONGEST_CAPTION) return '';
  const [, decorated, beforeColon] = HEADING.exec(line) ?? [];
  return decorated ?? beforeColon ?? '';
}

const remoteHost: Boundary = (line) => {
  const [output, ansibleHost, parallelHost] = REMOTE_OUTPUT.exec(line) ?? [];
  if (output !== undefined)
    return { label: ansibleHost ?? parallelHost ?? '', shape: 'output', isHost: true, isPlain: true };
  const [, afterUser, alone, command = ''] = PROMPT.exec(line) ?? [];
  const label = SSH_HOST.exec(command)?.[1] ?? afterUser ?? alone;
  if (label === undefined) return null;
  const setsOptions = / --[a-z]|=/.test(command) && !command.includes('grep ');
  return {
    label,
    shape: stemOf(command.replaceAll(label, '')),
    isHost: true,
    isPlain: true,
    kept: setsOptions ? command : '',
  };
};

function hostHeading(names: ReadonlySet<string>): Boundary {
  return (line) => {
    const heading = headingIn(line) || (/^\[?([\w.-]{1,100}(?: \d)?)\]?$/.exec(line)?.[1] ?? '');
    if (ALL_HOSTS.test(heading)) return { label: 'common' };
    // A comment of one word may head a section. A line such as `=== alpha ===` is part of no file format.
    const isName = names.has(heading) || (/^[-=*]{2,} /.test(line) && /^[\w-]+$/.test(heading));
    const label = isName ? heading : NUMBERED_HOST.exec(heading)?.[0].replace(/^on /i, '');
    const isRemark = heading.includes('=') || heading.split(' ').length > LONGEST_HEADING_WORDS;
    if (label === undefined || isRemark) return null;
    return {
      label,
      shape: isName ? 'host' : stemOf(label.toLowerCase()),
      isHost: true,
      isPlain: label.includes(' '),
    };
  };
}

const pathHeading: Boundary = (line) => {
  const label = PATH.exec(PROMPT.exec(line)?.[3] ?? headingIn(line))?.[1];
  return label === undefined ? null : { label, shape: stemOf(label.replace(/(?<=host_vars\/).*/, '')) };
};

/** Recognises the name of a file. A systemd drop-in continues the unit before it. */
export const fileHeading: Boundary = (line) => (DROP_IN.test(line) ? null : pathHeading(line));

export const anyHeading: Boundary = (line) => (headingIn(line) === '' ? null : { label: headingIn(line) });

const opening =
  (pattern: RegExp): Boundary =>
  (line) =>
    pattern.test(line) ? { kept: line } : fileHeading(line);

const rule: Boundary = (line) => (/^(?:[-=]{3,}|```\w*)$/.test(line) ? {} : null);

export const SCRIPT_BOUNDARIES: readonly Boundary[] = [remoteHost, opening(/^#!\//)];

export const HOST_BOUNDARIES: readonly Boundary[] = [remoteHost, hostHeading(new Set())];

/** Returns the kinds of boundary in a text whose servers have these names, the most telling first. */
export function boundariesFor(names: readonly string[]): readonly Boundary[] {
  // Files without different names may as well be those of one server.
  if (names.length < 2) return HOST_BOUNDARIES;
  return [
    remoteHost,
    hostHeading(new Set(names)),
    fileHeading,
    rule,
    ...[/^\[Unit\]/, /^#!\//, /^\{(?![{%#])/, /^apiVersion:/, /^services:/].map(opening),
    pathHeading,
    opening(/^\[Service\]/),
  ];
}

/** Cuts a text at each line of one kind. The first part is the text before the first such line. */
export function cut(text: string, boundary: Boundary): Part[] {
  let current = { label: '', isPlain: false, shapes: new Set<string>(), lines: new Array<string>() };
  const parts = new Map<string | number, typeof current>([[0, current]]);
  for (const line of text.split('\n')) {
    const caption = boundary(line.trimEnd());
    if (caption !== null) {
      const { label = '', shape, isHost, isPlain = false } = caption;
      const key = isHost ? label : parts.size;
      current = parts.get(key) ?? { label, isPlain, shapes: new Set(), lines: [] };
      parts.set(key, current);
      if (shape) current.shapes.add(shape);
    }
    current.lines.push(caption === null ? line : (caption.kept ?? ''));
  }
  return [...parts.values()].map(({ label, isPlain, shapes, lines }) => ({
    label,
    isPlain,
    shapes: [...shapes],
    text: lines.join('\n'),
  }));
}

/** Captures the source and the rest of a line from grep, pdsh or `docker compose logs`. */
const PREFIXED = /^([\w./@~-]{1,200})(?::\d+:|: ?| +\| )(.*)$/;

/** Rewrites lines that each begin with their host or file as one captioned part per source. Keeps any other text. */
export function withCaptions(text: string): string {
  const sources = new Map<string, string[]>();
  for (const line of text.split('\n').filter((one) => one.trim() !== '' && !PROMPT.test(one))) {
    const [, source, rest = ''] = PREFIXED.exec(line) ?? [];
    if (source === undefined || !(NUMBERED_HOST.test(source) || PATH.test(source))) return text;
    if (sources.get(source)?.push(rest) === undefined) sources.set(source, [rest]);
  }
  return sources.size < 2
    ? text
    : [...sources].flatMap(([source, lines]) => [`# ${source}`, ...lines]).join('\n');
}
