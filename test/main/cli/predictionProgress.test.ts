import { expect, it, onTestFinished, vi } from 'vitest';
import { afterWork } from '../../../src/lab/predict/cancellation';
import { predictionProgress } from '../../../src/terminal/io/predictionProgress';

/** Returns what a prediction in parts of this many million events writes to standard error. */
function writtenBy(isTTY: boolean, ...parts: number[]): string[] {
  const wasTTY = process.stderr.isTTY;
  process.stderr.isTTY = isTTY;
  onTestFinished(() => {
    process.stderr.isTTY = wasTTY;
  });
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const withProgress = predictionProgress();
  for (const millions of parts) {
    withProgress(() => {
      for (let step = 0; step < 2 * millions; step++) afterWork(500_000);
    });
  }
  return write.mock.calls.map(([text]) => String(text));
}

it.each([true, false])('a usual prediction shows no progress (terminal: %s)', (isTTY) => {
  expect(writtenBy(isTTY, 1, 2)).toEqual([]);
});

it('a slow prediction updates one line in a terminal, and erases it', () => {
  expect(writtenBy(true, 3, 2)).toEqual([
    '\r\x1b[2KSimulating crashes: 4 million steps so far',
    '\r\x1b[2KSimulating crashes: 5 million steps so far',
    '\r\x1b[2K',
  ]);
});

it('a slow prediction writes a few plain lines to a pipe', () => {
  expect(writtenBy(false, 8, 12)).toEqual([
    'Simulating crashes: 9 million steps so far\n',
    'Simulating crashes: 18 million steps so far\n',
  ]);
});
