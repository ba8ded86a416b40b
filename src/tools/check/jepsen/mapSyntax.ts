import { isRecord } from '../../../shared/basics/isRecord';
import { parseJsonRecord, withExactIntegers } from '../jsonRecord';
import { BadLine, type TraceParser } from '../traceParser';
import { keywordOf, parseEdn } from './edn';
import type { OnRecord } from './historyParser';
import { MapSplitter } from './mapSplitter';
import type { OperationFields } from './operation';

/** Object key that wraps a long integer's digits so that JSON parsing does not round them. */
const INTEGER = '#integer';

export function ednSyntax(onRecord: OnRecord): TraceParser {
  return new MapSplitter((text, line) => {
    // Parse the map without its braces, because edn-data silently drops a key that has no value.
    const items = parseEdn(text.slice(1, -1), line);
    if (items.length % 2 !== 0) throw new BadLine(line, 'the map has a key without a value');
    const fields: OperationFields = {};
    for (let at = 0; at < items.length; at += 2) {
      const name = keywordOf(items[at]);
      if (name !== 'process' && name !== 'type' && name !== 'f' && name !== 'key' && name !== 'value')
        continue;
      if (fields[name] !== undefined) throw new BadLine(line, `the map has :${name} twice`);
      fields[name] = items[at + 1];
    }
    onRecord(fields, line);
  });
}

export function jsonSyntax(onRecord: OnRecord): TraceParser {
  return new MapSplitter((text, line) => {
    const record = withExactIntegers(
      parseJsonRecord(text, line),
      text,
      (digits) => `{"${INTEGER}":"${digits}"}`,
    );
    if (!isRecord(record)) throw new BadLine(line, 'expected an operation in braces');
    const { process, type, f, key, value } = record;
    onRecord(
      { process: asEdn(process), type: asEdn(type), f: asEdn(f), key: asEdn(key), value: asEdn(value) },
      line,
    );
  });
}

function asEdn(json: unknown): unknown {
  if (Array.isArray(json)) return json.map(asEdn);
  if (!isRecord(json)) return json;
  const digits = json[INTEGER];
  if (typeof digits === 'string') return { sym: digits };
  return { map: Object.entries(json).map(([key, value]) => [key, asEdn(value)]) };
}
