import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { several, type Operands } from './command';

/** Declares several paths, in whose last part `*` stands for any text. Windows shells pass it on unexpanded. */
export function severalPaths(names: string): Operands<readonly string[]> {
  return { ...several(names), read: (words) => words.flatMap(expanded) };
}

/** Returns the word itself if it names a file or matches none, so that the command reports it. */
function expanded(word: string): string[] {
  const pattern = basename(word);
  if (!pattern.includes('*') || existsSync(word)) return [word];
  const folder = dirname(word);
  const names = existsSync(folder) && statSync(folder).isDirectory() ? readdirSync(folder) : [];
  const prefix = word.slice(0, word.lastIndexOf(pattern));
  const found = names.filter((name) => !name.startsWith('.') && matches(name, pattern.split('*')));
  return found.length === 0 ? [word] : found.sort().map((name) => prefix + name);
}

function matches(name: string, [first = '', ...rest]: readonly string[]): boolean {
  const last = rest.pop() ?? '';
  let at = name.startsWith(first) ? first.length : Infinity;
  for (const part of rest) at = name.includes(part, at) ? name.indexOf(part, at) + part.length : Infinity;
  return at <= name.length - last.length && name.endsWith(last);
}
