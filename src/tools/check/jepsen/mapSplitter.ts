import { asClause } from '../../../shared/basics/format';
import {
  MAX_DEPTH,
  MAX_TOKENS,
  MAX_TRACE_LINE,
  sizeInWords,
  tooDeep,
  tooMany,
} from '../../../shared/basics/limits';
import { BadLine, CutLine, type TraceParser } from '../traceParser';

const CLOSERS: Readonly<Record<string, string>> = { '{': '}', '[': ']', '(': ')' };
const MAX_TAG_LENGTH = 200;

/**
 * Splits an EDN or JSON history into its maps, whether consecutive or inside one list or vector. edn-data must be given
 * one map at a time, because it has no line numbers, size limits or bracket matching.
 */
export class MapSplitter implements TraceParser {
  /** Called with the text of each map, braces included, and the number of its first line. */
  readonly #onMap: (text: string, line: number) => void;
  #line = 1;
  #mode: 'code' | 'string' | 'comment' = 'code';
  #isEscaped = false;
  #endsWithLineBreak = false;

  /** Closing bracket of the list that encloses the maps, or null if no list is open. */
  #listCloser: string | null = null;
  #progress: 'start' | 'begun' | 'closed' = 'start';
  #word = '';
  #discards = 0;

  /** Stack of the closing brackets still expected in the current map; empty between maps. */
  readonly #closers: string[] = [];
  #text = '';
  #firstLine = 1;
  #tokens = 0;

  constructor(onMap: (text: string, line: number) => void) {
    this.#onMap = onMap;
  }

  push(chunk: string): void {
    let from = 0;
    for (let at = 0; at < chunk.length; at += 1) {
      const character = chunk.charAt(at);
      if (this.#mode === 'comment') {
        if (character === '\n' || character === '\r') this.#mode = 'code';
      } else if (this.#closers.length === 0) {
        this.#between(character);
        from = at;
      } else if (this.#closesMap(character)) this.#finish(chunk.slice(from, at + 1));
      if (character === '\n') this.#line += 1;
    }
    if (this.#closers.length > 0) this.#text = this.#continued(chunk.slice(from));
    if (chunk !== '') this.#endsWithLineBreak = chunk.endsWith('\n');
  }

  end(): void {
    if (this.#closers.length > 0) {
      // A map that lacks a closing brace or quote swallows later operations, so several `process` keys rule out
      // truncation.
      const isLast = (this.#text.match(/[:"]process\b/g) ?? []).length <= 1;
      if (isLast && !this.#endsWithLineBreak) throw new CutLine(this.#firstLine);
      throw new BadLine(this.#firstLine, 'the operation that begins here is never closed');
    }
    if (this.#word !== '') throw new CutLine(this.#line);
    if (this.#listCloser === null) return;
    const lastLine = this.#line - (this.#endsWithLineBreak ? 1 : 0);
    throw new CutLine(lastLine, '', `the history is truncated before its closing ${this.#listCloser}`);
  }

  #between(character: string): void {
    if (!/[\s,;()[\]{}]/.test(character)) {
      this.#word += character;
      if (this.#word === '#_') {
        this.#discards += 1;
        this.#word = '';
      } else if (this.#word.length > MAX_TAG_LENGTH) throw this.#unexpected(this.#word);
      return;
    }
    this.#endWord();
    const closer = CLOSERS[character];
    if (character === ';') this.#mode = 'comment';
    else if (closer !== undefined) this.#open(character, closer);
    else if (character === this.#listCloser) {
      this.#listCloser = null;
      this.#progress = 'closed';
    } else if (')]}'.includes(character)) throw this.#unexpected(character);
  }

  /** Ends a token between maps. Tags such as #jepsen.history.Op are ignored. */
  #endWord(): void {
    const word = this.#word;
    this.#word = '';
    if (word === '' || /^#[a-z]/i.test(word) || (word === '#' && this.#discards > 0)) return;
    if (this.#discards === 0) throw this.#unexpected(word);
    this.#discards -= 1;
  }

  #open(opener: string, closer: string): void {
    if (this.#discards === 0) {
      if (this.#progress === 'closed')
        throw new BadLine(this.#line, 'there is content after the end of the history');
      if (opener !== '{' && this.#progress !== 'start') throw this.#unexpected(opener);
      this.#progress = 'begun';
      if (opener !== '{') {
        this.#listCloser = closer;
        return;
      }
    }
    this.#closers.push(closer);
    this.#firstLine = this.#line;
    this.#tokens = 0;
  }

  #closesMap(character: string): boolean {
    if (this.#isEscaped) this.#isEscaped = false;
    else if (character === '\\') this.#isEscaped = true;
    else if (character === '"') {
      this.#mode = this.#mode === 'string' ? 'code' : 'string';
      this.#tokens += 1;
    } else if (this.#mode === 'code') {
      switch (character) {
        case ';':
          this.#mode = 'comment';
          break;
        case '{':
        case '[':
        case '(':
          this.#tokens += 1;
          if (this.#closers.push(CLOSERS[character] ?? '') > MAX_DEPTH)
            throw new BadLine(this.#firstLine, asClause(tooDeep('it').message));
          break;
        case '}':
        case ']':
        case ')':
          if (this.#closers.pop() !== character)
            throw new BadLine(this.#firstLine, 'the brackets of the operation that begins here do not match');
          return this.#closers.length === 0;
        default:
          if (character <= ' ' || character === ',') this.#tokens += 1;
      }
    }
    return false;
  }

  #finish(end: string): void {
    const text = this.#continued(end);
    this.#text = '';
    if (this.#tokens > MAX_TOKENS)
      throw new BadLine(this.#firstLine, asClause(tooMany('it', MAX_TOKENS, 'tokens').message));
    if (this.#discards > 0) this.#discards -= 1;
    else this.#onMap(text, this.#firstLine);
  }

  #continued(text: string): string {
    if (this.#text.length + text.length <= MAX_TRACE_LINE) return this.#text + text;
    const limit = sizeInWords(MAX_TRACE_LINE);
    throw new BadLine(this.#firstLine, `the operation that begins here is not closed within ${limit}`);
  }

  #unexpected(text: string): BadLine {
    return new BadLine(this.#line, `expected an operation in braces, but found ${text.slice(0, 40)}`);
  }
}
