import { clearScreenDown, createInterface, cursorTo, moveCursor, type Interface } from 'node:readline';
import { MAX_COMMAND_BYTES, tooMany } from '../../../shared/basics/limits';
import { print } from '../../../terminal/io/output';
import { takeKeysFromNpm } from '../../../terminal/io/keys';
import { isInBackground } from './background';

export interface InputLine {
  /** Someone types, and reads the answers. Else lines come from a pipe, or nobody can type. */
  readonly isInteractive: boolean;
  /** Prints a line; what is being typed stays below it. */
  readonly print: (text: string) => void;
  readonly close: () => void;
}

export interface LineListener {
  line(text: string): void;
  /** Ctrl+D, or the end of a pipe. */
  ended(): void;
  /** A line in a pipe is too long. Nothing more is read. */
  refused(error: Error): void;
  /** The words that can stand at the end of a line, whatever its last one begins with. */
  complete(line: string): readonly string[];
}

/** Reads commands from standard input while the program prints. In a terminal there are history and Tab. */
export function openInputLine(listener: LineListener): InputLine {
  const { stdin, stdout } = process;
  if (!stdin.isTTY) {
    const reader = listen(createInterface({ input: stdin }), listener);
    let lineBytes = 0;
    stdin.on('data', (piece: Buffer) => {
      const end = Math.max(piece.lastIndexOf('\n'), piece.lastIndexOf('\r'));
      lineBytes = end === -1 ? lineBytes + piece.length : piece.length - end - 1;
      if (lineBytes <= MAX_COMMAND_BYTES) return;
      reader.close();
      listener.refused(tooMany('Standard input', MAX_COMMAND_BYTES, 'bytes in one line'));
    });
    return {
      isInteractive: false,
      print,
      close: () => {
        reader.close();
      },
    };
  }
  if (!stdout.isTTY || isInBackground()) return { isInteractive: false, print, close: takeKeysFromNpm() };

  const completer = (line: string): [string[], string] => {
    const begun = line.slice(line.lastIndexOf(' ') + 1);
    const fitting = listener.complete(line).filter((word) => word.startsWith(begun));
    return [fitting.map((word) => `${word} `), begun];
  };
  const reader = listen(createInterface({ input: stdin, output: stdout, prompt: '> ', completer }), listener);
  const stopKeys = makeSignals(reader);
  reader.on('line', () => {
    reader.prompt();
  });
  reader.prompt();
  return {
    isInteractive: true,
    print: (text) => {
      moveCursor(stdout, 0, -reader.getCursorPos().rows);
      cursorTo(stdout, 0);
      clearScreenDown(stdout);
      print(text);
      reader.prompt(true);
    },
    close: () => {
      stopKeys();
      reader.close();
      // What was being typed, or an empty prompt.
      print('');
    },
  };
}

function listen(reader: Interface, listener: LineListener): Interface {
  return reader
    .on('line', (text) => {
      listener.line(text);
    })
    .on('close', () => {
      listener.ended();
    });
}

/** Keys are read one by one, so the terminal makes no signals of Ctrl+C and Ctrl+\, and npm sees neither. */
function makeSignals(reader: Interface): () => void {
  const onKey = (_: unknown, { sequence }: { readonly sequence?: string }): void => {
    if (sequence !== '\x1c') return;
    // The reader takes it for a character.
    reader.write(null, { name: 'backspace' });
    process.kill(process.pid, 'SIGQUIT');
  };
  process.stdin.on('keypress', onKey);
  reader.on('SIGINT', () => {
    process.kill(process.pid, 'SIGINT');
  });
  return () => {
    process.stdin.off('keypress', onKey);
  };
}
