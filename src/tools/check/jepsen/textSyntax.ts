import { MAX_DEPTH, MAX_LINES_BEFORE_HISTORY, MAX_TOKENS } from '../../../shared/basics/limits';
import { LineSplitter } from '../lineSplitter';
import { BadLine, CutLine, type TraceParser } from '../traceParser';
import { isPair, parseEdn } from './edn';
import type { OnRecord } from './historyParser';
import { plainEdn } from './plainEdn';

/** Matches the process, type and function of a Jepsen operation in a log line, after any prefix. */
const OPERATION = /(?:^|\s)(\d+|:(?!type\s)[\w-]+)\s+:(invoke|ok|fail|info)\s+:(\S+)\s*/;
const NEMESIS = /(?:^|\s):?nemesis\s+:(?:invoke|ok|fail|info)\s/;
/** Matches a line that looks like a Jepsen operation, to detect malformed ones that `OPERATION` rejects. */
const DAMAGED =
  /(?:^|jepsen\.(?:util|print)(?::|\s+-)?\s+)\d+\s+(?::|(?:invoke|ok|fail|info)\b)|:(?:invoke|ok|fail|info)\s+:(?:read|write|cas|get|put|append|delete)(?:\s|$)/;
/** Matches the end of a Jepsen run. Operations after this message are only quoted by the report. */
const END_OF_RUN = /jepsen\.core\W+(?:Run complete|Analyzing)/;
const COLOUR = /\p{Cc}\[[\d;]*m/gu;
const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[[\](){}"]|(?:\\.|[^\s,[\](){}"]){1,1000}/g;

/** A parse error that is reported as truncation if it occurs on an unterminated last line. */
class Incomplete extends BadLine {}

/** Creates a parser that extracts records such as "3 :ok :cas [1 2]" from a history.txt or jepsen.log. */
export function textSyntax(onRecord: OnRecord): TraceParser {
  const numbers: number[] = [];
  let hasOperations = false;
  let hasEnded = false;
  let firstLine: number | null = null;

  const unrecognized = (): BadLine =>
    new BadLine(firstLine ?? 1, 'this is not JSON or EDN, and no line with a Jepsen operation follows');

  function take(text: string, line: number, isUnterminated: boolean): void {
    const found = OPERATION.exec(text);
    const nemesisAt = text.search(NEMESIS);
    if (nemesisAt !== -1 && nemesisAt <= (found?.index ?? Infinity)) {
      hasOperations = true;
      return;
    }
    if (found === null) {
      if (!hasEnded && DAMAGED.test(text))
        throw new Incomplete(line, 'expected a process, a type, a function and a value, as in 3 :ok :read 1');
      hasEnded ||= hasOperations && END_OF_RUN.test(text);
      return;
    }
    if (hasEnded) {
      if (!/jepsen\.(?:util|print)/.test(text)) return;
      throw new BadLine(line, 'a second test begins here; check each test separately');
    }
    const [head, process = '', type = '', f = ''] = found;
    const isRead = f === 'read' || f === 'get';
    const rest = text.slice(found.index + head.length);
    if (OPERATION.test(rest) && OPERATION.test(rest.replaceAll(/"[^"]*"/g, '')))
      throw new BadLine(line, 'there are two operations on this line');
    if (isUnterminated && mayBeCut(rest, numbers)) throw new CutLine(line);
    // Skip the value of a `:fail` or `:info` record, which may hold arbitrary text instead.
    const hasValue = type === 'invoke' || type === 'ok';
    const isWithoutArgument = rest === '' && (f === 'delete' || (type === 'invoke' && isRead));
    const value = hasValue && !isWithoutArgument ? valueOf(rest, line) : undefined;
    onRecord({ process: parseEdn(process, line)[0], type, f, value }, line);
    hasOperations = true;
    const written = isPair(value) && f === 'cas' ? value[1] : value;
    if (type === 'invoke' && typeof written === 'number') numbers.push(written);
  }

  const lines = new LineSplitter((written, line, isUnterminated) => {
    const text = written.replaceAll(COLOUR, '').trim();
    if (text === '' || text.startsWith(';')) return;
    firstLine ??= line;
    if (!hasOperations && line > MAX_LINES_BEFORE_HISTORY) throw unrecognized();
    try {
      take(text, line, isUnterminated);
    } catch (error) {
      throw isUnterminated && error instanceof Incomplete ? new CutLine(line) : error;
    }
  });
  return {
    push(chunk) {
      lines.push(chunk);
    },
    end() {
      lines.end();
      if (!hasOperations) throw unrecognized();
    },
  };
}

/** Whether an undelimited value at the end of a file may be truncated: 1 may be the beginning of 12. */
function mayBeCut(text: string, writtenNumbers: readonly number[]): boolean {
  if (/^-?\d{1,15}$/.test(text))
    return writtenNumbers.some((number) => String(number) !== text && String(number).startsWith(text));
  return /^[^\s[({"]*$/.test(text) && !['nil', 'true', 'false', ':timed-out'].includes(text);
}

/** Parses the EDN value at the start of the text, ignoring a following error column, which need not be EDN. */
function valueOf(text: string, line: number): unknown {
  const plain = plainEdn(text);
  if (plain?.length === 1) return plain[0];
  const end = endOfValue(text, line);
  const after = text.slice(end);
  if (after !== '' && !/^ *\t|^ +[:[{"(a-z]/i.test(after))
    throw new BadLine(line, 'the value is followed by something that is not an error column');
  return parseEdn(text.slice(0, end), line)[0];
}

function endOfValue(text: string, line: number): number {
  const open: number[] = [];
  let tokens = 0;
  for (const { 0: token, index } of text.matchAll(TOKEN)) {
    if (token === '"') break;
    if ('[({'.includes(token)) open.push('[({'.indexOf(token));
    else if ('])}'.includes(token) && open.pop() !== '])}'.indexOf(token))
      throw new BadLine(line, 'the brackets of the value do not match');
    tokens += 1;
    if (open.length > MAX_DEPTH || tokens > MAX_TOKENS)
      throw new BadLine(line, 'the value is too large or too deeply nested');
    if (open.length === 0 && !/^#(?!#)/.test(token)) return index + token.length;
  }
  throw new Incomplete(line, 'the value is missing or incomplete');
}
