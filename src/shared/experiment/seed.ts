/** Default seed for simulations, fixed so that repeating a simulation gives the same trials. */
export const SIMULATION_SEED = 1;

/**
 * Returns the seed for an experiment that specifies none. Real nodes get a random seed: with a fixed one, a second run
 * would neither reproduce the first nor be an independent sample.
 */
export function defaultSeed(engine: 'processes' | 'simulation'): number {
  const [random = 0] = crypto.getRandomValues(new Uint32Array(1));
  return engine === 'simulation' ? SIMULATION_SEED : random;
}
