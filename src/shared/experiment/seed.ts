/** The same simulation gives the same trials. */
export const SIMULATION_SEED = 1;

/**
 * The seed of an experiment that names none. Real nodes get a random one: with a fixed seed, a second run would neither
 * reproduce the first nor be a new sample.
 */
export function defaultSeed(engine: 'processes' | 'simulation'): number {
  const [random = 0] = crypto.getRandomValues(new Uint32Array(1));
  return engine === 'simulation' ? SIMULATION_SEED : random;
}
