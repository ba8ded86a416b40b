import type { Cluster } from '../../../lab/cluster/cluster';
import { sendCommand } from '../../../lab/cluster/sendCommand';
import { until } from '../../../lab/cluster/until';
import { perform } from '../../../lab/faults/actions';
import { messageOf } from '../../../shared/basics/errors';
import { nodeLetter } from '../../../shared/basics/ids';
import { SerialQueue } from '../../../shared/basics/serialQueue';
import type { ClientCommand } from '../../../shared/cluster/clientCommand';
import { commandInWords } from '../../../shared/cluster/commandWords';
import { MAX_SHOWN_ENTRIES } from '../../../shared/cluster/control/toNode';
import { detoursInWords, neededRetry, outcomeInWords } from '../../../shared/cluster/outcomeWords';
import { entriesAbreast, printedLogs } from '../printed/logs';
import { openInputLine, type InputLine } from './inputLine';
import { readTyped, TYPED_FORMS, TYPED_NAMES, type TypedCommand } from './typedCommand';
import { colors } from '../../../terminal/io/colours';

const FORM_WIDTH = 16;
const DEFAULT_COLUMNS = 100;
/** Longest time that a command from piped input waits for a leader, ms. */
const LEADER_TIMEOUT_MS = 10_000;

/** Reads commands from standard input and executes them on a running cluster. */
export class ClusterCommands {
  readonly #cluster: Cluster;
  readonly #input: InputLine;
  /** Keys used in commands so far, for tab completion. */
  readonly #keys = new Set<string>();
  readonly #pipedCommands = new SerialQueue();
  readonly #exit: PromiseWithResolvers<void> = Promise.withResolvers();

  /** The input error (a line that is too long) that ended the session, or null if there was none. */
  refusal: Error | null = null;

  /** Resolves when the cluster should stop: on the `exit` command, Ctrl+D or refused input. */
  readonly exit = this.#exit.promise;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#input = openInputLine({
      line: (text) => {
        this.#take(text);
      },
      ended: () => {
        // Only Ctrl+D in a terminal stops the cluster; the end of piped or absent input does not.
        if (this.#input.isInteractive) this.#exit.resolve();
      },
      refused: (error) => {
        this.refusal = error;
        this.#exit.resolve();
      },
      complete: (line) => this.#complete(line),
    });
  }

  get isInteractive(): boolean {
    return this.#input.isInteractive;
  }

  print(text: string): void {
    this.#input.print(text);
  }

  close(): void {
    this.#input.close();
  }

  #take(line: string): void {
    if (this.isInteractive) void this.#run(line);
    else void this.#pipedCommands.run(() => this.#run(line));
  }

  async #run(line: string): Promise<void> {
    try {
      const typed = readTyped(line, this.#cluster.servers.at(-1) ?? 1);
      if (typed !== null) await this.#do(typed);
    } catch (error) {
      this.print(colors.yellow(messageOf(error)));
    }
  }

  async #do(typed: TypedCommand): Promise<void> {
    const cluster = this.#cluster;
    switch (typed.type) {
      case 'client':
        await this.#send(typed.command);
        return;
      case 'logs': {
        const count = Math.min(MAX_SHOWN_ENTRIES, entriesAbreast(process.stdout.columns || DEFAULT_COLUMNS));
        const logs = await cluster.logs.read({ fromIndex: typed.fromIndex, count });
        const processes = new Map(cluster.snapshot().nodes.map(({ id, process: state }) => [id, state]));
        this.print(printedLogs(logs, processes));
        return;
      }
      case 'kill':
        await perform(
          cluster,
          typed.node === null ? { type: 'crashLeader' } : { type: 'crash', node: typed.node },
        );
        return;
      case 'restart':
        await perform(
          cluster,
          typed.node === null ? { type: 'restartAll' } : { type: 'restart', node: typed.node },
        );
        return;
      case 'add':
        await perform(cluster, { type: 'add', node: typed.node });
        return;
      case 'remove':
        await perform(
          cluster,
          typed.node === null ? { type: 'removeLeader' } : { type: 'remove', node: typed.node },
        );
        return;
      case 'help':
        this.print(TYPED_FORMS.map(([form, does]) => `  ${form.padEnd(FORM_WIDTH)}${does}`).join('\n'));
        return;
      case 'exit':
        this.#exit.resolve();
    }
  }

  async #send(command: ClientCommand): Promise<void> {
    const { operation } = command;
    this.#keys.add(operation.key);
    if (!this.isInteractive)
      await until(this.#cluster, () => this.#cluster.members.leader !== null, LEADER_TIMEOUT_MS);
    const outcome = await sendCommand(this.#cluster, command);
    const failures = neededRetry(outcome)
      ? `${detoursInWords(operation, outcome).join(' · ')} · on retry, `
      : '';
    const detours = failures === '' ? outcome.detours : [];
    const { word, rest } = outcomeInWords(command, { ...outcome, detours }, this.#cluster.servers.length);
    const answer = {
      committed: `${colors.green(word)} ${rest}`,
      read: rest,
      refused: `${colors.red(word)}: ${rest}`,
      unknown: `${colors.yellow(word)}: ${rest}`,
    };
    this.print(`${commandInWords(operation)}: ${failures && colors.yellow(failures)}${answer[word]}`);
  }

  #complete(line: string): readonly string[] {
    const [first, ...others] = line.trimStart().split(/\s+/);
    const nodes = this.#cluster.servers.map(nodeLetter);
    if (others.length === 0) return TYPED_NAMES;
    if (first === 'via')
      return others.length === 1 ? nodes : others.length === 2 ? ['set', 'get', 'delete'] : [...this.#keys];
    if (first === 'kill' || first === 'restart' || first === 'remove') return nodes;
    if (first === 'add') return [];
    return first === 'logs' || others.length > 1 ? [] : [...this.#keys];
  }
}
