import { MAX_TRACE_KEY, MAX_TRACE_NAME, MAX_TRACE_VALUE } from '../../../shared/basics/limits';
import type { ClientOperation } from '../../../shared/safety/clientEvent';
import { BadLine, WrongModel, type ParserOutput } from '../traceParser';
import { isKeyValueFunction, type Dialect } from './dialect';
import { isPair, keywordOf } from './edn';
import { quoted, type Operation } from './operation';
import { ValueTexts } from './valueTexts';

/** Key name used for a history that has a single register and no keys. */
const REGISTER = 'register';

interface Pending {
  readonly call: Operation;
  readonly operation: ClientOperation;
}

/** Translates the operations of a Jepsen history into client events. They get no `atMs`: line order is time order. */
export class Translator {
  readonly #dialect: Dialect;
  readonly #output: ParserOutput;
  readonly #clients = new ValueTexts('process', MAX_TRACE_NAME);
  readonly #keys = new ValueTexts('key', MAX_TRACE_KEY);
  readonly #values = new ValueTexts('value', MAX_TRACE_VALUE);
  readonly #pending = new Map<string, Pending>();
  /** The representations of a missing value (nil, "") seen so far, to warn about histories that use both. */
  readonly #missing = new Set<null | ''>();

  constructor(dialect: Dialect, output: ParserOutput) {
    this.#dialect = dialect;
    this.#output = output;
  }

  /** Emits the record's client event. @throws BadLine if it is invalid or inconsistent with earlier records */
  take(record: Operation): void {
    const client = this.#clients.of(record.process, record.line);
    if (client === '') throw new BadLine(record.line, 'the operation has no :process');
    if (record.type === 'invoke') this.#invoke(client, record);
    else this.#complete(client, record);
  }

  #invoke(client: string, call: Operation): void {
    const { line } = call;
    const earlier = this.#pending.get(client)?.call.line;
    if (earlier !== undefined)
      throw new BadLine(
        line,
        `process ${client} invokes an operation before the one on line ${earlier} completes`,
      );
    if (isKeyValueFunction(call) && !this.#dialect.emptyIsMissing)
      throw new WrongModel(line, `:${call.f} cannot be used in a history that begins with :read and :write`);
    const operation = this.#operationOf(call, this.#keyOf(call));
    this.#pending.set(client, { call, operation });
    if (!isEmptyAppend(operation))
      this.#output.event({ type: 'called', client, operation, file: this.#output.file, line });
  }

  #complete(client: string, record: Operation): void {
    const { line, type, f } = record;
    const { file } = this.#output;
    const pending = this.#pending.get(client);
    if (pending === undefined)
      throw new BadLine(line, `process ${client} completes an operation that it has not invoked`);
    const { call, operation } = pending;
    if (f !== call.f || (type === 'ok' && !this.#agrees(record, operation)))
      throw new BadLine(line, `this does not match what process ${client} invoked on line ${call.line}`);
    this.#pending.delete(client);
    if (isEmptyAppend(operation)) return;
    if (type !== 'ok')
      this.#output.event({ type: type === 'fail' ? 'refused' : 'gaveUp', client, file, line });
    else if (operation.type !== 'get') this.#output.event({ type: 'answered', client, file, line });
    else this.#output.event({ type: 'answered', client, value: this.#readBy(record), file, line });
  }

  /** Whether a completion matches its invocation. It may omit the key and arguments, but must not change them. */
  #agrees(record: Operation, invoked: ClientOperation): boolean {
    const hasValue = record.value !== undefined && record.value !== null;
    const hasKey = record.key !== undefined || (this.#dialect.keys === 'tuple' && hasValue);
    if (hasKey && this.#keyOf(record) !== invoked.key) return false;
    if (!hasValue || invoked.type === 'get') return true;
    return JSON.stringify(this.#operationOf(record, invoked.key)) === JSON.stringify(invoked);
  }

  #readBy(record: Operation): string | null {
    const value = this.#argumentOf(record);
    if (typeof value !== 'string' && keywordOf(value) === 'timed-out')
      throw new BadLine(record.line, 'a read that timed out must be :fail or :info, not :ok');
    return this.#textOf(value, record.line);
  }

  #operationOf(record: Operation, key: string): ClientOperation {
    const { f, line } = record;
    switch (f) {
      case 'read':
      case 'get':
        return { type: 'get', key };
      case 'delete':
        return { type: 'delete', key };
      case 'write':
      case 'put': {
        const value = this.#textOf(this.#argumentOf(record), line);
        return value === null ? { type: 'delete', key } : { type: 'put', key, value };
      }
      case 'append': {
        const value = this.#argumentOf(record);
        if (typeof value !== 'string' || this.#values.of(value, line) !== value)
          throw new WrongModel(line, ':append is supported only in histories whose values are strings');
        return { type: 'append', key, value };
      }
      case 'cas': {
        const value = this.#argumentOf(record);
        if (!isPair(value)) throw new BadLine(line, `:cas expects [from to], not ${quoted(value, line)}`);
        return { type: 'cas', key, from: this.#textOf(value[0], line), to: this.#textOf(value[1], line) };
      }
    }
  }

  #keyOf(record: Operation): string {
    const { key, line } = record;
    const { keys } = this.#dialect;
    if ((keys === 'field') !== (key !== undefined))
      throw new WrongModel(line, 'some operations have a :key and others do not');
    if (keys === 'none') return REGISTER;
    return this.#keys.of(keys === 'field' ? key : tupleOf(record)[0], line);
  }

  #argumentOf(record: Operation): unknown {
    if (record.value === undefined) throw new BadLine(record.line, `the :${record.f} has no :value`);
    return this.#dialect.keys === 'tuple' ? tupleOf(record)[1] : record.value;
  }

  #textOf(value: unknown, line: number): string | null {
    if (value !== null && !(value === '' && this.#dialect.emptyIsMissing))
      return this.#values.of(value, line);
    if (!this.#missing.has(value) && this.#missing.add(value).size === 2)
      this.#output.warn(
        `${this.#output.file} has both nil and "" as values. Both are read as a missing key.`,
      );
    return null;
  }
}

function tupleOf({ value, line }: Operation): readonly [unknown, unknown] {
  if (isPair(value)) return value;
  throw new WrongModel(
    line,
    `other operations have [key value] as their value, but this has ${quoted(value, line)}`,
  );
}

/** Whether the operation appends "". It is a no-op in these histories, but the checker would create the key. */
function isEmptyAppend(operation: ClientOperation): boolean {
  return operation.type === 'append' && operation.value === '';
}
