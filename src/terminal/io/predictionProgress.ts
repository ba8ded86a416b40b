import { watched } from '../../lab/predict/cancellation';
import { count } from '../../shared/basics/format';

/** Simulated events after which a terminal shows progress, and between two lines in a pipe: one and two seconds' worth. */
const EVENTS = { beforeShowing: 4_000_000, perLine: 9_000_000 };
const CLEAR_LINE = '\r\x1b[2K';

/** Returns a function that runs the parts of a prediction, and shows on standard error that a slow one goes on. */
export function predictionProgress(): <T>(part: () => T) => T {
  const { stderr } = process;
  const seen = { events: 0, millions: 0 };
  const show = (events: number): void => {
    seen.events += events;
    const millions = Math.floor(seen.events / 1e6);
    const isDue = stderr.isTTY
      ? seen.events >= EVENTS.beforeShowing && millions > seen.millions
      : seen.events >= 1e6 * seen.millions + EVENTS.perLine;
    if (!isDue) return;
    seen.millions = millions;
    const words = `Simulating crashes: ${count(millions)} million steps so far`;
    stderr.write(stderr.isTTY ? CLEAR_LINE + words : `${words}\n`);
  };
  return (part) => {
    try {
      return watched(show, part);
    } finally {
      if (stderr.isTTY && seen.millions > 0) stderr.write(CLEAR_LINE);
    }
  };
}
