import { sourceOfCommand } from './shellCommands';
import { COMMON, isName, type UsedNames } from './sources';

const FILE_HEADING = /^\s*==> (.+) <==$/;
/** Matches a heading in Markdown, or between rules. One group has its text. */
const HEADING =
  /^(?:#{1,6} ?([^#=]+)|\*\*(.+?)\*\*:?|[=#*-]{2,} ?(\w.*?) ?[=#*-]{2,}|[=*-]{3,} (\w[\w./-]*):?)$/;
/** Matches a word, or a few before a colon, which is a heading only if it names a server. */
const LABEL = /^(?:[\w.-]+|\w[\w .()-]{0,60}:)$/;
const NUMBERED =
  /\b(node|server|member|host|master|instance|replica|follower|etcd) #?(\d{1,3}|[a-z])(?![\w.])/i;
const FILLER = /^(?:the|logs?|of|from|on|for|and|here|is|output|node|server|member|host|pod|container|)$/i;
const ROLE = /^(?:(?:old|new|former)-)?(?:leader|follower)$/i;
const PAGE = /<(?:!doctype|\/?html|head|body|style|script|title|meta)\b/i;
const MAX_CAPTION = 300;

/** Follows the headings and shell commands that say whose log a paste continues with. */
export class Captions {
  /** The source of the next log line, or "" if no caption names it. */
  source = '';
  /** True if no log line has followed the last caption, so that a further caption is about the same log. */
  #isOpen = false;
  /** The last line that can begin or end a quoted web page, whose styles and text can look like captions. */
  #lastLine = '';
  #heading = '';

  follow(logLine: string): void {
    [this.#isOpen, this.#lastLine] = [false, logLine];
  }

  /** Reads a line that is no log line, and returns whether it is a caption. */
  read(line: string, used: UsedNames): boolean {
    if (PAGE.test(line)) this.#lastLine = line;
    if (line.length > MAX_CAPTION || isOmission(line) || /[{};]\s*$/.test(line)) return false;
    const command = sourceOfCommand(line, used);
    const heading = command === null ? headingIn(line, used) : null;
    // A page may be cut short, so a caption that names a server still counts.
    const isInPage = PAGE.test(this.#lastLine) && !/<\/html>/i.test(this.#lastLine);
    if (isInPage && (!(command ?? heading) || /<[\w/]/.test(line))) return false;
    if (heading !== null) this.source = this.#heading = heading || (this.#isOpen ? this.source : '');
    else if (command === null) return false;
    else if (command === '' || command === this.#heading) this.source = this.#heading;
    else this.source = this.#isOpen && this.#heading !== '' ? `${command}@${this.#heading}` : command;
    return (this.#isOpen = true);
  }
}

/** Returns the server that a heading begins with: "" if it names none, null if the line is no heading. */
function headingIn(line: string, used: UsedNames): string | null {
  const file = FILE_HEADING.exec(line)?.[1];
  const text = HEADING.exec(line)?.slice(1).join('');
  if (file !== undefined || (text === undefined && !LABEL.test(line))) return file ?? null;
  const words = (text ?? line)
    .replace(NUMBERED, '$1-$2')
    .replace(/\b(old|new|former) (?=leader)/i, '$1-')
    .split(/\.(?:log|txt)\b|\(.*\)|[\s`:,/]/)
    .filter((word) => !FILLER.test(word) && !COMMON.test(word));
  const [name = '', ...rest] = words.slice(words.length > 1 && ROLE.test(words[0] ?? '') ? 1 : 0);
  const isNamed = isName(name, used) ? rest.length <= 3 : words.length === 1 && ROLE.test(name);
  return isNamed ? name : text === undefined ? null : '';
}

/** Whether a non-log line marks omitted lines, like "[...]", "<snip>" or "4 hours later". */
export function isOmission(line: string): boolean {
  return line.length < 80 && /^\W*(?:\.\.\.|…)|^```|\b(?:snip(?:ped)?|omitted|later)\W*$/i.test(line);
}
