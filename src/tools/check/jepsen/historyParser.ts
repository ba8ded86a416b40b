import type { ParserOutput, TraceParser } from '../traceParser';
import { dialectOf } from './dialect';
import { isRead, operationOf, type Operation, type OperationFields } from './operation';
import { Translator } from './translator';

/** Number of operations sampled to infer a history's dialect. Sampling continues if none of them is a read. */
const SAMPLE = 1000;
const MAX_SAMPLE = 100_000;

export type OnRecord = (fields: OperationFields, line: number) => void;

/**
 * Creates a parser for a Jepsen history.
 *
 * @param syntax creates the parser that extracts records from the file format (EDN, JSON or text)
 */
export function historyParser(
  output: ParserOutput,
  syntax: (onRecord: OnRecord) => TraceParser,
): TraceParser {
  const sample: Operation[] = [];
  let hasRead = false;
  let translator: Translator | null = null;

  function translateSample(): void {
    if (translator !== null) return;
    const dialect = dialectOf(sample);
    if (dialect.isAmbiguous)
      output.warn(
        `The values in ${output.file} are read as [key value]. If they are pairs in a single register, invoke its reads with nil.`,
      );
    translator = new Translator(dialect, output);
    for (const operation of sample.splice(0)) translator.take(operation);
  }

  const records = syntax((fields, line) => {
    const operation = operationOf(fields, line);
    if (operation === null) return;
    if (translator !== null) {
      translator.take(operation);
      return;
    }
    hasRead ||= isRead(operation);
    if (sample.push(operation) >= (hasRead ? SAMPLE : MAX_SAMPLE)) translateSample();
  });

  // On an error, still translate the buffered records: they count, and an error among them takes precedence.
  return {
    push(chunk) {
      try {
        records.push(chunk);
      } catch (error) {
        translateSample();
        throw error;
      }
    },
    end() {
      try {
        records.end();
      } finally {
        translateSample();
      }
    },
  };
}
