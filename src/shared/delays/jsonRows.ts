import { isRecord } from '../basics/isRecord';
import type { TableRow } from '../basics/table';

/**
 * The rows of a table that is JSON: an array of numbers, of arrays, or of objects, whose keys are the header; one object
 * a line is taken too. Null for what is something else.
 */
export function jsonRows(text: string): readonly TableRow[] | null {
  if (!/^\s*[[{]/.test(text)) return null;
  const items = parsedJson(text) ?? parsedJson(`[${text.trim().split(/\r?\n/).join(',')}]`);
  if (!Array.isArray(items)) return null;
  const groups = items.filter(isRecord);
  const names = [...new Set(groups.flatMap((group) => Object.keys(group)))];
  const rows = items.map((item: unknown) => {
    if (isRecord(item)) return names.map((name) => item[name]);
    return Array.isArray(item) ? (item as unknown[]) : [item];
  });
  return [...(names.length > 0 ? [names] : []), ...rows].map((cells, i) => ({
    line: i + 1,
    cells: cells.map((cell) => (isValue(cell) ? String(cell) : '')),
  }));
}

/** Null for invalid JSON. */
export function parsedJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

function isValue(cell: unknown): cell is string | number {
  return typeof cell === 'string' || typeof cell === 'number';
}
