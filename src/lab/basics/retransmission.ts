import type { Random } from '../../node/random';

/** Linux sends a segment again after this time at the earliest (TCP_RTO_MIN), and doubles it each time, ms. */
const RETRANSMISSION_MS = 200;
/** A segment that is lost again and again is not followed further. */
const MOST_LOSSES = 8;

/** How much later a TCP segment arrives that is lost so many times, ms. */
export function retransmissionsMs(losses: number): number {
  return RETRANSMISSION_MS * (2 ** losses - 1);
}

/** The probability that retransmissions delay a segment by more than `ms`. */
export function retransmittedBeyond(ms: number, loss: number): number {
  return loss ** (Math.floor(Math.log2(Math.max(0, ms) / RETRANSMISSION_MS + 1)) + 1);
}

/** The delay by retransmissions, drawn. @param loss of each try, 0 to 1; 0 takes nothing from `random` */
export function drawRetransmissionsMs(loss: number, random: Random): number {
  let losses = 0;
  while (losses < MOST_LOSSES && loss > 0 && random() < loss) losses += 1;
  return retransmissionsMs(losses);
}
