/** Linux's minimum TCP retransmission timeout (TCP_RTO_MIN), ms. It doubles with each retry. */
const RETRANSMISSION_MS = 200;
/** Maximum number of consecutive losses simulated for one TCP segment. */
const MOST_LOSSES = 8;

export function retransmissionsMs(losses: number): number {
  return RETRANSMISSION_MS * (2 ** losses - 1);
}

/** The probability that retransmissions delay a segment by more than `ms`. */
export function retransmittedBeyond(ms: number, loss: number): number {
  return loss ** (Math.floor(Math.log2(Math.max(0, ms) / RETRANSMISSION_MS + 1)) + 1);
}

/**
 * Draws the delay that TCP retransmissions add to one segment, ms.
 * @param loss probability of losing each attempt, 0 to 1; 0 consumes no random numbers
 */
export function drawRetransmissionsMs(loss: number, random: () => number): number {
  let losses = 0;
  while (losses < MOST_LOSSES && loss > 0 && random() < loss) losses += 1;
  return retransmissionsMs(losses);
}
